package io.swell.node.remoting;

import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.event.Logging;
import akka.event.slf4j.Slf4jLogger;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/**
 * Akka's logger for SLF4J, without the warnings that Akka repeats for as long as a node is away: of failed connections to a node that has
 * left or is known to be unreachable, and of further attempts to join.
 */
public final class NodeLogger extends Slf4jLogger {

    private final DepartedNodes departed = new DepartedNodes();

    @Override
    public void preStart() {
        // The logger starts before the cluster, which publishes its events here.
        context().system().eventStream().subscribe(self(), MemberEvent.class);
        context().system().eventStream().subscribe(self(), ReachabilityEvent.class);
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
        if (message instanceof MemberEvent event) {
            departed.set(
                    event.member().address().toString(),
                    event instanceof ClusterEvent.MemberLeft
                            || event instanceof ClusterEvent.MemberExited
                            || event instanceof ClusterEvent.MemberRemoved);
        } else if (message instanceof ReachabilityEvent event) {
            departed.set(event.member().address().toString(), event instanceof ClusterEvent.UnreachableMember);
        } else if (message instanceof Logging.Warning warning && departed.explain(String.valueOf(warning.message()))) {
            super.aroundReceive(receive, new Logging.Debug(warning.logSource(), warning.logClass(), warning.message()));
        } else {
            super.aroundReceive(receive, message);
        }
    }

    /** The addresses of the latest nodes that have left or are unreachable. To a node that stops, all others have. */
    static final class DepartedNodes {

        private static final int MOST = 1_000;
        private static final Pattern FURTHER_ATTEMPT = Pattern.compile("Couldn't join seed nodes after \\[(?!2])");

        private final Set<String> addresses = new LinkedHashSet<>();

        void set(String address, boolean hasLeft) {
            addresses.remove(address);
            if (hasLeft && addresses.add(address) && addresses.size() > MOST) {
                addresses.remove(addresses.iterator().next());
            }
        }

        /** Akka's warnings have neither a cause nor a marker, so their text decides. */
        boolean explain(String warning) {
            return FURTHER_ATTEMPT.matcher(warning).find()
                    || (warning.contains("StreamTcpException")
                            && addresses.stream().anyMatch(address -> warning.contains("[" + address + "]")));
        }
    }
}
