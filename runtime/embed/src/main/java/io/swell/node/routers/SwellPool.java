package io.swell.node.routers;

import akka.actor.ActorContext;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.AutoReceivedMessage;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.dispatch.Dispatchers;
import akka.routing.Broadcast;
import akka.routing.FromConfig;
import akka.routing.NoRoutee$;
import akka.routing.Pool;
import akka.routing.PoolBase;
import akka.routing.RemoveRoutee;
import akka.routing.Resizer;
import akka.routing.RoundRobinRoutingLogic;
import akka.routing.Routee;
import akka.routing.Router;
import akka.routing.RouterConfig;
import akka.routing.RoutingLogic;
import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import scala.Option;
import scala.collection.immutable.IndexedSeq;

/**
 * What Akka creates for {@code router = swell}: a pool whose only routee is the actor of {@link io.swell.Swell#routerProps}, which gets
 * each message as it was sent. In an actor system without a cluster, as in many tests, it is a round-robin pool.
 */
@SuppressWarnings("serial") // like all of Akka's routers, but its Props stay in their JVM
public final class SwellPool extends PoolBase {

    /** The routee's name. */
    static final String CHILD = "swell";

    /** Akka opens a {@link Broadcast} and sends its content to all routees. Only for other messages does it ask {@link AsSent}. */
    private record Front(ActorRef router) implements Routee {
        @Override
        public void send(Object content, ActorRef sender) {
            router.tell(new Broadcast(content), sender);
        }
    }

    /** Akka also opens other envelopes, which Swell's router must see. */
    private static final class AsSent implements RoutingLogic {
        @Override
        public Routee select(Object message, IndexedSeq<Routee> routees) {
            return !routees.isEmpty() && routees.head() instanceof Front front
                    ? (opened, sender) -> front.router.tell(message, sender)
                    : NoRoutee$.MODULE$;
        }
    }

    private final Config entry;

    /** What the program has written in place of the setting, usually {@code FromConfig}. */
    private final RouterConfig ofCode;

    private volatile boolean isPlain;

    /** Called by Akka, with the entry of {@code akka.actor.deployment}. */
    public SwellPool(Config entry) {
        this(entry, FromConfig.getInstance());
    }

    private SwellPool(Config entry, RouterConfig ofCode) {
        this.entry = entry;
        this.ofCode = ofCode;
    }

    @Override
    public RouterConfig withFallback(RouterConfig other) {
        return new SwellPool(entry, other instanceof SwellPool same ? same.ofCode : other);
    }

    @Override
    public Router createRouter(ActorSystem system) {
        isPlain = !system.settings().HasCluster();
        return new Router(isPlain ? new RoundRobinRoutingLogic() : new AsSent());
    }

    @Override
    public int nrOfInstances(ActorSystem system) {
        return isPlain ? entry.getInt("nr-of-instances") : 1;
    }

    /** Internal to Akka, but no other method gets the routees' {@code Props}. */
    @Override
    public Routee newRoutee(Props routees, ActorContext pool) {
        if (isPlain) {
            return super.newRoutee(routees, pool);
        }
        ReplacedPools pools = ReplacedPools.get(pool.system());
        ActorPath path = pool.self().path();
        ActorRef router = pool.actorOf(pools.routerOf(path, routees, withoutEffect()), CHILD);
        Front front = new Front(router);
        pool.watchWith(router, new RemoveRoutee(front)); // the pool ends with its last routee
        return front;
    }

    @SuppressWarnings("ReferenceEquality") // strategies with different deciders are equal
    private List<String> withoutEffect() {
        List<String> parts = new ArrayList<>();
        if (supervisorStrategy() != FromConfig.getInstance().supervisorStrategy()) {
            parts.add("supervisor strategy");
        }
        if (ofCode instanceof Pool pool && pool.resizer().isDefined()) {
            parts.add("resizer");
        }
        return parts;
    }

    /** A {@link PoisonPill} must wait behind the messages, and a command would change the only routee. */
    @Override
    public boolean isManagementMessage(Object message) {
        if (isPlain) {
            return super.isManagementMessage(message);
        }
        return message instanceof RemoveRoutee removal
                ? removal.routee() instanceof Front
                : message instanceof AutoReceivedMessage && !(message instanceof PoisonPill);
    }

    @Override
    public Option<Resizer> resizer() {
        return Option.empty();
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return (ofCode instanceof Pool pool ? pool : FromConfig.getInstance()).supervisorStrategy();
    }

    @Override
    public String routerDispatcher() {
        return Dispatchers.DefaultDispatcherId();
    }
}
