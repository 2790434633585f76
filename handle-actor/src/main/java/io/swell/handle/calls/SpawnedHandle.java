package io.swell.handle.calls;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import io.swell.handle.ActorHandle;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.intake.Intake;
import io.swell.handle.intake.IntakeQueue;
import io.swell.shared.trace.ParentRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The actor behind an {@link ActorHandle}. It calls through a {@link DeploymentHandle} of its own, so that interceptors, traces and checks
 * are those of any call. That handle's {@code HandleActor} is no child: it must outlive this actor to cancel the open calls.
 */
public final class SpawnedHandle<Req, Res> {

    private final DeploymentHandle<Req, Res> handle;

    /** By request id, which need not be unique. Calls end on other threads. */
    private final Map<String, Set<Answer<?>>> open = new HashMap<>();

    /** Null if the program has chosen the mailbox. */
    private @Nullable IntakeQueue mailbox;

    private SpawnedHandle(DeploymentHandle<Req, Res> handle) {
        this.handle = handle;
    }

    /** Each actor with this behavior opens one handle, and closes it when it stops. */
    public static <Req, Res> Behavior<ActorHandle<Req, Res>> create(Supplier<DeploymentHandle<Req, Res>> handles) {
        return Behaviors.setup(context -> {
            SpawnedHandle<Req, Res> calls = new SpawnedHandle<>(handles.get());
            calls.handle.link().belongTo(context.getSelf());
            calls.guard(Adapter.toClassic(context));
            LateCalls.get(context.getSystem()).answerFor(context.getSelf(), calls.handle.deployment());
            return Behaviors.receive(
                    (same, message) -> calls.onMessage(message), (same, signal) -> calls.onSignal(signal));
        });
    }

    /** A call counts while it is in the mailbox. From then on, the handle counts it. */
    private void guard(akka.actor.ActorContext actor) {
        Intake intake = new Intake(handle.deployment(), handle.link(), Intake::ofHandles);
        mailbox = IntakeQueue.install(actor, intake, new IntakeQueue.Owner() {
            @Override
            public boolean counts(Object message) {
                return message instanceof ActorHandle.Call;
            }

            @Override
            public void refuse(Object message, akka.actor.ActorRef sender) {
                LateCalls.refuse((ActorHandle.Call<?, ?>) message, intake.refusal());
            }
        });
    }

    private Behavior<ActorHandle<Req, Res>> onMessage(ActorHandle<Req, Res> message) {
        if (mailbox != null) {
            mailbox.takeRoom().run();
        }
        switch (message) {
            case ActorHandle.Call<Req, Res> call ->
                send(call).whenComplete((response, error) -> call.replyTo().tell(reply(response, error)));
            case ActorHandle.Cancel<Req, Res> cancel -> cancel(cancel.requestId());
        }
        return Behaviors.same();
    }

    private synchronized Behavior<ActorHandle<Req, Res>> onSignal(Signal signal) {
        if (signal instanceof PostStop || signal instanceof PreRestart) {
            open.keySet().forEach(this::cancel);
            handle.close();
        }
        return Behaviors.same();
    }

    private CompletionStage<Res> send(ActorHandle.Call<Req, Res> call) {
        try {
            Supplier<CompletionStage<Res>> sending = () -> handle.call(call.options(), call.request());
            CompletionStage<Res> sent =
                    call.options().origin instanceof ParentRequest parent ? parent.within(sending) : sending.get();
            if (sent instanceof Answer<?> answer) {
                opened(answer);
                sent.whenComplete((response, error) -> ended(answer));
            }
            return sent;
        } catch (RuntimeException wrongOptions) {
            return CompletableFuture.failedFuture(wrongOptions);
        }
    }

    private StatusReply<Res> reply(Res response, @Nullable Throwable error) {
        if (error == null) {
            return StatusReply.success(response);
        }
        return StatusReply.error(
                error instanceof CompletionException && error.getCause() != null ? error.getCause() : error);
    }

    private synchronized void opened(Answer<?> call) {
        open.computeIfAbsent(call.requestId(), first -> new HashSet<>()).add(call);
    }

    private synchronized void ended(Answer<?> call) {
        open.computeIfPresent(call.requestId(), (id, calls) -> calls.remove(call) && calls.isEmpty() ? null : calls);
    }

    private synchronized void cancel(String requestId) {
        open.getOrDefault(requestId, Set.of()).forEach(Answer::cancelAtHandle);
    }
}
