package io.swell.controller.cycle.cluster;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.nodes.accounting.PoolMemory;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.providers.PoolGate;
import io.swell.controller.nodes.providers.ProviderActor;
import io.swell.controller.nodes.providers.ProviderActors;
import io.swell.controller.saved.SavedTexts;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.report.NodeIsStarting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;

/** Sends the node planner's commands to hosts and providers, logs them, and saves what it has measured. */
public final class NodeOrders {

    /** A provider's answer, with the term in which the controller asked. It may have taken another since. */
    public record Answered(Term term, ProviderAnswer answer) implements ControllerCommand.Local {}

    /** A crash loses the node-seconds of at most this time. */
    private static final long SAVE_MICROS = 30_000_000;

    private static final long WARN_MICROS = 300_000_000;
    private static final long ANNOUNCE_MICROS = 1_000_000;

    private final ActorSystem<?> system;
    private final ActorRef<ControllerCommand> controller;
    private final Logger log;
    private final ControllerState state;
    private final NodeScaler scaler;
    private final SavedTexts saved;
    private final PoolGate gate;
    private final Map<String, ActorRef<ProviderActor.Command>> providers = new HashMap<>();
    private final Map<String, Long> warnedMicros = new HashMap<>();
    private long savedMicros;
    private long announceMicros = Long.MIN_VALUE;
    private boolean hasSent;

    public NodeOrders(
            ActorContext<ControllerCommand> context,
            ControllerState state,
            List<NodePoolConfig> pools,
            SavedTexts saved,
            long nowMicros) {
        this.system = context.getSystem();
        this.controller = context.getSelf();
        this.log = context.getLog();
        this.state = state;
        this.scaler = state.nodes();
        this.saved = saved;
        this.gate = PoolGate.get(system);
        this.savedMicros = nowMicros;
        pools.forEach(
                pool -> providers.put(pool.name(), ProviderActors.get(system).of(pool)));
        scaler.planner().observeJvmStart(ProviderActors.get(system).jvmStartMicros());
        saved.nodePools().map(PoolMemory::read).ifPresent(scaler.planner()::restore);
        if (!saved.verdicts().map(state.cycle().verdicts().all()::restore).orElse(true)) {
            log.warn(
                    "Cannot read the saved verdict, which is damaged or of a later version of Swell; counting begins again.");
        }
        if (!saved.cures().map(state.cycle().cures()::restore).orElse(true)) {
            log.warn(
                    "Cannot read the saved advice, which is damaged or of a later version of Swell; it returns with the next peak.");
        }
    }

    public void take(Answered answered, long nowMicros) {
        if (answered.term().equals(state.term())) {
            scaler.answered(answered.answer(), nowMicros);
        }
    }

    /** Tells the planner what the cluster permits. */
    public void beforeCycle(long nowMicros) {
        if (scaler.planner().hasPools() && isLastAndEnds()) {
            scaler.planner().clusterEnds();
        }
        PoolGate.Permit permit = gate.permit();
        scaler.planner().suspend(permit.doubt(), permit.mayGrow(), nowMicros);
    }

    public void afterCycle(long nowMicros) {
        if (hasSent) {
            hasSent = false;
            scaler.planner().troubles().forEach((pool, troubles) -> warn(pool, troubles, nowMicros));
        }
        if (nowMicros >= announceMicros && scaler.planner().hasPools()) {
            announceMicros = nowMicros + ANNOUNCE_MICROS;
            if (scaler.planner().expectsNode()) {
                system.eventStream().tell(new EventStream.Publish<>(new NodeIsStarting()));
            }
        }
        if (nowMicros - savedMicros >= SAVE_MICROS) {
            savedMicros = nowMicros;
            save();
        }
    }

    /** Its replicas are replaced now. The removal from the cluster takes seconds, and longer if other nodes are unreachable. */
    public void remove(ProcessId ended) {
        Cluster cluster = Cluster.get(system);
        for (Member member : cluster.state().getMembers()) {
            if (ClusterWatch.processOf(member.uniqueAddress()).equals(ended)) {
                log.info(
                        "Removing a node from the cluster, since its provider reports that it has ended. node={}",
                        ended.address());
                cluster.manager().tell(new Down(member.address()));
                controller.tell(new ClusterWatch.ProcessGone(ended));
            }
        }
    }

    /** Saves start times, node-seconds, verdicts and cures for the next controller. */
    public void save() {
        state.cycle().verdicts().all().takeChanged().ifPresent(saved::saveVerdicts);
        state.cycle().cures().takeChanged().ifPresent(saved::saveCures);
        if (scaler.planner().hasPools()) {
            saved.saveNodePools(PoolMemory.write(scaler.planner().memory()));
        }
    }

    /** Whether this node shuts down, and no other can take over the controller. */
    public boolean isLastAndEnds() {
        return CoordinatedShutdown.get(system).getShutdownReason().isPresent()
                && ControllerHosts.inOrder(system).stream()
                        .allMatch(member -> member.equals(Cluster.get(system).selfMember())
                                || !member.status().equals(MemberStatus.up()));
    }

    public void send(NodeCommand command) {
        hasSent = true;
        switch (command) {
            case NodeCommand.Call call -> {
                call.growTo().ifPresent(count -> log.info("Requesting nodes. pool={} size={}", call.pool(), count));
                Term term = state.term();
                Objects.requireNonNull(providers.get(call.pool()))
                        .tell(new ProviderActor.Request(
                                call,
                                state.pools().config(call.pool()),
                                answer -> controller.tell(new Answered(term, answer))));
            }
            case NodeCommand.Seal seal -> {
                ActorRef<HostCommand> host = state.hosts().host(seal.host());
                if (host != null) {
                    host.tell(new HostCommand.SealHost(state.term(), seal.staysReady(), seal.reopens()));
                }
            }
            case NodeCommand.Close close -> {
                log.info(
                        "Closed a node; it is removed once it is empty. node={} moving={}",
                        close.host().address(),
                        close.destinations().keySet());
            }
            case NodeCommand.Open open ->
                log.info(
                        "Opened a closed node again, since its capacity is needed. node={}",
                        open.host().address());
        }
    }

    private void warn(String pool, List<String> troubles, long nowMicros) {
        Long last = warnedMicros.get(pool);
        if (!troubles.isEmpty() && (last == null || nowMicros - last >= WARN_MICROS)) {
            warnedMicros.put(pool, nowMicros);
            log.warn(
                    "A node pool is in trouble; see swell explain --nodes. pool={} why={}",
                    pool,
                    String.join("; ", troubles));
        }
    }
}
