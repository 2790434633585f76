package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.ProcessId;
import java.util.List;
import java.util.Optional;

/**
 * The messages with which nodes find out whether a cluster is running, and whether they are in the same one.
 *
 * <p>{@code founded} is the time at which the cluster was formed, in milliseconds since 1970, or -1 if it is not known yet.
 */
@InternalApi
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
     * @param isStranger whether that cluster lacks the node that asked
     */
    record TellCluster(ProcessId answerer, int members, long founded, Optional<Standing> standing, boolean isStranger)
            implements SeedCommand, WireMessage {}

    /**
     * Whether the sender's cluster is the real one, as far as the sender knows.
     *
     * @param hasMajority whether the members that it reaches are a majority
     * @param lost Akka addresses of nodes that an operator has declared lost for good
     * @param isBare whether it has only controller nodes, which run no replicas and could join another cluster
     */
    record Standing(
            boolean hasMajority,
            List<String> lost,
            boolean isBare,
            Optional<Profile> profile,
            Optional<Evidence> evidence) {}

    /**
     * What others need to know of a node once it no longer answers.
     *
     * @param hasReplicas whether it has a vote for its replicas; false for a controller node
     * @param machine {@code pool/id}; empty outside pools
     * @param hasSingletons whether the program has singletons or shards there
     * @param isDiscoverable whether the platform lists its host
     * @param stop empty until it is told to stop
     */
    record Profile(
            boolean isController,
            boolean hasReplicas,
            String machine,
            boolean hasSingletons,
            boolean isDiscoverable,
            Optional<Stop> stop) {

        public static Profile of(boolean isController, boolean hasReplicas, String machine) {
            return new Profile(isController, hasReplicas, machine, false, false, Optional.empty());
        }

        public Profile withSingletons() {
            return new Profile(isController, hasReplicas, machine, true, isDiscoverable, stop);
        }

        public Profile onPlatform() {
            return new Profile(isController, hasReplicas, machine, hasSingletons, true, stop);
        }

        /** Adds to the steps that are done, since messages may overtake each other. */
        public Profile with(Stop step) {
            Stop before = stop.orElse(Stop.BEGUN);
            Stop both =
                    new Stop(before.replicasEnded() || step.replicasEnded(), before.callsEnded() || step.callsEnded());
            return new Profile(isController, hasReplicas, machine, hasSingletons, isDiscoverable, Optional.of(both));
        }
    }

    /**
     * How far a node has come with its clean stop. Akka shows it as up during these steps, which may take minutes.
     *
     * @param callsEnded whether it has finished waiting for its open calls
     */
    record Stop(boolean replicasEnded, boolean callsEnded) {

        public static final Stop BEGUN = new Stop(false, false);
        public static final Stop REPLICAS_ENDED = new Stop(true, false);
        public static final Stop CALLS_ENDED = new Stop(false, true);
    }

    /**
     * What a node adds to the count of a majority.
     *
     * @param backs from a node that waits to join, the member whose side gets the vote of its last process; otherwise empty
     * @param isQuarantined whether a member has quarantined it
     * @param machines in a question, those of silent members; in the answer, those of them that their provider no longer lists
     */
    record Evidence(String backs, boolean isQuarantined, List<String> machines) {}

    /** Tells a process that the cluster has removed it. */
    record TellRemoved(ProcessId removed) implements SeedCommand, WireMessage {}

    /** Messages of the node's own actor. They never leave the JVM. */
    non-sealed interface Local extends SeedCommand {}
}
