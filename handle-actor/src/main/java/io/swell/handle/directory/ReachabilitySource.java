package io.swell.handle.directory;

import akka.actor.Address;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.shared.probes.NodeProbes;
import io.swell.shared.probes.NodeState;
import io.swell.shared.probes.NodeTraffic;
import io.swell.shared.protocol.DirectoryCommand;
import java.util.Optional;

/** Tells the directory which nodes can be reached. */
@FunctionalInterface
public interface ReachabilitySource {

    /**
     * Sends the directory a {@link ReachabilityChanged} for each node that does not answer, and for each later change.
     */
    void follow(ActorContext<DirectoryCommand> directory);

    /**
     * One node's reachability.
     *
     * @param state of replicas at this address
     */
    record ReachabilityChanged(Address address, NodeState state) implements DirectoryCommand.Local {}

    /** Where the calls at another node are counted, so that it is probed while they are not answered; empty for nowhere. */
    default Optional<NodeTraffic> trafficOf(Address node) {
        return Optional.empty();
    }

    /** The reachability that this JVM's own probes find. */
    static ReachabilitySource of(NodeProbes probes) {
        return new ReachabilitySource() {
            @Override
            public void follow(ActorContext<DirectoryCommand> directory) {
                probes.subscribe(directory.messageAdapter(
                        NodeProbes.Changed.class,
                        change -> new ReachabilityChanged(change.node().address(), change.state())));
            }

            @Override
            public Optional<NodeTraffic> trafficOf(Address node) {
                return Optional.of(probes.trafficOf(node));
            }
        };
    }
}
