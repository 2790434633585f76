package io.swell.node.routers;

import static java.util.Objects.requireNonNull;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.Deploy;
import akka.actor.Deployer;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.InternalActorRef;
import akka.actor.NoScopeGiven;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.dispatch.Dispatchers;
import akka.routing.NoRouter;
import akka.routing.RouterConfig;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.swell.Swell;
import io.swell.handle.RouterOptions;
import io.swell.handle.router.SpawnedRouter;
import io.swell.node.NodeMain;
import io.swell.node.NodeRoles;
import io.swell.node.ProcessParts;
import io.swell.node.checks.MissingCluster;
import io.swell.node.libraries.LibraryVersions;
import io.swell.replica.host.LocalPoolReplicas;
import io.swell.replica.routees.RouteeFamily;
import io.swell.replica.turns.PoolEntries;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.RouterEntry;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.NearestKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Swell in an actor system whose settings have {@code router = swell}, and gives each replaced pool what it needs of the node.
 *
 * <p>Swell starts with the system, not with the first pool. A node that never creates the pool may have to host the controller, and the
 * first message should not wait for the start.
 */
public final class ReplacedPools implements Extension {

    /** Akka loads it with each actor system. */
    public static final class AtStart extends AbstractExtensionId<ReplacedPools> {
        @Override
        public ReplacedPools createExtension(ExtendedActorSystem system) {
            ReplacedPools pools = ID.get(system);
            if (!pools.entries.isEmpty()) {
                pools.start();
            }
            return pools;
        }
    }

    private record Registered(ActorRef pool, Props routees) {

        /** A parent that restarts creates its pool again, at the same path. */
        boolean isRivalOf(Registered later) {
            return !routees.equals(later.routees)
                    && !pool.path().equals(later.pool.path())
                    && !((InternalActorRef) pool).isTerminated();
        }
    }

    /** Not {@link AtStart}, whose creation a pool would have to wait for. */
    private static final AbstractExtensionId<ReplacedPools> ID = new AbstractExtensionId<>() {
        @Override
        public ReplacedPools createExtension(ExtendedActorSystem system) {
            return new ReplacedPools(system);
        }
    };

    private static final String STARTS = "swell.start-with-routers";

    private final ExtendedActorSystem system;
    private final List<RouterEntry> entries;
    private final Map<String, Integer> sizes;

    private final Map<String, Registered> acrossNodes = new ConcurrentHashMap<>();
    private final Set<String> paths = ConcurrentHashMap.newKeySet();
    private final Set<DeploymentId> leftToAkka = ConcurrentHashMap.newKeySet();

    /** Null until Swell starts. */
    private volatile @Nullable LocalPoolHost host;

    private ReplacedPools(ExtendedActorSystem system) {
        this.system = system;
        Config config = system.settings().config();
        this.entries = RouterEntry.allIn(config);
        this.sizes = entries.stream()
                .filter(RouterEntry::isClusterAware)
                .collect(Collectors.toMap(RouterEntry::deployment, entry -> entry.size(config), Math::max));
    }

    static ReplacedPools get(ActorSystem system) {
        return ID.get(system);
    }

    /** The actors that the deployment's pool across nodes has on this node; 0 if it replaces none. */
    public static int sizeOf(DeploymentId deployment, ClassicActorSystemProvider system) {
        return ID.get(system.classicSystem()).sizes.getOrDefault(deployment.name(), 0);
    }

    private static Logger log() {
        return LoggerFactory.getLogger(ReplacedPools.class);
    }

    private void start() {
        Config config = system.settings().config();
        if (!system.settings().HasCluster()) {
            if (!NodeRoles.hasOneOfSwell(config)) {
                throw new IllegalStateException(entries.get(0).path()
                        + " has router = swell, which needs a node of an Akka cluster: " + MissingCluster.cure(config));
            }
            log().warn(
                            "Swell is off, and router = swell gives round-robin pools. To turn it on, {}.",
                            MissingCluster.cure(config));
            return;
        }
        // A mistake fails the system's creation, and does not end the JVM.
        LibraryVersions.require(config);
        Map<String, AutoscalingConfig> scalings = SwellSettings.fromConfig(config).deployments().stream()
                .collect(Collectors.toMap(it -> it.id().name(), DeploymentConfig::autoscaling));
        paths.addAll(config.getObject(RouterEntry.SECTION).keySet());
        for (RouterEntry entry : entries) {
            prepare(entry);
            warnOfOrder(entry, requireNonNull(scalings.get(entry.deployment())));
        }
        if (config.getBoolean(STARTS) && !NodeMain.hasCreated(system.settings())) {
            Swell.node(system).start();
        }
    }

    private void prepare(RouterEntry entry) {
        Config config = system.settings().config();
        Config defaults = config.getConfig(RouterEntry.SECTION + ".default");
        Config settings = entry.settings().toConfig().withFallback(defaults);
        Optional<String> ofAkka = entry.routerOfAkka();
        if (ofAkka.isPresent()) {
            logStaying(entry.path(), "its entry has keys for remote routees or for the rule of a " + ofAkka.get());
            deployer()
                    .deploy(deployer()
                            .parseConfig(
                                    entry.path(),
                                    settings.withValue("router", ConfigValueFactory.fromAnyRef(ofAkka.get())))
                            .get());
        } else if (entry.isClusterAware()) {
            // Akka has wrapped the pool into one that creates the routees itself.
            deploy(entry.path(), settings, new SwellPool(settings));
            prepareAcrossNodes(entry, defaults);
        }
    }

    private void prepareAcrossNodes(RouterEntry entry, Config defaults) {
        Config config = system.settings().config();
        if (entry.hasRouteesEntry(config) || entry.hasEntryForAllBelow(config)) { // it would apply to Swell's router
            deploy(entry.path() + "/" + SwellPool.CHILD, defaults, NoRouter.getInstance());
        }
        List<String> unused = entry.withoutEffect(config);
        if (!unused.isEmpty()) {
            log().info(
                            "The pool {} follows swell.deployments.{}, so these settings have no effect: {}.",
                            entry.path(),
                            entry.deployment(),
                            String.join(", ", unused));
        }
    }

    /** A pool of one is a common way to keep messages in order, and a maximum may have been copied from another entry. */
    private static void warnOfOrder(RouterEntry entry, AutoscalingConfig scaling) {
        if (entry.isWrittenAsOne() && scaling.hasWrittenMaximum() && scaling.maxReplicas() > 1) {
            log().warn(
                            "The pool {} is written with one actor, but max-replicas allows it {} actors. If the order of its messages matters, remove that key from swell.deployments.{}.",
                            entry.path(),
                            scaling.maxReplicas(),
                            entry.deployment());
        }
    }

    private void deploy(String path, Config settings, RouterConfig router) {
        paths.add(path);
        deployer()
                .deploy(new Deploy(
                        path,
                        settings,
                        router,
                        NoScopeGiven.getInstance(),
                        Deploy.NoDispatcherGiven(),
                        Deploy.NoMailboxGiven()));
    }

    private Deployer deployer() {
        return system.provider().deployer();
    }

    /** To be called when Swell starts. */
    public static void connect(ClassicActorSystemProvider system, LocalPoolHost parts) {
        ReplacedPools pools = ID.get(system);
        pools.host = parts;
        pools.entries.stream()
                .filter(entry -> entry.routerOfAkka().isPresent())
                .forEach(entry -> pools.noteStaying(new DeploymentId(entry.deployment())));
    }

    /** The deployment of a pool that is replaced by a setting. */
    DeploymentConfig deploymentOf(ActorPath pool) {
        if (!Swell.runsIn(Adapter.toTyped(system))) {
            throw new IllegalStateException(
                    pool + " has router = swell, but Swell does not run: call Swell.node(system).start() first");
        }
        return startFor(new DeploymentId(entryOf(pool).deployment()));
    }

    /** The deployment of a pool that is replaced in code. Swell starts, unless it runs. */
    DeploymentConfig startFor(DeploymentId deployment) {
        Swell.startUnlessRunning(Adapter.toTyped(system));
        Map<String, DeploymentConfig> declared = host().deployments();
        DeploymentConfig config = declared.get(deployment.name());
        if (config == null) {
            String rule = "must be declared, since this program has a pool for it"
                    + NearestKey.near(deployment.name(), declared.keySet())
                            .map(nearest -> " (nearest: " + nearest + ")")
                            .orElse("");
            throw new InvalidConfiguration(List.of(new ConfigProblem("swell.deployments." + deployment, rule, "", "")));
        }
        return config;
    }

    private LocalPoolHost host() {
        return requireNonNull(host);
    }

    /** Why a local pool with these actors cannot be Swell's; empty if it can. */
    Optional<String> obstacleIn(Props routees) {
        return host().replicaHost().isEmpty()
                ? Optional.of("this node lacks the role " + ProcessParts.REPLICA_ROLE)
                : RouteeFamily.obstacleIn(routees, system);
    }

    /** Akka lets the entry for a pool's children override their dispatcher and their mailbox. */
    Props asDeployed(ActorPath pool, Props routees) {
        return PoolEntries.get(system)
                .entryOf(pool.child("$a"))
                .map(entry -> {
                    Props placed = entry.dispatcher().isEmpty() ? routees : routees.withDispatcher(entry.dispatcher());
                    return entry.mailbox().isEmpty() ? placed : placed.withMailbox(entry.mailbox());
                })
                .orElse(routees);
    }

    /** The actors of a deployment across nodes are interchangeable, so it cannot serve two pools with different actors. */
    Optional<String> rivalOf(ActorRef pool, Props routees) {
        Registered holder = requireNonNull(acrossNodes.merge(
                entryOf(pool.path()).deployment(),
                new Registered(pool, routees),
                (earlier, later) -> earlier.isRivalOf(later) ? earlier : later));
        return holder.routees().equals(routees)
                ? Optional.empty()
                : Optional.of(holder.pool().path()
                        + " has other Props and the same deployment; give each a deployment of its own");
    }

    /** Logs the obstacle, once for each deployment, and returns whether there is one. */
    boolean leavesToAkka(ActorPath pool, DeploymentId deployment, Optional<String> obstacle) {
        if (obstacle.isPresent() && leftToAkka.add(deployment)) {
            logStaying(pool.toStringWithoutAddress(), obstacle.get());
            noteStaying(deployment);
        }
        return obstacle.isPresent();
    }

    static void logStaying(String pool, String why) {
        log().warn("The pool {} stays a pool of Akka, and Swell does not scale it: {}.", pool, why);
    }

    /** The controller must not wait for a node that registers the deployment's actor. */
    private void noteStaying(DeploymentId deployment) {
        host().replicaHost().ifPresent(it -> it.tell(new LocalPoolReplicas.Recount(deployment)));
    }

    /** Swell's dispatcher for the deployment, on which actors may block; empty if the program has chosen one. */
    Optional<String> dispatcherFor(DeploymentId deployment, Props routees) {
        return routees.dispatcher().equals(Dispatchers.DefaultDispatcherId())
                ? Optional.of(host().dispatchers().of(deployment))
                : Optional.empty();
    }

    LocalPool local(akka.actor.ActorContext pool, LocalPool.Plan plan) {
        DeploymentId deployment = plan.deployment().id();
        if (host().handlers().registered(deployment).isPresent()) {
            throw new IllegalArgumentException(
                    pool.self().path() + " is a local pool, but this node has registered a handler for " + deployment
                            + ": give the pool a deployment of its own");
        }
        return new LocalPool(pool, plan, host());
    }

    /** Swell's router for a pool across nodes. It registers the routees' actor at its own start. */
    Props routerOf(ActorRef pool, Props routees, SupervisorStrategy strategy) {
        String deployment = entryOf(pool.path()).deployment();
        return SpawnedRouter.props(Behaviors.setup(_ -> {
            PoolEntries.get(system).replace(pool, strategy, new DeploymentId(deployment), paths);
            return Swell.node(system)
                    .actor(deployment, Object.class, routees)
                    .start()
                    .classicRouter(deployment, RouterOptions.defaults());
        }));
    }

    RouterEntry entryOf(ActorPath pool) {
        return findEntry(pool)
                .orElseThrow(() -> new IllegalStateException(
                        pool + " must have an entry with router = swell in " + RouterEntry.SECTION));
    }

    private Optional<RouterEntry> findEntry(ActorPath pool) {
        String path = PoolEntries.get(system).entryOf(pool).map(Deploy::path).orElse("");
        return entries.stream().filter(entry -> entry.path().equals(path)).findFirst();
    }
}
