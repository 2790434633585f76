package io.swell.node;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.remote.artery.QuarantinedEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.swell.controller.ControllerSingleton;
import io.swell.node.checks.ScalaBuilds;
import io.swell.node.libraries.Toolkit;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a node form a cluster of its own where that is safe, and warns if it stays outside of any cluster. */
@InternalApi
public final class Joining {

    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);
    private static final Duration WARNING_DELAY = Duration.ofSeconds(10);

    /** Akka's Cluster Bootstrap waits until it finds no further nodes before it forms a cluster. */
    private static final Duration WARNING_DELAY_WITH_DISCOVERY = Duration.ofSeconds(30);

    /** Time to join through another node. */
    private static final Duration AFTER_QUARANTINE = Duration.ofMinutes(1);

    private static final String BOOTSTRAP = "akka.management.cluster.bootstrap.ClusterBootstrap";

    private Joining() {}

    /** Forms a cluster of this node alone if it is to join itself and listens on a loopback address. */
    public static void loopbackNode(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        Address address = cluster.selfMember().address();
        if (isToJoinItself(system.settings().config())
                && isOutside(cluster)
                && ManagementSettings.isLoopback(address.getHost().orElse(""))) {
            cluster.manager().tell(Join.create(address));
        }
    }

    /**
     * Refuses seed nodes that could never admit this node, and jars or settings for the wrong one of Akka and Pekko.
     *
     * @param name of this node's actor system
     * @throws InvalidConfiguration if all of them have another one
     */
    public static void requireSeedsNamed(String name, Config config) {
        Toolkit.requireOneBuild(Joining.class.getClassLoader());
        ScalaBuilds.requireOne();
        Toolkit.requireOwnSettings(config);
        List<String> seeds = config.getStringList("akka.cluster.seed-nodes");
        if (!seeds.isEmpty() && seeds.stream().noneMatch(seed -> systemOf(seed).equals(name))) {
            String first = seeds.getFirst();
            throw new InvalidConfiguration(List.of(new ConfigProblem(
                    "akka.cluster.seed-nodes",
                    "must have the name of this actor system, " + name + ", as all nodes of a cluster do: write "
                            + first.replaceFirst("(?<=://)[^@]*", name) + " or rename the system",
                    first,
                    "")));
        }
    }

    /** The name that an actor system needs to join its seed nodes; without any, that of {@code swell node}. */
    public static String systemName(Config config) {
        return config.getStringList("akka.cluster.seed-nodes").stream()
                .findFirst()
                .map(Joining::systemOf)
                .orElse(NodeMain.SYSTEM_NAME);
    }

    private static String systemOf(String seed) {
        if (AddressFromURIString.unapply(seed).isEmpty()) {
            throw new InvalidConfiguration(List.of(new ConfigProblem(
                    "akka.cluster.seed-nodes", "must have addresses such as akka://swell@host:25520", seed, "")));
        }
        return AddressFromURIString.parse(seed).system();
    }

    /** Whether the configuration lets the node form a cluster by itself, and gives it no seed nodes and no discovery. */
    public static boolean isToJoinItself(Config config) {
        return ClusterSettings.fromConfig(config).joinsItself() && !hasSeeds(config) && !hasDiscovery(config);
    }

    /** Whether the configuration expects no other nodes. Beyond loopback, a program's node does not join itself, and may start discovery in code. */
    public static boolean isLone(Config config) {
        return isToJoinItself(config)
                && (ManagementSettings.isLoopback(config.getString("akka.remote.artery.canonical.hostname"))
                        || !mayBootstrap(config));
    }

    /**
     * Logs a warning if the node is in no cluster after a while, or in one that waits for members: until then it runs no replicas and answers no calls.
     */
    static void warnIfOutside(ActorSystem<?> system) {
        Duration delay = mayBootstrap(system.settings().config()) ? WARNING_DELAY_WITH_DISCOVERY : WARNING_DELAY;
        system.scheduler()
                .scheduleOnce(
                        delay,
                        () -> {
                            Cluster cluster = Cluster.get(system);
                            if (cluster.isTerminated()) {
                                return;
                            }
                            if (cluster.selfMember().status().equals(MemberStatus.joining())) {
                                unmetMinimum(system)
                                        .ifPresent(key -> LOG.warn(
                                                "Swell's routers and handles answer nothing yet, not even with this node's own actors: Akka"
                                                        + " starts no singleton, and so no controller, until the cluster has {} = {}."
                                                        + " Start the other nodes, or lower that setting.",
                                                key,
                                                system.settings().config().getInt(key)));
                            } else if (isOutside(cluster)) {
                                LOG.warn(
                                        "This node is in no cluster after {} s, so it runs no replicas and answers no calls: {}",
                                        delay.toSeconds(),
                                        reason(system.settings().config()));
                            }
                        },
                        DefaultThreads.context(system));
    }

    /** The setting that keeps the cluster's members from becoming {@code Up}; it may also be one for a role. */
    private static Optional<String> unmetMinimum(ActorSystem<?> system) {
        List<Member> members = DataCenter.of(system).members().toList();
        Config config = system.settings().config();
        if (members.size() < config.getInt("akka.cluster.min-nr-of-members")) {
            return Optional.of("akka.cluster.min-nr-of-members");
        }
        for (String role : config.getObject("akka.cluster.role").keySet()) {
            String key = "akka.cluster.role." + ConfigUtil.joinPath(role) + ".min-nr-of-members";
            if (config.hasPath(key)
                    && members.stream().filter(it -> it.hasRole(role)).count() < config.getInt(key)) {
                return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /**
     * Treats a node that a quarantine keeps from joining as removed. Akka quarantines a connection if its handshake
     * times out just as the other node starts, and only a new actor system ends that.
     */
    public static void giveUpIfQuarantined(ActorSystem<?> system) {
        Runnable check = () -> {
            Cluster cluster = Cluster.get(system);
            if (!cluster.isTerminated() && isOutside(cluster)) {
                LOG.warn("This node stops trying to join, since Akka has quarantined its connection to another node.");
                CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
            }
        };
        ActorRef watch = Adapter.toClassic(system.systemActorOf(
                Behaviors.receiveMessage(quarantine -> {
                    system.scheduler().scheduleOnce(AFTER_QUARANTINE, check, DefaultThreads.context(system));
                    return Behaviors.stopped();
                }),
                "swell-quarantine-watch",
                DefaultThreads.props()));
        system.classicSystem().eventStream().subscribe(watch, QuarantinedEvent.class);
        system.classicSystem().eventStream().subscribe(watch, ThisActorSystemQuarantinedEvent.class);
    }

    /** Whether this node is in no cluster yet, and has the other one as a seed node. */
    public static boolean waitsFor(ActorSystem<?> system, Address other) {
        return isOutside(Cluster.get(system))
                && system.settings()
                        .config()
                        .getStringList("akka.cluster.seed-nodes")
                        .contains(other.toString());
    }

    static String reason(Config config) {
        if (hasSeeds(config)) {
            return "no node of akka.cluster.seed-nodes has admitted it; such a node needs seed nodes too, and the same settings for TLS";
        }
        return mayBootstrap(config)
                ? "discovery has found neither a cluster nor enough nodes to form one; set the level of the"
                        + " logger akka.management to INFO to see what it finds" + firstNodeHint(config)
                : "set akka.cluster.seed-nodes, join a cluster in the program, or set swell.cluster.join-itself = true to run"
                        + " this node alone on a loopback address";
    }

    /** Only a controller adds nodes, and it needs a cluster. So a pool whose nodes are the controllers must begin with one. */
    private static String firstNodeHint(Config config) {
        String key = "akka.management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr";
        boolean waitsForItself = !config.getString("swell.replica-host.pool").isEmpty()
                && config.getStringList("akka.cluster.roles").contains(ControllerSingleton.ROLE)
                && config.hasPath(key)
                && config.getInt(key) > 1;
        return waitsForItself
                ? ". Swell adds no node to a pool before that, so if this is the only pod of a first install, set "
                        + key + " = 1"
                : "";
    }

    /** A program may also start Cluster Bootstrap in code, and later than Swell. It has then replaced a placeholder by its method. */
    private static boolean mayBootstrap(Config config) {
        String method = "akka.management.cluster.bootstrap.contact-point-discovery.discovery-method";
        return hasDiscovery(config)
                || (config.hasPath(method)
                        && !(config.getString(method).equals("akka.discovery")
                                && config.getString("akka.discovery.method").equals("<method>")));
    }

    /** Compares the name of the extension, since its library is optional. */
    private static boolean hasDiscovery(Config config) {
        return config.getStringList("akka.extensions").contains(BOOTSTRAP);
    }

    private static boolean hasSeeds(Config config) {
        return !config.getStringList("akka.cluster.seed-nodes").isEmpty();
    }

    /** A node that has joined no cluster counts as removed. */
    private static boolean isOutside(Cluster cluster) {
        return cluster.selfMember().status().equals(MemberStatus.removed());
    }
}
