package io.swell.node.routers;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorPath;
import akka.actor.ActorSystem;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.Deploy;
import akka.actor.Deployer;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.NoScopeGiven;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.routing.NoRouter;
import akka.routing.RouterConfig;
import com.typesafe.config.Config;
import io.swell.Swell;
import io.swell.handle.SpawnedRouter;
import io.swell.node.NodeMain;
import io.swell.node.NodeRoles;
import io.swell.node.checks.LibraryVersions;
import io.swell.node.checks.MissingCluster;
import io.swell.replica.running.PoolEntries;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.RouterEntry;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Swell in an actor system whose settings have {@code router = swell}, and registers the actor of each such pool.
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

    private record Registered(ActorPath pool, Props routees) {}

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

    private final Map<String, Registered> latest = new ConcurrentHashMap<>();
    private final Set<String> paths = ConcurrentHashMap.newKeySet();
    private final Set<List<String>> warned = ConcurrentHashMap.newKeySet();

    private ReplacedPools(ExtendedActorSystem system) {
        this.system = system;
        Config config = system.settings().config();
        this.entries = RouterEntry.allIn(config);
        this.sizes = entries.stream()
                .collect(Collectors.toMap(RouterEntry::deployment, entry -> entry.size(config), Math::max));
    }

    static ReplacedPools get(ActorSystem system) {
        return ID.get(system);
    }

    /** The actors that the deployment's pool has on this node; 0 if it replaces no pool. */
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
        List<DeploymentConfig> deployments = SwellSettings.fromConfig(config).deployments();
        paths.addAll(config.getObject(RouterEntry.SECTION).keySet());
        for (RouterEntry entry : entries) {
            prepare(entry);
            deployments.stream()
                    .filter(it -> it.id().name().equals(entry.deployment()))
                    .forEach(it -> warnOfOrder(entry, it));
        }
        if (config.getBoolean(STARTS) && !NodeMain.hasCreated(system.settings())) {
            Swell.node(system).start();
        }
    }

    private void prepare(RouterEntry entry) {
        Config config = system.settings().config();
        Config defaults = config.getConfig(RouterEntry.SECTION + ".default");
        if (entry.deploysRemotely()) { // Akka has wrapped the pool into one that creates the routees itself
            Config settings = entry.settings().toConfig().withFallback(defaults);
            deploy(entry.path(), settings, new SwellPool(settings));
            log().warn(
                            "The actors of {} run only on nodes whose code creates this pool, since it has router = swell.",
                            entry.path());
        }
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

    /** A pool of one is a common way to keep messages in order. */
    private static void warnOfOrder(RouterEntry entry, DeploymentConfig deployment) {
        int most = deployment.autoscaling().maxReplicas();
        if (entry.isWrittenAsOne() && most > 1) {
            log().warn(
                            "The pool {} has nr-of-instances = 1, but may get {} actors, so its messages can lose their order. If the"
                                    + " order matters, set swell.deployments.{}.autoscaling.max-replicas = 1.",
                            entry.path(),
                            most,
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

    /**
     * Swell's router for a pool. It registers the routees' actor at its own start: an exception in the pool's creation could end the
     * whole actor system.
     *
     * @param unused parts of the pool's code that have no effect
     */
    Props routerOf(ActorPath pool, Props routees, List<String> unused) {
        return SpawnedRouter.props(Behaviors.setup(context -> register(pool, routees, unused)));
    }

    private Behavior<Object> register(ActorPath pool, Props routees, List<String> unused) {
        String deployment = entryOf(pool).deployment();
        if (routees.actorClass().equals(Props.empty().actorClass())) {
            throw new IllegalArgumentException(
                    pool + " is a group, but router = swell replaces a pool: give it the Props of its actors");
        }
        if (!Swell.runsIn(Adapter.toTyped(system))) {
            throw new IllegalStateException(
                    pool + " has router = swell, but Swell does not run: call Swell.node(system).start() first");
        }
        if (!unused.isEmpty() && warned.add(List.of(deployment, "code"))) {
            log().warn(
                            "The {} of {} has no effect, since Swell starts, restarts and stops its actors.",
                            String.join(" and ", unused),
                            pool);
        }
        Registered earlier = latest.put(deployment, new Registered(pool, routees));
        if (earlier != null
                && !earlier.pool.equals(pool)
                && !earlier.routees.equals(routees)
                && warned.add(List.of(deployment, "props"))) {
            log().warn(
                            "{} and {} share the deployment {}, but have unequal Props, so both get the actors of the latter. Give each"
                                    + " pool a deployment of its own if that matters.",
                            earlier.pool,
                            pool,
                            deployment);
        }
        PoolEntries.get(system).replace(pool, new DeploymentId(deployment), paths);
        return Swell.node(system)
                .actor(deployment, Object.class, routees)
                .start()
                .router(deployment, Object.class);
    }

    private RouterEntry entryOf(ActorPath pool) {
        return findEntry(pool)
                .orElseThrow(() -> new IllegalStateException(
                        pool + " must have an entry with router = swell in " + RouterEntry.SECTION));
    }

    private Optional<RouterEntry> findEntry(ActorPath pool) {
        String path = PoolEntries.get(system).entryOf(pool).map(Deploy::path).orElse("");
        return entries.stream().filter(entry -> entry.path().equals(path)).findFirst();
    }
}
