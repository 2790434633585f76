package io.swell.shared.probes;

import akka.actor.AbstractActorWithTimers;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.ClusterHeartbeatSender.Heartbeat;
import akka.cluster.ClusterHeartbeatSender.HeartbeatRsp;
import akka.cluster.UniqueAddress;
import akka.dispatch.Dispatchers;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tells the actors of this JVM which members answer it, by probes of its own ({@link ProbeSchedule}). Akka's reachability is too slow
 * for routing, and one member's report counts for all: a broken link between two nodes would take both from every caller.
 *
 * <p>A probe is Akka's heartbeat. Every member answers it, large messages do not delay it, and the answer names the process, so a new
 * process at a dead member's address is not taken for that member.
 */
public final class NodeProbes implements Extension {

    /** A member has another state. */
    public record Changed(UniqueAddress node, NodeState state) {}

    private static final ExtensionId<NodeProbes> ID = new ExtensionId<>() {
        @Override
        public NodeProbes createExtension(ActorSystem<?> system) {
            return new NodeProbes(system);
        }
    };

    private record Subscribe(akka.actor.ActorRef subscriber) {}

    private record Used(Address node, NodeTraffic traffic) {}

    private record Refused(UniqueAddress node) {}

    private record Forget(Address node) {}

    private enum Tick {
        NOW
    }

    private final Map<Address, NodeTraffic> traffic = new ConcurrentHashMap<>();
    private final akka.actor.ActorRef actor;

    private NodeProbes(ActorSystem<?> system) {
        this.actor = ((ExtendedActorSystem) system.classicSystem())
                .systemActorOf(Props.create(Prober.class, () -> new Prober(traffic)), "swell-node-probes");
    }

    public static NodeProbes get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sends the actor each member that does not answer now, and all later changes. */
    public void subscribe(ActorRef<Changed> subscriber) {
        actor.tell(new Subscribe(Adapter.toClassic(subscriber)), akka.actor.ActorRef.noSender());
    }

    /** Where the calls at that node are counted. */
    public NodeTraffic trafficOf(Address node) {
        return trafficOf(node, traffic, actor);
    }

    private static NodeTraffic trafficOf(Address node, Map<Address, NodeTraffic> all, akka.actor.ActorRef prober) {
        Consumer<NodeTraffic> watch = used -> prober.tell(new Used(node, used), akka.actor.ActorRef.noSender());
        return all.computeIfAbsent(node, first -> new NodeTraffic(watch));
    }

    /** A classic actor, since a heartbeat is answered to its sender. */
    private static final class Prober extends AbstractActorWithTimers {

        /** A new process at a removed member's address may have replicas before this node knows of it. */
        private static final Duration KEPT_AFTER_REMOVAL = Duration.ofMinutes(1);

        private final Cluster cluster = Cluster.get(getContext().getSystem());
        private final boolean usesTcp = cluster.settings()
                .config()
                .getString("akka.remote.artery.transport")
                .endsWith("tcp");
        private final Map<Address, UniqueAddress> members = new HashMap<>();
        private final ProbeSchedule<Address> schedule = new ProbeSchedule<>(this::publish);
        private final Map<Address, NodeTraffic> traffic;

        Prober(Map<Address, NodeTraffic> traffic) {
            this.traffic = traffic;
            cluster.subscribe(
                    getSelf(), ClusterEvent.initialStateAsEvents(), MemberEvent.class, ReachabilityEvent.class);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Tick.class, tick -> onTick())
                    .match(HeartbeatRsp.class, answer -> onAnswer(answer.from()))
                    .match(Refused.class, this::onRefused)
                    .match(Used.class, this::onUsed)
                    .match(ReachabilityEvent.class, this::onReachability)
                    .match(
                            MemberRemoved.class,
                            event -> onRemoved(event.member().address()))
                    .match(
                            MemberEvent.class,
                            event -> members.put(
                                    event.member().address(), event.member().uniqueAddress()))
                    .match(Forget.class, forget -> onForget(forget.node()))
                    .match(Subscribe.class, subscribe -> onSubscribe(subscribe.subscriber()))
                    .build();
        }

        private void onTick() {
            for (Address node : schedule.tick()) {
                if (members.containsKey(node)) {
                    getContext()
                            .actorSelection(node + "/system/cluster/heartbeatReceiver")
                            .tell(new Heartbeat(cluster.selfAddress(), 0, 0), getSelf());
                    if (usesTcp && schedule.mayBeDead(node)) {
                        tryPort(members.get(node));
                    }
                } else {
                    schedule.answered(node); // its routes came before the news that it has joined
                }
            }
            if (schedule.isIdle()) {
                getTimers().cancel(Tick.NOW);
            }
        }

        private void tryPort(UniqueAddress member) {
            akka.actor.ActorRef self = getSelf();
            getContext()
                    .getSystem()
                    .dispatchers()
                    .lookup(Dispatchers.DefaultBlockingDispatcherId())
                    .execute(() -> {
                        try {
                            if (!ClusterPorts.accepts(member.address())) {
                                self.tell(new Refused(member), self);
                            }
                        } catch (IOException _) {
                            // Its machine is silent too, which proves nothing.
                        }
                    });
        }

        private void onRefused(Refused refused) {
            if (refused.node().equals(members.get(refused.node().address()))) {
                schedule.refused(refused.node().address());
            }
        }

        private void onAnswer(UniqueAddress from) {
            if (from.equals(members.get(from.address()))) {
                schedule.answered(from.address());
            }
        }

        private void onUsed(Used used) {
            schedule.watch(used.node(), used.traffic());
            keepTicking();
        }

        private void onReachability(ReachabilityEvent event) {
            Address node = event.member().address();
            schedule.reported(node, trafficOf(node, traffic, getSelf()), event instanceof UnreachableMember);
            keepTicking();
        }

        private void keepTicking() {
            if (!getTimers().isTimerActive(Tick.NOW)) {
                getTimers().startTimerWithFixedDelay(Tick.NOW, Tick.NOW, ProbeSchedule.TICK);
            }
        }

        private void onRemoved(Address node) {
            schedule.removed(node);
            members.remove(node);
            getTimers().startSingleTimer(node, new Forget(node), KEPT_AFTER_REMOVAL);
        }

        private void onForget(Address node) {
            if (!members.containsKey(node)) {
                traffic.remove(node);
            }
        }

        private void onSubscribe(akka.actor.ActorRef subscriber) {
            getContext().getSystem().getEventStream().subscribe(subscriber, Changed.class);
            schedule.forEachSilent((node, state) -> tell(node, state, change -> subscriber.tell(change, getSelf())));
        }

        private void publish(Address node, NodeState state) {
            tell(node, state, getContext().getSystem().getEventStream()::publish);
        }

        private void tell(Address node, NodeState state, Consumer<Changed> receiver) {
            UniqueAddress member = members.get(node);
            if (member != null) {
                receiver.accept(new Changed(member, state));
            }
        }
    }
}
