package io.swell.controller.nodes;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.Effects;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.load.Receipt;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.EdgeMeter;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.report.ProcessReports;
import io.swell.shared.report.QueueAlarm;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Routers with blocking actors on several nodes, message by message, under the real controller and with the real meters and reports. Time is
 * virtual, and in seconds.
 */
final class PlayedRouters implements Effects {

    static final double GOAL = 0.5;

    private static final double TIMEOUT = 30;
    private static final double TICK = 0.01;
    private static final int PROCESSORS = 4;
    private static final ProcessId SENDER = new ProcessId("sender:2551", 1);

    /** What the senders of one router have seen. A lost message has failed or timed out. */
    static final class Tally {
        int sent;
        int late;
        int lost;
        double waited;
    }

    /** A deployment, and the router before it. */
    final class Router {
        final DeploymentId id;
        final List<Actor> actors = new ArrayList<>();
        final Tally tally = new Tally();

        double rate;
        double seconds = 0.05;
        boolean computes;
        double invalidShare;
        double stalledUntil;

        /** The messages that a database works on at a time. Further ones share its time. */
        int databaseSize = Integer.MAX_VALUE;

        /** The messages that a partner accepts at a time. Further ones fail at once. */
        int partnerLimit = Integer.MAX_VALUE;

        /** For each of the next messages that hang, how long it does. */
        final Queue<Double> hangs = new ArrayDeque<>();

        /** Each message waits for an answer of this one, after its own work. */
        @Nullable
        Router callee;

        private final Queue<Message> queue = new ArrayDeque<>();
        private final LoadMeter meter = new LoadMeter(0);
        private final QueueAlarm alarm = new QueueAlarm();
        private int busy;
        private int accepted;
        private int samples;
        private double meanSeconds;
        private double meanBusy;
        private long faults;
        private long timeouts;

        private Router(DeploymentId id) {
            this.id = id;
        }

        DeploymentScaler scaler() {
            return autoscaler.of(id);
        }

        void send(int messages) {
            for (int i = 0; i < messages; i++) {
                add(new Message(this, null));
            }
        }

        private void add(Message message) {
            tally.sent++;
            meter.queued(nanos(now));
            queue.add(message);
            dispatch();
            if (!queue.isEmpty() && (meter.isPastEdge() || running() == 0)) {
                reports.noteUrgency(id, nanos(now));
            }
        }

        private int running() {
            return (int) actors.stream()
                    .filter(it -> it.phase == ReplicaPhase.RUNNING)
                    .count();
        }

        private void dispatch() {
            while (!queue.isEmpty() && queue.element().sentAt + TIMEOUT < now) {
                meter.failedInQueue(nanos(now));
                timeouts++;
                queue.remove().answer(false);
            }
            int most = scaler().outlook().mostBusyActors();
            for (int i = 0; i < actors.size() && !queue.isEmpty() && (most == 0 || busy - stuck() < most); i++) {
                Actor actor = actors.get(i);
                if (actor.phase == ReplicaPhase.RUNNING && actor.message == null) {
                    actor.begin(queue.remove());
                }
            }
            if (queue.isEmpty()) {
                alarm.reset();
            }
        }

        private long stuck() {
            return actors.stream().filter(it -> it.isSetAside).count();
        }

        private void tick() {
            for (double at = now; rate > 0 && (at += arrivals.nextExponential() / rate) < now + TICK; ) {
                at(at, () -> send(1));
            }
            meanBusy += TICK * ((double) (busy - stuck()) - meanBusy);
            actors.forEach(Actor::tick);
            dispatch();
            if (!queue.isEmpty() && running() > 0) {
                QueueAlarm.Queue waiting = new QueueAlarm.Queue(
                        running(), meter.ongoing(), nanos(meanSeconds), nanos(queue.element().sentAt));
                if (alarm.rings(waiting, nanos(GOAL), nanos(now))) {
                    reports.noteWaiting(id);
                }
            }
        }

        private HostUse.Share useOn(ProcessId node) {
            long here = actors.stream().filter(it -> it.isOn(node)).count();
            double calls = meanBusy < 0.01 ? 0 : meanBusy * (double) here / actors.size();
            double cpu = computes ? Math.min(calls, PROCESSORS) : 0;
            return new HostUse.Share(id, (int) here, cpu, false, 0, calls, computes ? calls - cpu : 0, 0)
                    .withActor(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, meanSeconds, true, 1));
        }
    }

    private final class Message {
        final Router router;
        final @Nullable Actor asker;
        final double sentAt = now;
        double beganAt = -1;

        Message(Router router, @Nullable Actor asker) {
            this.router = router;
            this.asker = asker;
        }

        void answer(boolean succeeds) {
            double waited = (beganAt < 0 ? now : beganAt) - sentAt;
            router.tally.waited += waited;
            router.tally.late += waited > GOAL ? 1 : 0;
            router.tally.lost += succeeds ? 0 : 1;
            if (asker != null) {
                edges.ended(new EdgeMeter.Edge(asker.router.id, router.id), nanos(waited), nanos(now));
                at(now, () -> asker.end(succeeds));
            }
        }
    }

    final class Actor {
        /** Whether it fails each message. */
        boolean isBroken;

        private final Router router;
        private final ReplicaOperation.Start order;
        private final double readyAt = now + startSeconds * work.nextDouble(1, 1.2);
        private ReplicaPhase phase = ReplicaPhase.STARTING;
        private ServingState state = ServingState.SERVING;
        private @Nullable Message message;

        /** Whether its message has hung, so that the router no longer counts it as load. */
        private boolean isSetAside;

        private Actor(Router router, ReplicaOperation.Start order) {
            this.router = router;
            this.order = order;
        }

        private boolean isOn(ProcessId node) {
            return order.host().equals(node);
        }

        private void begin(Message next) {
            message = next;
            next.beganAt = now;
            router.meter.assigned(nanos(now), now - next.sentAt > GOAL);
            router.busy++;
            if (router.accepted >= router.partnerLimit) {
                at(now + TICK, () -> end(false));
                return;
            }
            double size = Math.min(router.databaseSize, router.computes ? PROCESSORS * nodes.size() : router.busy);
            double seconds = router.hangs.isEmpty()
                    ? router.seconds * work.nextDouble(0.5, 1.5) * Math.max(1, router.busy / size)
                    : router.hangs.remove();
            router.accepted++;
            at(Math.max(now, router.stalledUntil) + seconds, this::call);
        }

        private void call() {
            router.accepted--;
            if (router.callee == null) {
                end(!isBroken && work.nextDouble() >= router.invalidShare);
            } else {
                edges.began(new EdgeMeter.Edge(router.id, router.callee.id), true, nanos(now));
                router.callee.add(new Message(router.callee, this));
            }
        }

        private void end(boolean succeeds) {
            Message ended = message;
            if (ended == null) {
                return;
            }
            message = null;
            router.busy--;
            if (isSetAside) {
                isSetAside = false;
                router.meter.repeated(nanos(now), 1);
                router.meter.assigned(nanos(now), false, 1);
            } else {
                router.samples = Math.min(64, router.samples + 1);
                router.meanSeconds += (now - ended.beganAt - router.meanSeconds) / router.samples;
            }
            if (succeeds) {
                router.meter.completed(nanos(now));
            } else {
                router.meter.failed(nanos(now));
                router.faults++;
            }
            ended.answer(succeeds);
            router.dispatch();
        }

        private void tick() {
            boolean hangs = message != null && (isSetAside || now - message.beganAt > 2 + 10 * router.meanSeconds);
            ServingState next = hangs ? ServingState.STUCK : isBroken ? ServingState.SUSPECT : ServingState.SERVING;
            if (hangs && !isSetAside) {
                isSetAside = true;
                router.meter.superseded(nanos(now), true, 1);
            }
            haveHostsNews |= next != state;
            state = next;
            if (phase == ReplicaPhase.STARTING ? now >= readyAt : phase == ReplicaPhase.DRAINING && message == null) {
                phase = phase == ReplicaPhase.STARTING ? ReplicaPhase.RUNNING : ReplicaPhase.DRAINED;
                haveHostsNews = true;
            }
        }

        private ObservedReplica observed() {
            boolean hasHungForLong = state == ServingState.STUCK && message != null && now - message.beganAt > 60;
            return new ObservedReplica(
                    order.replica(),
                    order.template().version(),
                    phase,
                    hasHungForLong ? "it hangs" : "",
                    null,
                    OptionalInt.empty(),
                    0,
                    "",
                    false,
                    "",
                    false,
                    true,
                    Optional.of(new Sickness(state, "it is played")).filter(any -> state.isSick()),
                    MessageFindings.NONE,
                    true,
                    traits);
        }
    }

    private record Event(double at, long number, Runnable action) {}

    final List<Router> routers = new ArrayList<>();
    final List<ProcessId> nodes = new ArrayList<>();
    final Autoscaler autoscaler;
    final StatusBoard board;
    RouteeTraits traits = RouteeTraits.PLAIN;
    double startSeconds = TICK;
    double now;

    private final SplittableRandom arrivals;
    private final SplittableRandom work;
    private final ReplicaFleet fleet;
    private final ControlCycle cycle;
    private final ProcessReports reports;
    private final EdgeMeter edges = new EdgeMeter();
    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::number));
    private boolean haveHostsNews = true;
    private long numbers;
    private long ticks;
    private int starts;

    /** @param deployments the content of {@code swell.deployments} */
    PlayedRouters(String deployments, int nodeCount, SplittableRandom random) {
        arrivals = random.split();
        work = random.split();
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell.deployment-defaults.autoscaling.slo.wait = 500ms\nswell.deployments {"
                                + deployments + "}")
                        .withFallback(ConfigFactory.defaultReference()));
        DeployedSpecs specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        autoscaler = new Autoscaler(settings.controller(), () -> 0);
        fleet = new ReplicaFleet(settings.controller(), Duration.ofSeconds(3), () -> "r" + ++starts, random.split(), 0);
        cycle = new ControlCycle(settings, specs, autoscaler, fleet, 0);
        board = new StatusBoard(
                new Term(1, 1),
                autoscaler,
                fleet,
                cycle.nodes(),
                cycle.diagnoses(),
                cycle.verdicts(),
                new AppliedPools(List.of()),
                specs,
                0);
        reports = new ProcessReports(SENDER, settings.metricsPusher(), 0);
        autoscaler.load().admit(SENDER, true, true);
        for (DeploymentConfig config : settings.deployments()) {
            Router router = new Router(config.id());
            routers.add(router);
            autoscaler.deploy(config, 0);
            fleet.deploy(router.id, template("1", config.resources(), config.gracefulShutdownTimeout()));
            reports.register(new HandleId(router.id, 1), router.meter);
        }
        for (int i = 0; i < nodeCount; i++) {
            nodes.add(new ProcessId("node-" + i + ":2551", 1));
        }
        fleet.hostsExpected(new HashSet<>(nodes));
    }

    void playSecond() {
        do {
            routers.forEach(Router::tick);
            double until = ++ticks * TICK;
            while (!events.isEmpty() && events.element().at() < until) {
                Event next = events.remove();
                now = next.at();
                next.action().run();
            }
            now = until;
            control();
        } while (ticks % 100 != 0);
    }

    /** Its actors lose their messages. */
    void loseNode() {
        ProcessId lost = nodes.remove(0);
        stop(routers.stream()
                .flatMap(router -> router.actors.stream())
                .filter(actor -> actor.isOn(lost))
                .toList());
        cycle.nodeGone(lost, micros());
    }

    private void stop(List<Actor> actors) {
        actors.forEach(actor -> actor.router.actors.remove(actor));
        actors.forEach(actor -> actor.end(false));
        haveHostsNews = true;
    }

    private void control() {
        boolean measures = ticks % 50 == 0;
        boolean hasNews = haveHostsNews || measures;
        if (hasNews) {
            haveHostsNews = false;
            nodes.forEach(node -> reportHost(node, measures));
        }
        if (reports.dueNanos() <= nanos(now)) {
            hasNews = true;
            reportLoad();
        }
        if (hasNews || cycle.dueMicros() <= micros()) {
            cycle.settle(micros(), this);
        }
    }

    private void reportHost(ProcessId node, boolean measures) {
        fleet.hostReported(
                new HostChanges(
                        node,
                        HostChanges.EVERYTHING,
                        ticks,
                        new ResourceAmounts(Map.of("cpu", (double) PROCESSORS)),
                        false,
                        routers.stream()
                                .flatMap(router -> router.actors.stream())
                                .filter(actor -> actor.isOn(node))
                                .map(Actor::observed)
                                .toList(),
                        List.of(),
                        Optional.of(new HostNode("", "", false, true, 0, "", false)),
                        Optional.empty()),
                micros());
        if (measures) {
            List<HostUse.Share> shares = routers.stream()
                    .filter(router -> router.actors.stream().anyMatch(actor -> actor.isOn(node)))
                    .map(router -> router.useOn(node))
                    .toList();
            double cpu = shares.stream().mapToDouble(HostUse.Share::cpu).sum();
            fleet.hostUsed(node, new HostUse(PROCESSORS, cpu, cpu >= PROCESSORS, 0, 0, shares));
        }
    }

    private void reportLoad() {
        for (MetricsReport part : reports.collect(nanos(now))) {
            if (autoscaler.load().record(part, micros()).receipt() instanceof Receipt.Held) {
                reports.acknowledged(Term.NONE, part.sequence(), Duration.ofMillis(1_000 - 10 * (ticks % 100)));
            }
        }
        edges.take(nanos(now)).forEach(edge -> autoscaler.chains().take(edge, micros()));
        for (Router router : routers) {
            autoscaler.observeErrors(new ErrorCounts(router.id, router.faults, router.timeouts, 0, 0), micros());
            router.faults = 0;
            router.timeouts = 0;
        }
    }

    private void at(double time, Runnable action) {
        events.add(new Event(time, numbers++, action));
    }

    long micros() {
        return Math.round(now * 1e6);
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }

    @Override
    public void node(NodeCommand command) {
        throw new AssertionError("there is no pool: " + command);
    }

    @Override
    public void replica(ReplicaOperation order) {
        haveHostsNews = true;
        for (Router router : routers) {
            List<Actor> meant = router.actors.stream()
                    .filter(it -> it.order.replica().equals(order.replica()))
                    .toList();
            if (order instanceof ReplicaOperation.Start start) {
                if (meant.isEmpty() && start.replica().deployment().equals(router.id)) {
                    router.actors.add(new Actor(router, start));
                }
            } else if (order instanceof ReplicaOperation.Drain) {
                meant.forEach(it -> it.phase = ReplicaPhase.DRAINING);
            } else {
                stop(meant);
            }
        }
    }
}
