package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.stories.Outcome.Fault;
import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Kind;
import io.swell.stories.Story.Load;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Supervisor;
import io.swell.stories.Story.Trouble;
import io.swell.stories.Story.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fixed stories, each for a typed and a classic actor, behind a router and a handle. They judge no waits, so a busy machine will do. */
class TroubledActorsTest {

    private static final Load ONE_REPLICA = new Load(200, 12, 0.02, Sizes.EVEN, 4, 1);
    private static final Load FOUR_REPLICAS = new Load(200, 12, 0.05, Sizes.EVEN, 4, 4);

    /** More than the 1,000 messages that a typed back-off stashes. */
    private static final Load BURST = new Load(3000, 1, 0.015, Sizes.EVEN, 4, 4);

    private final List<Story> stories = new ArrayList<>();

    @Test
    void noActorLosesMoreThanBehindAGroupRouter() {
        row(Supervisor.NONE, Work.RECEIVE, Origin.THIS_NODE, ONE_REPLICA, Trouble.BLOCK);
        row(Supervisor.NONE, Work.RECEIVE, Origin.THIS_NODE, ONE_REPLICA, Trouble.HANG);
        row(Supervisor.NONE, Work.RECEIVE, Origin.THIS_NODE, ONE_REPLICA, Trouble.ERROR);
        row(Supervisor.NONE, Work.STASH, Origin.THIS_NODE, FOUR_REPLICAS, Trouble.NONE);
        row(Supervisor.NONE, Work.RECEIVE, Origin.OTHER_NODE, ONE_REPLICA, Trouble.NONE);
        row(Supervisor.NONE, Work.RECEIVE, Origin.THIS_NODE, FOUR_REPLICAS, Trouble.EXCEPTION);
        for (Supervisor supervisor : List.of(Supervisor.RESTART, Supervisor.RESUME, Supervisor.BACK_OFF)) {
            row(supervisor, Work.RECEIVE, Origin.THIS_NODE, FOUR_REPLICAS, Trouble.BROKEN_ACTOR);
        }
        Kind backsOff = new Kind(Api.TYPED, Supervisor.BACK_OFF, Work.RECEIVE, Replies.ALL, Origin.THIS_NODE);
        stories.add(new Story(stories.size(), 0, Caller.ROUTER, backsOff, BURST, Trouble.EXCEPTION, 0.1));

        List<Outcome> outcomes = Stage.play(stories, Duration.ofMinutes(4));

        List<Outcome> failed =
                outcomes.stream().filter(it -> it.has(Fault.LOST)).toList();
        failed.forEach(outcome -> System.out.println("failed " + outcome));
        assertThat(failed).isEmpty();
        assertThat(outcomes)
                .as("each control loses only what one routee gets")
                .allMatch(it -> it.control().ledger.lost() < it.story().load().messages() / 2);
    }

    private void row(Supervisor supervisor, Work work, Origin origin, Load load, Trouble trouble) {
        for (Caller caller : Caller.values()) {
            for (Api api : Api.values()) {
                Kind kind = new Kind(api, supervisor, work, Replies.ALL, origin);
                stories.add(new Story(stories.size(), stories.size(), caller, kind, load, trouble, load.seconds() / 8));
            }
        }
    }
}
