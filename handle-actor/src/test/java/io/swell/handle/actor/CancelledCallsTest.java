package io.swell.handle.actor;

import static io.swell.handle.actor.HandleBench.ECHO;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import io.swell.handle.DeploymentHandle;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.Cancelled;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Callers that no longer need the answer, and a replica with room for one request. */
class CancelledCallsTest {

    /** The ways in which a caller can end a future that it no longer waits for. */
    enum GivingUp {
        CANCEL,
        OR_TIMEOUT,
        COMPLETE_ON_TIMEOUT,
        COMPLETE;

        void on(CompletableFuture<String> answer) {
            switch (this) {
                case CANCEL -> answer.cancel(false);
                case OR_TIMEOUT -> answer.orTimeout(1, TimeUnit.NANOSECONDS);
                case COMPLETE_ON_TIMEOUT -> answer.completeOnTimeout("no matter", 1, TimeUnit.NANOSECONDS);
                case COMPLETE -> answer.complete("found elsewhere");
            }
        }
    }

    private final HandleBench bench = new HandleBench();
    private final ActorRef<HandleCommand> actor = bench.handle();
    private final DeploymentHandle<String, String> handle =
            new DeploymentHandle<>(ECHO, actor, bench.kit.system(), String.class, HandleBench.TIMEOUT);

    @BeforeEach
    void route() {
        bench.route(actor, "r1");
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @EnumSource
    void aCancelledWaitingRequestIsNeverSentAndIsNoLoad(GivingUp givingUp) {
        handle.call("first");
        Execute first = bench.executed("r1", "first");
        CompletableFuture<String> unwanted = call("unwanted");
        handle.call("last");
        assertThat(bench.load(actor).queued()).isEqualTo(2);

        givingUp.on(unwanted);

        LoadSnapshot load = bench.caller.awaitAssert(() -> {
            LoadSnapshot latest = bench.load(actor);
            assertThat(latest.queued()).isEqualTo(1);
            return latest;
        });
        assertThat(load.get(FAILURES)).isEqualTo(1);
        HandleBench.complete(first, "done");
        bench.executed("r1", "last");
    }

    @Test
    void aCancelledRunningRequestIsAbandonedUntilTheReplicaFreesItsSlot() {
        CompletableFuture<String> unwanted = call("unwanted");
        handle.call("last");
        Execute execute = bench.executed("r1", "unwanted");

        unwanted.cancel(true);

        bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), actor));
        assertThat(bench.load(actor).running()).isEqualTo(1);
        bench.advance(HandleBench.ABANDON_INTERVAL, actor);
        bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), actor));
        actor.tell(new RequestUnknown(execute.requestId()));
        bench.executed("r1", "last");
    }

    @Test
    void aCancelledRequestThatTheReplicaRefusesIsNotSentAgain() {
        CompletableFuture<String> unwanted = call("unwanted");
        Execute execute = bench.executed("r1", "unwanted");
        unwanted.cancel(true);
        bench.replica("r1").expectMessage(Messages.abandon(execute.requestId(), actor));

        actor.tell(new RequestRefused(execute.requestId(), HandleBench.id("r1"), false, false));

        assertThat(bench.load(actor).ongoing()).isZero();
        bench.advance(HandleBench.BACKOFF, actor);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void cancellingAnEndedCallSendsNothing() throws Exception {
        CompletableFuture<String> answered = call("quick");
        HandleBench.complete(bench.executed("r1", "quick"), "done");
        assertThat(answered.get(20, TimeUnit.SECONDS)).isEqualTo("done");

        assertThat(answered.cancel(true)).isFalse();
        HandleCommand.Ticket ticket = new HandleCommand.Ticket();
        actor.tell(Messages.call("again", java.util.Optional.empty(), bench.caller.getRef(), ticket));
        HandleBench.complete(bench.executed("r1", "again"), "done");
        actor.tell(new HandleCommand.Cancel(ticket));

        assertThat(bench.load(actor).get(COMPLETIONS)).isEqualTo(2);
        bench.caller.expectMessage(new Completed("done"));
        bench.caller.expectNoMessage(Duration.ZERO);
        bench.replica("r1").expectNoMessage(Duration.ZERO);
    }

    @Test
    void aCancelledAskFailsAsCancelled() {
        HandleCommand.Ticket ticket = new HandleCommand.Ticket();
        actor.tell(Messages.call("unwanted", java.util.Optional.empty(), bench.caller.getRef(), ticket));
        actor.tell(new HandleCommand.Cancel(ticket));
        bench.caller.expectMessage(new Cancelled(ECHO, true));
    }

    @Test
    void aCallThatItsCallerEndsFailsWithTheExceptionOfTheFuture() {
        CompletableFuture<String> cancelled = call("cancelled");
        CompletableFuture<String> late = call("late");

        cancelled.cancel(true);
        late.orTimeout(1, TimeUnit.NANOSECONDS);

        assertThatThrownBy(cancelled::get).isInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> late.get(20, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
    }

    private CompletableFuture<String> call(String request) {
        return handle.call(request).toCompletableFuture();
    }
}
