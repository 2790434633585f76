package io.swell.node.management;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.DirectoryCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The nodes that declare other deployments than the node of the controller. Each registers its replica directory for this,
 * so that the endpoint of every node can name them, and one that has left is forgotten.
 */
public final class DifferingNodes {

    private static final ServiceKey<DirectoryCommand> KEY =
            ServiceKey.create(DirectoryCommand.class, "swell-differing-configuration");

    /** The answer comes from this process. */
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private DifferingNodes() {}

    /** Adds or removes this node. */
    public static void set(ActorSystem<?> system, ActorRef<DirectoryCommand> directory, boolean differs) {
        system.receptionist()
                .tell(differs ? Receptionist.register(KEY, directory) : Receptionist.deregister(KEY, directory));
    }

    /** Their addresses, in order; none if that cannot be found out. */
    static CompletionStage<List<String>> find(ActorSystem<?> system) {
        return AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                        system.receptionist(), replyTo -> Receptionist.find(KEY, replyTo), LIMIT, system.scheduler())
                .thenApply(listing -> listing.getServiceInstances(KEY).stream()
                        .map(directory -> addressOf(directory, system))
                        .sorted()
                        .toList())
                .exceptionally(failure -> List.of());
    }

    private static String addressOf(ActorRef<?> ref, ActorSystem<?> system) {
        Address address = ref.path().address();
        return ProcessId.of((address.hasLocalScope() ? system.address() : address).toString(), 0)
                .address();
    }
}
