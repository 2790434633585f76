package io.swell.node.remoting;

import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.event.Logging;
import akka.event.slf4j.Slf4jLogger;
import java.util.LinkedHashSet;
import java.util.Set;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/** Akka's logger for SLF4J, except that it does not warn when the connections to a node end after the node has left. */
public final class NodeLogger extends Slf4jLogger {

    private final DepartedNodes departed = new DepartedNodes();

    @Override
    public void preStart() {
        // The logger starts before the cluster, which publishes its events here.
        context().system().eventStream().subscribe(self(), MemberEvent.class);
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        if (message instanceof MemberEvent event) {
            departed.set(
                    event.member().address().toString(),
                    event instanceof ClusterEvent.MemberLeft
                            || event instanceof ClusterEvent.MemberExited
                            || event instanceof ClusterEvent.MemberRemoved);
        } else if (message instanceof Logging.Warning warning && departed.explain(String.valueOf(warning.message()))) {
            super.aroundReceive(receive, new Logging.Debug(warning.logSource(), warning.logClass(), warning.message()));
        } else {
            super.aroundReceive(receive, message);
        }
    }

    /** The addresses of the latest nodes that have left. To a node that stops, all others have. */
    static final class DepartedNodes {

        private static final int MOST = 1_000;

        private final Set<String> addresses = new LinkedHashSet<>();

        void set(String address, boolean hasLeft) {
            addresses.remove(address);
            if (hasLeft && addresses.add(address) && addresses.size() > MOST) {
                addresses.remove(addresses.iterator().next());
            }
        }

        /** Akka's warnings have neither a cause nor a marker, so their text decides. */
        boolean explain(String warning) {
            return warning.contains("StreamTcpException")
                    && addresses.stream().anyMatch(address -> warning.contains("[" + address + "]"));
        }
    }
}
