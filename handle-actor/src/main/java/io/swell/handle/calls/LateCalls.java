package io.swell.handle.calls;

import akka.Done;
import akka.actor.AllDeadLetters;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import io.swell.handle.ActorHandle;
import io.swell.handle.RequestFailure;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.RouterHandle;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.transport.DeadLetterFilter;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Answers the messages that a handle no longer receives. An actor that is stopped leaves its mailbox unread, so a call that was sent just
 * before would get no answer, and a node that leaves would wait for that handle until its time is over.
 *
 * <p>A message that enters the mailbox just after Akka has emptied it becomes no dead letter. Only its sender's timeout ends that wait.
 */
public final class LateCalls implements Extension {

    private static final ExtensionId<LateCalls> ID = new ExtensionId<>() {
        @Override
        public LateCalls createExtension(ActorSystem<?> system) {
            return new LateCalls(system);
        }
    };

    /** An entry lasts as long as somebody can send to its actor. */
    private final Map<akka.actor.ActorRef, DeploymentId> spawned = Collections.synchronizedMap(new WeakHashMap<>());

    private LateCalls(ActorSystem<?> system) {
        ActorRef<AllDeadLetters> listener = system.systemActorOf(
                Behaviors.receiveMessage(this::onDeadLetter), "swell-late-calls", DefaultThreads.props());
        DeadLetterFilter.subscribe(
                listener, message -> message instanceof HandleCommand || message instanceof ActorHandle.Call, system);
    }

    public static LateCalls get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    void answerFor(ActorRef<?> handle, DeploymentId deployment) {
        spawned.put(Adapter.toClassic(handle), deployment);
    }

    private Behavior<AllDeadLetters> onDeadLetter(AllDeadLetters letter) {
        if (letter.message() instanceof ActorHandle.Call<?, ?> call) {
            Optional.ofNullable(spawned.get(letter.recipient()))
                    .ifPresent(deployment ->
                            refuse(call, new RequestOutcome.NotRunning(deployment, "the handle has stopped")));
        } else if (letter.message() instanceof RouterHandle.Open open) {
            RequestOutcome why = new RequestOutcome.NotRunning(open.traits().deployment(), "the handle has stopped");
            open.arrivals().close().forEach(message -> message.end(why));
        } else if (letter.message() instanceof RouterHandle.Finish finish) {
            finish.action().run();
        } else if (letter.message() instanceof HandleActor.StopAccepting stop) {
            stop.replyTo().tell(Done.getInstance());
        } else if (letter.message() instanceof HandleActor.HandOver order) {
            order.replyTo().tell(Done.getInstance());
        } else if (letter.message() instanceof HandleActor.CountOpen count) {
            count.replyTo().tell(0);
        }
        return Behaviors.same();
    }

    static <Res> void refuse(ActorHandle.Call<?, Res> call, RequestOutcome.Failure why) {
        call.replyTo()
                .tell(StatusReply.<Res>error(
                        new RequestFailure(why, Objects.requireNonNullElse(call.options().requestId, ""))));
    }
}
