package io.swell.node.servers;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import io.swell.node.health.NodeHealth;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.threads.DefaultThreads;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Tells a {@link PortForwarder} the ports of the ready JVMs on its machine. Each JVM has an actor that is registered with the
 * receptionist while its node is ready. The actor's name ends with the port, so no message is needed.
 */
final class SharedPort {

    private enum Check {
        READINESS
    }

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final InetSocketAddress shared;
    private final int ownPort;
    private final Optional<PortForwarder> forwarder;

    /** The port stays open until the node ends, also while it rejoins. */
    SharedPort(LastingNode node, InetSocketAddress shared, int ownPort) {
        this.shared = shared;
        this.ownPort = ownPort;
        this.forwarder =
                ProcessPools.isPoolProcess() ? Optional.empty() : Optional.of(new PortForwarder(shared, ownPort));
        forwarder.ifPresent(open -> node.ended().thenRun(open::close));
    }

    void startIn(ActorSystem<?> system) {
        String name = "swell-port-" + shared.getPort();
        ServiceKey<Check> key = ServiceKey.create(Check.class, name);
        if (forwarder.isPresent()) {
            system.receptionist()
                    .tell(Receptionist.subscribe(
                            key, system.systemActorOf(follow(key, forwarder.get()), name, DefaultThreads.props())));
        }
        if (Cluster.get(system).selfMember().hasRole("replica")) {
            system.systemActorOf(
                    Behaviors.<Check>withTimers(timers -> {
                        timers.startTimerWithFixedDelay(Check.READINESS, INTERVAL);
                        return announce(key, false);
                    }),
                    name + "-" + ownPort,
                    DefaultThreads.props());
        }
    }

    private static Behavior<Check> announce(ServiceKey<Check> key, boolean isRegistered) {
        return Behaviors.receive((context, check) -> {
            boolean isReady = NodeHealth.get(context.getSystem()).whyNotReady().isEmpty();
            if (isReady == isRegistered) {
                return Behaviors.same();
            }
            ActorRef<Check> self = context.getSelf();
            context.getSystem()
                    .receptionist()
                    .tell(isReady ? Receptionist.register(key, self) : Receptionist.deregister(key, self));
            return announce(key, isReady);
        });
    }

    private static Behavior<Receptionist.Listing> follow(ServiceKey<Check> key, PortForwarder forwarder) {
        return Behaviors.receive((context, listing) -> {
            Address own = Cluster.get(context.getSystem()).selfMember().address();
            List<Integer> ports = listing.getServiceInstances(key).stream()
                    .map(ActorRef::path)
                    .filter(path -> path.address().hasLocalScope()
                            || path.address().getHost().equals(own.getHost()))
                    .map(path ->
                            Integer.valueOf(path.name().substring(path.name().lastIndexOf('-') + 1)))
                    .toList();
            forwarder.forwardTo(ports);
            return Behaviors.same();
        });
    }
}
