package io.swell.node.remoting;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.Association;
import akka.remote.artery.tcp.ArteryTcpTransport;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Lets a node join whose name has moved to another address, as when a virtual machine is replaced.
 *
 * <p>A machine that vanishes closes no connection. Artery closes its own to a removed member, but not once a new process with that name
 * has greeted it: it then sends all answers to the old address, until Linux gives up after about 15 minutes. It resolves a name only
 * when it connects, so closing the connections is enough. Neither Akka nor Pekko has a public method for that.
 */
public final class MovedHosts {

    private static final Logger LOG = LoggerFactory.getLogger(MovedHosts.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final int CONTROL_STREAM = 0;

    private final ArteryTcpTransport transport;
    private final Cluster cluster;
    private final ResolvedNames<Address> names = new ResolvedNames<>(MovedHosts::resolve);

    private MovedHosts(ArteryTcpTransport transport, Cluster cluster) {
        this.transport = transport;
        this.cluster = cluster;
    }

    /** Watches the names of the nodes to which this system is connected, until it terminates. */
    public static void watch(ActorSystem<?> system) {
        ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
        if (classic.provider() instanceof RemoteActorRefProvider provider
                && provider.transport() instanceof ArteryTcpTransport transport) {
            MovedHosts hosts = new MovedHosts(transport, Cluster.get(system));
            system.scheduler()
                    .scheduleWithFixedDelay(
                            INTERVAL,
                            INTERVAL,
                            hosts::check,
                            system.dispatchers().lookup(DispatcherSelector.blocking()));
        }
    }

    private synchronized void check() {
        if (cluster.isTerminated()) {
            return;
        }
        Map<Address, Long> members = new HashMap<>();
        Set<Member> unreachable = cluster.state().getUnreachable();
        for (Member member : cluster.state().getMembers()) {
            if (!unreachable.contains(member)) {
                members.put(member.address(), member.uniqueAddress().longUid());
            }
        }
        List<Address> connected = CollectionConverters.asJava(transport.remoteAddresses()).stream()
                .filter(node -> transport.association(node).isStreamActive(CONTROL_STREAM))
                .toList();
        for (ResolvedNames.Move<Address> move : names.moves(connected, members)) {
            try {
                disconnect(transport.association(move.node()));
                LOG.info(
                        "A node's name has another address; connecting to it anew. node={} from={} to={}",
                        move.node(),
                        move.from(),
                        move.to());
            } catch (ReflectiveOperationException | RuntimeException e) {
                LOG.warn(
                        "A node's name has another address, but this version of Akka keeps its connections to the old one. The node cannot join until Linux gives them up; net.ipv4.tcp_retries2 = 6 on all machines makes that 25 s instead of 15 minutes. node={} from={} to={} why={}",
                        move.node(),
                        move.from(),
                        move.to(),
                        e.toString());
            }
        }
    }

    /** Stops the streams as Artery does after a quarantine, but quarantines nobody. The next message starts them again. */
    static void disconnect(Association association) throws ReflectiveOperationException {
        Method abort = Association.class.getDeclaredMethod("abortQuarantined");
        abort.setAccessible(true);
        abort.invoke(association);
    }

    private static Set<String> resolve(Address node) {
        try {
            return Stream.of(InetAddress.getAllByName(node.getHost().orElseThrow()))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException _) {
            return Set.of();
        }
    }
}
