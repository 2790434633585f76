package io.swell.replica.turns;

import akka.actor.ActorContext;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.dispatch.BalancingDispatcherConfigurator;
import akka.dispatch.Dispatchers;
import akka.routing.ActorRefRoutee;
import akka.routing.BalancingPool;
import akka.routing.PoolBase;
import akka.routing.Resizer;
import akka.routing.Routee;
import akka.routing.Router;
import akka.routing.RouterConfig;
import com.typesafe.config.ConfigFactory;
import scala.Option;

/**
 * A balancing pool below one of Swell's actors. Akka's own makes a key of the configuration from its path, and fails on the characters
 * in a replica's name.
 */
@SuppressWarnings("serial") // like all of Akka's routers, but its Props stay in their JVM
final class SharedMailboxPool extends PoolBase {

    private final BalancingPool written;

    SharedMailboxPool(BalancingPool written) {
        this.written = written;
    }

    /** Akka never forgets a dispatcher, so its name leaves out the replica's. The rest of the path is unique on the node. */
    @Override
    public Routee newRoutee(Props routees, ActorContext pool) {
        String path = pool.self().path().toStringWithoutAddress();
        String id = "BalancingPool-" + path.replaceFirst("/[^/]*:[^/]*", "").replaceAll("[^\\w/-]", "_");
        Dispatchers dispatchers = pool.system().dispatchers();
        if (!dispatchers.hasDispatcher(id)) {
            dispatchers.registerConfigurator(
                    id,
                    new BalancingDispatcherConfigurator(
                            dispatchers.config(id, ConfigFactory.empty()), dispatchers.prerequisites()));
        }
        return new ActorRefRoutee(pool.actorOf(routees.withDispatcher(id)));
    }

    @Override
    public RouterConfig withFallback(RouterConfig other) {
        RouterConfig fallback = other instanceof SharedMailboxPool same ? same.written : other;
        return new SharedMailboxPool((BalancingPool) written.withFallback(fallback));
    }

    @Override
    public Router createRouter(ActorSystem system) {
        return written.createRouter(system);
    }

    @Override
    public int nrOfInstances(ActorSystem system) {
        return written.nrOfInstances(system);
    }

    @Override
    public Option<Resizer> resizer() {
        return Option.empty();
    }

    @Override
    public SupervisorStrategy supervisorStrategy() {
        return written.supervisorStrategy();
    }

    @Override
    public String routerDispatcher() {
        return written.routerDispatcher();
    }
}
