package io.swell.node.routers;

import static java.util.Objects.requireNonNull;

import akka.actor.ActorContext;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.AllForOneStrategy;
import akka.actor.AutoReceivedMessage;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.dispatch.Dispatchers;
import akka.routing.BalancingPool;
import akka.routing.Broadcast;
import akka.routing.ConsistentHashingRoutingLogic;
import akka.routing.DefaultResizer;
import akka.routing.FromConfig;
import akka.routing.NoRoutee$;
import akka.routing.Pool;
import akka.routing.PoolBase;
import akka.routing.RandomPool;
import akka.routing.RemoveRoutee;
import akka.routing.Resizer;
import akka.routing.RoundRobinPool;
import akka.routing.RoutedActorCell;
import akka.routing.Routee;
import akka.routing.Router;
import akka.routing.RouterActor;
import akka.routing.RouterConfig;
import akka.routing.RoutingLogic;
import akka.routing.SmallestMailboxPool;
import com.typesafe.config.Config;
import io.swell.handle.queue.MessageKeys;
import io.swell.replica.routees.RouteeFamily;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.hocon.Origins;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.threads.DefaultThreads;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.collection.immutable.IndexedSeq;

/**
 * A classic pool that Swell replaces, by {@code router = swell} or in code. Akka shows a pool its routees' {@code Props} only when it asks for
 * the first routee, so that call chooses the pool's {@link Way}. Each pool has its own instance, which {@link #withFallback} makes.
 */
@SuppressWarnings("serial") // like all of Akka's routers, but its Props stay in their JVM
public final class SwellPool extends PoolBase {

    /** The name of the only child of a pool across nodes. */
    static final String CHILD = "swell";

    private static final String SIZE = "nr-of-instances";

    /** Akka's default for consistent hashing. */
    static final int VIRTUAL_NODES = 10;

    private sealed interface Way {}

    /** Also in an actor system without a cluster, as in many tests. */
    private record OfAkka(RoutingLogic logic) implements Way {}

    private record Local(LocalPool pool, ActorRef self) implements Way {}

    /** The only routee is the actor of {@link io.swell.Swell#routerProps}, which gets each message as it was sent. */
    private record AcrossNodes(ActorRef router) implements Way, Routee {

        /** Akka opens a {@link Broadcast} and sends its content to all routees. Only for other messages does it ask the logic. */
        @Override
        public void send(Object content, ActorRef sender) {
            router.tell(new Broadcast(content), sender);
        }
    }

    /** The pool's actor throws it. An exception in {@link #newRoutee} could end the whole actor system. */
    private record Refused(RuntimeException why) implements Way {}

    /** Null for a pool that is replaced in code. */
    private final @Nullable Config entry;

    /** Null if the entry names it. */
    private final @Nullable DeploymentId deployment;

    /** What the program has written in place of the setting, usually {@code FromConfig}. */
    private final Pool ofCode;

    /** The pool that the program would have without Swell. */
    private final Pool akkas;

    /** Null unless the program has asked for an order by key. */
    private final @Nullable Function<Object, ?> orderKey;

    private volatile @Nullable Way way;

    /** Called by Akka, with the entry of {@code akka.actor.deployment}. */
    public SwellPool(Config entry) {
        this(entry, null, FromConfig.getInstance(), null);
    }

    /** For a pool that is replaced in code. */
    public SwellPool(DeploymentId deployment, Pool replaced, @Nullable Function<Object, ?> orderKey) {
        this(null, deployment, replaced, orderKey);
    }

    private SwellPool(
            @Nullable Config entry,
            @Nullable DeploymentId deployment,
            Pool ofCode,
            @Nullable Function<Object, ?> orderKey) {
        this.orderKey = orderKey;
        this.entry = entry;
        this.deployment = deployment;
        this.ofCode = ofCode;
        boolean isOfCode = !(ofCode instanceof FromConfig)
                && (entry == null
                        || !takesAnyActor(ofCode)
                        || Origins.isReference(entry.getValue(SIZE).origin()));
        this.akkas = isOfCode || entry == null ? ofCode : (Pool) new RoundRobinPool(entry).withFallback(ofCode);
    }

    private static boolean takesAnyActor(Pool pool) {
        return pool instanceof FromConfig
                || pool instanceof RoundRobinPool
                || pool instanceof RandomPool
                || pool instanceof SmallestMailboxPool
                || pool instanceof BalancingPool;
    }

    @Override
    public RouterConfig withFallback(RouterConfig other) {
        return new SwellPool(
                entry,
                deployment,
                other instanceof SwellPool same
                        ? same.ofCode
                        : entry != null && other instanceof Pool pool ? pool : ofCode,
                other instanceof SwellPool same ? same.orderKey : orderKey);
    }

    /** The others follow in {@link #newRoutee}, if the pool stays Akka's. */
    @Override
    public int nrOfInstances(ActorSystem system) {
        return 1;
    }

    /** Internal to Akka, but no other method gets the routees' {@code Props}. */
    @Override
    public Routee newRoutee(Props routees, ActorContext pool) {
        if (way instanceof OfAkka) {
            return akkas.newRoutee(routees, pool);
        }
        Way chosen;
        try {
            chosen = choose(routees, pool);
        } catch (IllegalArgumentException
                | IllegalStateException
                | InvalidConfiguration
                | akka.ConfigurationException e) {
            chosen = new Refused(e);
        }
        way = chosen;
        if (chosen instanceof OfAkka) {
            for (int started = 1; started < akkas.nrOfInstances(pool.system()); started++) {
                ((RoutedActorCell) pool).addRoutee(akkas.newRoutee(routees, pool));
            }
            return akkas.newRoutee(routees, pool);
        }
        return chosen instanceof AcrossNodes front ? front : NoRoutee$.MODULE$;
    }

    private Way choose(Props written, ActorContext pool) {
        Supplier<Way> ofAkka = () -> new OfAkka(
                orderKey == null
                        ? akkas.createRouter(pool.system()).logic()
                        : new ConsistentHashingRoutingLogic(pool.system())
                                .withVirtualNodesFactor(VIRTUAL_NODES)
                                .withHashMapper(message -> hashKeyFor(orderKey.apply(message))));
        if (!pool.system().settings().HasCluster()) {
            return ofAkka.get();
        }
        ReplacedPools pools = ReplacedPools.get(pool.system());
        ActorPath path = pool.self().path();
        if (written.actorClass().equals(Props.empty().actorClass())) {
            throw new IllegalArgumentException(
                    path + " is a group, but router = swell replaces a pool: give it the Props of its actors");
        }
        DeploymentConfig config = deployment == null ? pools.deploymentOf(path) : pools.startFor(deployment);
        boolean isAcrossNodes = deployment == null && pools.entryOf(path).isClusterAware();
        Props routees = pools.asDeployed(path, akkas.enrichWithPoolDispatcher(written, pool));
        Optional<String> obstacle = !takesAnyActor(akkas)
                ? Optional.of("it is a " + akkas.getClass().getSimpleName()
                        + ", which chooses its routees by a rule of its own")
                : isAcrossNodes ? obstacleAcrossNodes(pools, pool, routees, config) : pools.obstacleIn(routees);
        if (pools.leavesToAkka(path, config.id(), obstacle)) {
            return ofAkka.get();
        }
        if (isAcrossNodes) {
            ActorRef router = pool.actorOf(pools.routerOf(pool.self(), routees, supervisorStrategy()), CHILD);
            AcrossNodes front = new AcrossNodes(router);
            pool.watchWith(router, new RemoveRoutee(front)); // the pool ends with its last routee
            return front;
        }
        Props placed = pools.dispatcherFor(config.id(), routees)
                .map(routees::withDispatcher)
                .orElse(routees);
        int size = Math.max(
                akkas.nrOfInstances(pool.system()),
                akkas.resizer().getOrElse(() -> null) instanceof DefaultResizer resizer ? resizer.lowerBound() : 0);
        return new Local(
                pools.local(
                        pool,
                        new LocalPool.Plan(
                                config,
                                size,
                                akkas.resizer().isDefined(),
                                true,
                                orderKey,
                                family -> family.spawn(pool, placed))),
                pool.self());
    }

    /** With it, a hashing pool of Akka's keeps the order of a key. A message without one gets any actor. */
    static String hashKeyFor(@Nullable Object orderKey) {
        return Long.toString(
                orderKey == null ? ThreadLocalRandom.current().nextLong() : MessageKeys.forOrder(orderKey));
    }

    private Optional<String> obstacleAcrossNodes(
            ReplacedPools pools, ActorContext pool, Props routees, DeploymentConfig config) {
        if (pools.entryOf(pool.self().path()).isWrittenAsOne()
                && !config.autoscaling().hasWrittenMaximum()) {
            return Optional.of("its one actor keeps the messages in order; write max-replicas to allow more");
        }
        return supervisorStrategy() instanceof AllForOneStrategy
                ? Optional.of("its supervisor strategy acts on all actors at once, which Swell cannot do across nodes")
                : RouteeFamily.mailboxObstacleIn(routees, pool.system()).or(() -> pools.rivalOf(pool.self(), routees));
    }

    @Override
    public RouterActor createRouterActor() {
        return switch (requireNonNull(way)) {
            case OfAkka _ -> akkas.createRouterActor();
            case Local local -> new ClassicPoolActor(local.pool(), supervisorStrategy());
            case AcrossNodes _ -> super.createRouterActor();
            case Refused(RuntimeException why) -> throw why;
        };
    }

    /** Such messages go to the pool's actor. A {@link PoisonPill} must wait behind the messages, so it does not. */
    @Override
    public boolean isManagementMessage(Object message) {
        return switch (requireNonNull(way)) {
            case OfAkka _ -> akkas.isManagementMessage(message);
            case Local _ -> !(message instanceof PoisonPill);
            case AcrossNodes _ ->
                message instanceof RemoveRoutee removal
                        ? removal.routee() instanceof AcrossNodes
                        : message instanceof AutoReceivedMessage && !(message instanceof PoisonPill);
            case Refused _ -> true;
        };
    }

    @Override
    public Router createRouter(ActorSystem system) {
        return new Router(this::select);
    }

    private Routee select(Object message, IndexedSeq<Routee> routees) {
        return switch (requireNonNull(way)) {
            case OfAkka(RoutingLogic logic) -> logic.select(message, routees);
            case Local local -> (_, sender) -> local.self().tell(new ClassicPoolActor.End(), sender);
            case AcrossNodes front
            when !routees.isEmpty() -> (_, sender) -> front.router().tell(message, sender);
            case AcrossNodes _, Refused _ -> NoRoutee$.MODULE$;
        };
    }

    /** It acts only if the pool stays Akka's. */
    @Override
    public Option<Resizer> resizer() {
        return akkas.resizer().map(written -> new Resizer() {
            @Override
            public boolean isTimeForResize(long messages) {
                return way instanceof OfAkka && written.isTimeForResize(messages);
            }

            @Override
            public int resize(IndexedSeq<Routee> routees) {
                return way instanceof OfAkka ? written.resize(routees) : 0;
            }
        });
    }

    @Override
    public boolean stopRouterWhenAllRouteesRemoved() {
        return !(way instanceof OfAkka) || akkas.stopRouterWhenAllRouteesRemoved();
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return akkas.supervisorStrategy();
    }

    @Override
    public String routerDispatcher() {
        // Akka's pool routes on the sender's thread, and so works however full the default dispatcher is.
        String written = ofCode.routerDispatcher();
        return written.equals(Dispatchers.DefaultDispatcherId()) ? DefaultThreads.DISPATCHER : written;
    }
}
