package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.ProcessId;
import java.util.List;
import java.util.Optional;

/**
 * The messages with which nodes find out whether a cluster is running, and whether they are in the same one.
 *
 * <p>{@code founded} is the time at which the cluster was formed, in milliseconds since 1970: 0 from nodes of version 0.1,
 * which do not send it, and -1 if it is not known yet. {@code standing} is empty from nodes up to version 0.3.
 */
public sealed interface SeedCommand {

    /**
     * Asks a node whether it is in a cluster, and states the same of the sender.
     *
     * @param members of the cluster of the node that asks, itself included; 0 if it is in none
     */
    record AskCluster(
            ProcessId asker, int members, ActorRef<SeedCommand> replyTo, long founded, Optional<Standing> standing)
            implements SeedCommand, WireMessage {}

    /**
     * The answer.
     *
     * @param members of the cluster of the node that answers, itself included; 0 if it is in none
     * @param isStranger whether that cluster lacks the node that asked; false from version 0.5
     */
    record TellCluster(ProcessId answerer, int members, long founded, Optional<Standing> standing, boolean isStranger)
            implements SeedCommand, WireMessage {}

    /**
     * Whether the sender's cluster is the real one, as far as the sender knows.
     *
     * @param hasMajority whether most of the nodes that can run the controller are its members
     * @param lost Akka addresses of nodes that an operator has declared lost for good
     * @param isBare whether it has only controller nodes, which run no replicas and could join another cluster; false from version 0.5
     */
    record Standing(boolean hasMajority, List<String> lost, boolean isBare) {}

    /** Tells a process that the cluster has removed it. */
    record TellRemoved(ProcessId removed) implements SeedCommand, WireMessage {}

    /** Messages of the node's own actor. They never leave the JVM. */
    non-sealed interface Local extends SeedCommand {}
}
