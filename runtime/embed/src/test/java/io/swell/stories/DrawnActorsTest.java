package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plays drawn stories behind Swell and behind a group router. CONTRIBUTING.md lists the properties that choose them. */
class DrawnActorsTest {

    /** A story has a thread pool on each node. From 100 pools on, a JVM keeps starting threads, which fills two CPUs. */
    private static final int AT_ONCE = 30;

    /** The kinds that are known to remain. Their faults are printed, but do not fail the test. Give each its reason. */
    private static boolean isKnown(Story story, Fault fault) {
        if (fault == Fault.DOUBLED || fault == Fault.OVERTAKEN) {
            return false;
        }
        Story.Kind kind = story.kind();
        // Only replies show a stash, so the work of messages without one is guessed or not seen.
        if (kind.work() == Work.STASH && kind.replies() != Replies.ALL) {
            return true;
        }
        // After a long wait in a stash, a message may have been counted as one that gets no reply.
        if (kind.work() == Work.STASH
                && story.load().sizes() == Story.Sizes.UNEVEN
                && (fault == Fault.MISCOUNTED_LOST || fault == Fault.MISCOUNTED_LATE)) {
            return true;
        }
        return switch (story.trouble()) {
            // An outage within the first seconds also meets the backlog of the start, which the control does not have.
            case PARTNER_FAILS -> fault == Fault.LOST;
            // The control's routee dies at its first exception. Swell restarts the actor, and goes on trying it.
            case BROKEN_ACTOR ->
                fault == Fault.LOST && kind.api() == Story.Api.TYPED && kind.supervisor() == Story.Supervisor.NONE;
            default -> false;
        };
    }

    @Test
    void noActorFaresWorseThanBehindAGroupRouter() {
        long seed = Long.getLong("stories.seed", 1);
        int atOnce = Integer.getInteger("stories.at-once", AT_ONCE);
        Integer only = Integer.getInteger("story");
        IntStream numbers =
                only == null ? IntStream.range(0, Integer.getInteger("stories", AT_ONCE)) : IntStream.of(only);
        List<Story> stories =
                numbers.mapToObj(number -> Story.draw(seed, number)).toList();
        System.out.println("stories.seed=" + seed);

        if (only == null) { // a cold JVM would make the first stories late, on both sides
            Stage.play(
                    IntStream.range(0, 8)
                            .mapToObj(number -> Story.draw(0, number).shortened())
                            .toList(),
                    Duration.ZERO);
        }

        List<Integer> failed = new ArrayList<>();
        for (int from = 0; from < stories.size(); from += atOnce) {
            List<Story> some = stories.subList(from, Math.min(from + atOnce, stories.size()));
            for (Outcome outcome : Stage.play(some, Duration.ofSeconds(5))) {
                if (!outcome.faults().stream().allMatch(fault -> isKnown(outcome.story(), fault))) {
                    failed.add(outcome.story().number());
                    System.out.println("failed " + outcome);
                } else if (!outcome.faults().isEmpty()) {
                    System.out.println("known " + outcome);
                }
            }
        }

        assertThat(failed)
                .as("%d failed stories of %d, with the seed %d", failed.size(), stories.size(), seed)
                .isEmpty();
    }
}
