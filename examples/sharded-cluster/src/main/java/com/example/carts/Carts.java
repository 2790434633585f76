package com.example.carts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.typed.Cluster;
import akka.management.cluster.bootstrap.ClusterBootstrap;
import akka.management.javadsl.AkkaManagement;
import com.example.carts.Pricer.GetPrice;
import io.swell.Swell;
import io.swell.handle.RouterOptions;
import io.swell.replica.Routee;

/** A node of the cluster. It has both routers, so that its configuration can switch Swell on and off. */
public final class Carts {

    public static void main(String[] args) {
        ActorSystem.create(
                Behaviors.<Void>setup(context -> {
                    start(context);
                    return Behaviors.empty();
                }),
                "carts");
    }

    private static void start(ActorContext<Void> context) {
        ActorSystem<Void> system = context.getSystem();
        boolean usesSwell = Cluster.get(system).selfMember().hasRole("handle");
        ActorRef<GetPrice> pricers = usesSwell ? swellRouter(context) : groupRouter(context);
        ClusterSharding.get(system)
                .init(Entity.of(Cart.TYPE, entity -> Cart.create(pricers))
                        .withRole("carts")
                        .withStopMessage(new Cart.Stop()));
        CartRoutes.serve(system);
        AkkaManagement.get(system).start();
        ClusterBootstrap.get(system).start();
    }

    private static ActorRef<GetPrice> groupRouter(ActorContext<Void> context) {
        ActorRef<GetPrice> pricer = context.spawn(Pricer.create(), "pricer", DispatcherSelector.blocking());
        context.getSystem().receptionist().tell(Receptionist.register(Pricer.KEY, pricer));
        return context.spawn(Routers.group(Pricer.KEY).withRoundRobinRouting(), "pricers");
    }

    private static ActorRef<GetPrice> swellRouter(ActorContext<Void> context) {
        Swell swell = Swell.node(context.getSystem())
                .actor("pricers", GetPrice.class, Routee.of(Pricer.create()).withServiceKey(Pricer.KEY))
                .start();
        RouterOptions options = RouterOptions.defaults().withServiceKey(Pricer.KEY);
        return context.spawn(swell.router("pricers", GetPrice.class, options), "pricers");
    }
}
