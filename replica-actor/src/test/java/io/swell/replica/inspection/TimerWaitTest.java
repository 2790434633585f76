package io.swell.replica.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import io.swell.replica.inspection.RunningTimer.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class TimerWaitTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final ActorRef ACTOR =
            Adapter.toClassic(KIT.createTestProbe().getRef());

    private static final class Task implements Cancellable {

        private boolean isCancelled;

        @Override
        public boolean cancel() {
            isCancelled = true;
            return true;
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }
    }

    private final TimerWait wait = new TimerWait(new TimerWait.Routine(Set.of(ACTOR), Set.of()));

    @AfterAll
    static void close() {
        KIT.shutdownTestKit();
    }

    private static RunningTimer timer(String key, boolean repeats) {
        return new RunningTimer(new Identity(ACTOR, key), repeats, new Task());
    }

    @Test
    void retriesAfterAnHourlyFlushAreFollowedForTenMinutes() {
        RunningTimer flush = timer("flush", true);
        assertThat(wait.look(List.of(flush), 0)).contains(flush.id());
        assertThat(wait.look(List.of(flush), 59 * MINUTE)).contains(flush.id());

        RunningTimer nextFlush = timer("flush", true);
        for (int minute = 60; minute < 70; minute++) {
            assertThat(wait.look(List.of(nextFlush, timer("retry", false)), minute * MINUTE))
                    .contains(new Identity(ACTOR, "retry"));
        }
        assertThat(wait.look(List.of(nextFlush, timer("retry", false)), 70 * MINUTE))
                .isEmpty();
    }

    @Test
    void aPeriodicTimerThatIsStartedAnewHasNotFired() {
        RunningTimer flush = timer("flush", true);
        wait.look(List.of(flush), 0);
        flush.task().cancel();

        assertThat(wait.look(List.of(timer("flush", true)), 1)).contains(flush.id());
        assertThat(wait.look(List.of(timer("flush", true)), 2)).isEmpty();
    }
}
