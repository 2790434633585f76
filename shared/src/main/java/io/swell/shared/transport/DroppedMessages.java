package io.swell.shared.transport;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.Dropped;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.LargeMessage;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Resends requests, responses and commands that Akka's transport (Artery) has dropped. That happens only if other messages of the
 * program fill its queue, since the {@link Outlet}s leave a part of it free.
 */
final class DroppedMessages {

    /** Time in which a queue has emptied, or the program is far beyond what its network can carry. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** In Artery's reason for a message that fits no frame, and so would be dropped again. */
    private static final String TOO_LARGE = "oversized";

    private DroppedMessages() {}

    /** @param isGone whether the cluster has removed the process at an address */
    static void sendAgain(ActorSystem<?> system, Predicate<Address> isGone) {
        Behavior<Dropped> sender = Behaviors.receiveMessage(dropped -> {
            ActorRef recipient = dropped.recipient();
            Address address = recipient.path().address();
            if (mayComeLate(dropped.message(), recipient)
                    && !dropped.reason().contains(TOO_LARGE)
                    && !address.hasLocalScope()
                    && !isGone.test(address)) {
                system.scheduler()
                        .scheduleOnce(
                                PAUSE,
                                () -> recipient.tell(dropped.message(), dropped.sender()),
                                DefaultThreads.context(system));
            }
            return Behaviors.same();
        });
        // The typed event stream subscribes asynchronously, and would miss the first messages.
        system.classicSystem()
                .eventStream()
                .subscribe(
                        Adapter.toClassic(
                                system.systemActorOf(sender, "swell-dropped-messages", DefaultThreads.props())),
                        Dropped.class);
    }

    private static boolean mayComeLate(Object message, ActorRef recipient) {
        if (message instanceof EncodedReply || message instanceof ReplyTicket) {
            // Later replies would overtake it, but an ask takes only one.
            return recipient.path().elements().head().equals("temp");
        }
        return message instanceof ReplicaCommand
                || message instanceof HandleCommand
                || message instanceof PackedCalls
                || message instanceof LargeMessage
                || message instanceof HostCommand;
    }
}
