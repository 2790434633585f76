package io.swell.bench.sender;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.DrainReplica;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.ReportReceived;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.HostCommand.StopReplica;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.HostReportParts;
import io.swell.shared.protocol.hosts.UnheardChanges;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An emulated replica host. It carries out each order at once and repeats its report until the controller acknowledges
 * it. One actor that never answers stands for all replicas. On an {@link EmulatedNode}, a start takes time.
 */
final class EmulatedHost extends AbstractBehavior<HostCommand> {

    /** A new controller has started. The host sends it an inventory of its replicas. */
    enum Introduced implements HostCommand.Local {
        INSTANCE
    }

    private record Started(ReplicaId replica) implements HostCommand.Local {}

    private enum Due implements HostCommand.Local {
        SOON,
        AGAIN
    }

    private static final Map<String, Double> RESOURCES = Map.of("cpu", 250.0);

    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration REPEAT = Duration.ofSeconds(1);

    private final TimerScheduler<HostCommand> timers;
    private final ProcessId process;
    private final ActorRef<ControllerCommand> controller;
    private final ActorRef<ReplicaCommand> replica;
    private final Traffic traffic;
    private final Optional<EmulatedNode> node;
    private final Map<ReplicaId, HostedReplica> replicas = new LinkedHashMap<>();
    private final UnheardChanges unheard = new UnheardChanges();
    private Term highest = Term.NONE;
    private boolean known;
    private boolean soon;

    static Behavior<HostCommand> create(
            ProcessId process,
            ActorRef<ControllerCommand> controller,
            ActorRef<ReplicaCommand> replica,
            Traffic traffic,
            Optional<EmulatedNode> node) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new EmulatedHost(context, timers, process, controller, replica, traffic, node)));
    }

    private EmulatedHost(
            ActorContext<HostCommand> context,
            TimerScheduler<HostCommand> timers,
            ProcessId process,
            ActorRef<ControllerCommand> controller,
            ActorRef<ReplicaCommand> replica,
            Traffic traffic,
            Optional<EmulatedNode> node) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.process = process;
        this.controller = controller;
        this.replica = replica;
        this.traffic = traffic;
        reportSoon();
    }

    @Override
    public Receive<HostCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(StartReplica.class, this::onStartReplica)
                .onMessage(Started.class, started -> onStarted(started.replica()))
                .onMessage(HostCommand.SetSlots.class, this::onSetSlots)
                .onMessage(
                        DrainReplica.class, order -> changed(order.replica(), id -> moveTo(id, ReplicaPhase.DRAINED)))
                .onMessage(StopReplica.class, order -> changed(order.replica(), this::remove))
                .onMessage(ReportReceived.class, this::onReportReceived)
                .onMessage(IntroduceController.class, introduction -> tellEverything())
                .onMessage(Introduced.class, introduced -> onNewController())
                .onMessage(Due.class, due -> onDue())
                .build();
    }

    private Behavior<HostCommand> onStartReplica(StartReplica order) {
        traffic.orders.increment();
        ReplicaPhase first = node.isPresent() ? ReplicaPhase.STARTING : ReplicaPhase.RUNNING;
        node.ifPresent(it -> {
            it.setSlots(order.replica().deployment(), order.measuredSlots());
            getContext().scheduleOnce(EmulatedNode.START_TIME, getContext().getSelf(), new Started(order.replica()));
        });
        return changed(
                order.replica(),
                id -> replicas.putIfAbsent(id, hosted(id, order.spec().version(), first)));
    }

    private Behavior<HostCommand> onStarted(ReplicaId started) {
        HostedReplica held = replicas.get(started);
        return held != null && held.phase() == ReplicaPhase.STARTING
                ? changed(started, id -> moveTo(id, ReplicaPhase.RUNNING))
                : this;
    }

    private Behavior<HostCommand> onSetSlots(HostCommand.SetSlots order) {
        node.ifPresent(it -> it.setSlots(order.deployment(), order.slots()));
        return this;
    }

    private void remove(ReplicaId id) {
        moveTo(id, ReplicaPhase.DRAINED);
        replicas.remove(id);
    }

    private void moveTo(ReplicaId id, ReplicaPhase phase) {
        HostedReplica held = replicas.get(id);
        if (held != null) {
            replicas.put(id, hosted(id, held.version(), phase));
            int added = (phase == ReplicaPhase.RUNNING ? 1 : 0) - (held.phase() == ReplicaPhase.RUNNING ? 1 : 0);
            node.ifPresent(it -> it.addReplicas(id.deployment(), added));
        }
    }

    private HostedReplica hosted(ReplicaId id, String version, ReplicaPhase phase) {
        return Messages.hostedReplica(id, version, phase, "", replica, OptionalInt.empty(), 0, "");
    }

    private Behavior<HostCommand> changed(ReplicaId id, Consumer<ReplicaId> change) {
        change.accept(id);
        unheard.changed(id);
        reportSoon();
        return this;
    }

    private Behavior<HostCommand> onNewController() {
        unheard.awaitNoAnswer();
        return tellEverything();
    }

    private Behavior<HostCommand> tellEverything() {
        unheard.tellEverything();
        reportSoon();
        return this;
    }

    private Behavior<HostCommand> onReportReceived(ReportReceived receipt) {
        if (receipt.term().isBefore(highest)) {
            return this;
        }
        if (highest.isBefore(receipt.term())) {
            highest = receipt.term();
            unheard.tellEverything();
        }
        if (!known) {
            known = true;
            traffic.hostsKnown.increment();
        }
        unheard.heard(receipt.sequence());
        if (receipt.sequence() == HostReport.EVERYTHING || unheard.hasUnsent()) {
            reportSoon();
        }
        return this;
    }

    private Behavior<HostCommand> onDue() {
        soon = false;
        if (unheard.isPending()) {
            report();
        }
        return this;
    }

    private void report() {
        long base = unheard.base();
        boolean everything = base == HostReport.EVERYTHING;
        List<ReplicaId> told = everything ? List.copyOf(replicas.keySet()) : unheard.sinceBase();
        HostReport report = new HostReport(
                process,
                base,
                unheard.send(),
                0,
                1,
                node.map(EmulatedNode::resources).orElse(RESOURCES),
                false,
                told.stream().flatMap(id -> Stream.ofNullable(replicas.get(id))).toList(),
                told.stream().filter(id -> !replicas.containsKey(id)).toList(),
                getContext().getSelf(),
                node.map(EmulatedNode::toReport),
                Optional.empty(),
                List.of());
        timers.startSingleTimer(
                Due.AGAIN, REPEAT.multipliedBy(unheard.sent(report.replicas().size())));
        HostReportParts.split(report).forEach(controller::tell);
    }

    /** Sends a report after {@link #SOON}, so that many orders at once lead to one report. */
    private void reportSoon() {
        if (!soon && !unheard.awaitsAnswer()) {
            soon = true;
            getContext().scheduleOnce(SOON, getContext().getSelf(), Due.SOON);
        }
    }
}
