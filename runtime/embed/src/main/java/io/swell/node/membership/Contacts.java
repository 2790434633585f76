package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.swell.node.membership.Founding.Contact;
import io.swell.shared.probes.ClusterPorts;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Finds out whether nodes run, by opening a connection to each. For a message to a node that does not run, Akka would
 * log each attempt to connect.
 */
final class Contacts {

    private Contacts() {}

    static Executor executor(ActorSystem<?> system) {
        return system.dispatchers().lookup(DispatcherSelector.blocking());
    }

    /** Tries all at once. A node that accepts the connection is {@link Contact#SILENT}. */
    static CompletableFuture<Map<Address, Contact>> probe(Set<Address> nodes, Executor blocking) {
        Map<Address, CompletableFuture<Contact>> attempts = nodes.stream()
                .collect(Collectors.toMap(
                        node -> node, node -> CompletableFuture.supplyAsync(() -> connect(node), blocking)));
        return CompletableFuture.allOf(attempts.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> attempts.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, attempt -> attempt.getValue().join())));
    }

    /** Blocks for up to a second. */
    static Contact connect(Address node) {
        try {
            return ClusterPorts.accepts(node) ? Contact.SILENT : Contact.REFUSED;
        } catch (IOException _) {
            return Contact.UNREACHABLE;
        }
    }
}
