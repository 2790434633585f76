package io.swell.handle.calls;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.actor.HandleLink;
import io.swell.handle.actor.HandleThreads;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Ticket;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.NotRunning;
import io.swell.shared.timer.SameThread;
import io.swell.shared.transport.ReplyRef;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * Takes one call to the actor of its handle. While the node replaces its actor system, the call waits for the next one, within its
 * timeout. A call that the old actor had is sent again if no replica had begun it, or if it is idempotent. Thread-safe.
 */
public final class SentCall {

    /** Creates the message for one actor. */
    public interface Message {
        HandleCommand create(Duration timeout, ActorRef<RequestOutcome> replyTo, Ticket ticket);
    }

    /** Added to a call's timeout, so that the handle's own failure arrives first: its message says more. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private static final ExecutionContext SCHEDULERS_THREAD = ExecutionContext.fromExecutor(SameThread.INSTANCE);

    private final DeploymentId deployment;
    private final HandleLink link;
    private final Message message;
    private final boolean isIdempotent;
    private final long deadlineNanos;
    private final CompletableFuture<RequestOutcome> outcome = new CompletableFuture<>();
    private volatile @Nullable Runnable canceller;
    private volatile boolean isCancelled;
    private volatile boolean hasBegun;

    /**
     * Sends the call.
     *
     * @param mayRunHandle whether this thread may do the work of the handle's actor for it
     */
    public SentCall(
            DeploymentId deployment,
            HandleLink link,
            Message message,
            boolean isIdempotent,
            Duration timeout,
            boolean mayRunHandle) {
        this.deployment = deployment;
        this.link = link;
        this.message = message;
        this.isIdempotent = isIdempotent;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        send(timeout, mayRunHandle);
    }

    /** Fails if the actor does not answer. */
    public CompletionStage<RequestOutcome> outcome() {
        return outcome;
    }

    public void cancel() {
        isCancelled = true;
        Runnable present = canceller;
        if (present != null) {
            present.run();
        }
    }

    private void send(Duration timeout, boolean mayRunHandle) {
        ActorSystem<?> system = link.system();
        if (link.isReplaced(system)) {
            sendInNextSystem();
            return;
        }
        ActorRef<HandleCommand> actor = link.actor();
        Ticket ticket = new Ticket();
        Duration limit = timeout.plus(MARGIN);
        CompletableFuture<RequestOutcome> reply = new CompletableFuture<>();
        Cancellable timer = failIfSilent(actor, reply, limit, system);
        HandleCommand call = message.create(timeout, ReplyRef.completing(reply, system), ticket);
        if (mayRunHandle) {
            HandleThreads.tellAndRun(actor, call);
        } else {
            actor.tell(call);
        }
        cancelWith(() -> actor.tell(new HandleCommand.Cancel(ticket)));
        if (link.isReplaced(system)) { // the actor may stop before it reads the call, and the system's timers with it
            var _ = outcome.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
        }
        var _ = reply.whenComplete((arrived, error) -> {
            timer.cancel();
            answered(system, arrived, error);
        });
    }

    /** The actor times out its calls, unless it has stopped or hangs. */
    @SuppressWarnings("deprecation") // Akka's ask makes the same check
    private static Cancellable failIfSilent(
            ActorRef<?> actor, CompletableFuture<?> reply, Duration limit, ActorSystem<?> system) {
        Runnable fail = () -> reply.completeExceptionally(new TimeoutException());
        if (Adapter.toClassic(actor).isTerminated()) {
            fail.run();
            return Cancellable.alreadyCancelled();
        }
        // On the scheduler's thread, which runs its last tasks after the system's dispatchers have ended.
        return system.scheduler().scheduleOnce(limit, fail, SCHEDULERS_THREAD);
    }

    private void answered(ActorSystem<?> system, @Nullable RequestOutcome arrived, @Nullable Throwable error) {
        if (arrived instanceof NotRunning stopped && link.isReplaced(system) && (isIdempotent || !stopped.begun())) {
            if (stopped.begun()) {
                hasBegun = true;
            }
            sendInNextSystem();
        } else if (arrived != null) {
            outcome.complete(arrived);
        } else {
            outcome.completeExceptionally(error);
        }
    }

    private void sendInNextSystem() {
        CompletableFuture<Void> resumed = link.resumed();
        cancelWith(() -> resumed.complete(null));
        var _ = resumed.completeOnTimeout(null, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .thenRun(this::sendAgain);
    }

    private void sendAgain() {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (isCancelled) {
            outcome.complete(new RequestOutcome.Cancelled(deployment, hasBegun));
        } else if (leftNanos <= 0) {
            outcome.complete(new NotRunning(
                    deployment, "this node did not rejoin the cluster within the call's timeout", hasBegun));
        } else {
            try {
                send(Duration.ofNanos(leftNanos), false);
            } catch (RuntimeException noSystem) {
                outcome.completeExceptionally(noSystem);
            }
        }
    }

    private void cancelWith(Runnable next) {
        canceller = next;
        if (isCancelled) {
            next.run();
        }
    }
}
