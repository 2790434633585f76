package io.swell.controller.load.chain;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.CallUse;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.EdgeMeter;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.report.ProcessReports;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Deployments that call each other, in virtual time, with the real meters, reports and autoscaler. One JVM has the outer callers and another
 * the replicas, and they report at different times. Times are in seconds.
 */
final class PlayedChain {

    static final double GOAL = 0.5;
    private static final double TIMEOUT = 60;
    private static final double TICK = 0.1;
    private static final SwellSettings SETTINGS = SwellSettings.fromConfig(ConfigFactory.defaultReference());

    /** A deployment. Each request works, and then makes its calls in parallel. */
    final class Service {
        final DeploymentConfig config;
        final List<Callee> callees = new ArrayList<>();
        final double work;

        /** Whether a replica works on one request at a time, as an actor does in its turn. */
        boolean isSerial;

        /** Whether it keeps further requests in a stash until it has the answers to its calls. */
        boolean stashes;

        /** From the stash to the answer. */
        double meanWorkSeconds;

        /** After which a request fails, and leaves its calls behind. */
        double patience = Double.POSITIVE_INFINITY;

        double start = 10;
        double stalledUntil;
        int running;
        int mostTarget;

        private final Queue<Request> queue = new PriorityQueue<>(
                Comparator.<Request>comparingInt(it -> -it.rank()).thenComparingDouble(it -> it.arrived));
        private final Deque<Double> starting = new ArrayDeque<>();
        private final LoadMeter outer = new LoadMeter(0);
        private final LoadMeter inner = new LoadMeter(0);
        private final Queue<Request> stash = new ArrayDeque<>();
        private int open;
        private int inTurn;
        private double meanOpen;

        private Service(DeploymentConfig config, double work) {
            this.config = config;
            this.work = work;
            this.running = config.autoscaling().minReplicas();
        }

        Service calls(Service other) {
            return calls(other, at -> 1);
        }

        /** With so many calls for each request, at each time. */
        Service calls(Service other, DoubleUnaryOperator ratio) {
            callees.add(new Callee(other, ratio, true));
            return this;
        }

        /** Sends it a call for each request, and does not wait for the answer. */
        Service tells(Service other) {
            callees.add(new Callee(other, at -> 1, false));
            return this;
        }

        Service serial() {
            isSerial = true;
            return this;
        }

        DeploymentScaler scaler() {
            return autoscaler.of(config.id());
        }

        private void dispatch() {
            for (Request next = queue.peek(); next != null && (next.isOver || hasRoom(next)); next = queue.peek()) {
                queue.remove().begin();
            }
            while (!stash.isEmpty() && open - stash.size() < running) {
                stash.remove().work();
            }
        }

        private boolean hasRoom(Request next) {
            return (open < running * scaler().slots().atHosts() || next.closesCycle) && (!isSerial || inTurn < running);
        }

        private void follow(int target) {
            mostTarget = Math.max(mostTarget, target);
            while (running + starting.size() < target) {
                starting.add(now + start);
            }
            while (running + starting.size() > target) {
                running -= starting.pollLast() == null ? 1 : 0;
            }
            while (!starting.isEmpty() && starting.peek() <= now) {
                starting.remove();
                running++;
                autoscaler.observeStart(config.id(), Duration.ofMillis((long) (1e3 * start)));
            }
            if (isSerial && ticks == 1) { // actors count as quick to start until one is timed
                autoscaler.observeStart(config.id(), Duration.ofMillis((long) (1e3 * start)));
            }
            autoscaler.observeRunning(config.id(), running);
            boolean haveWindows = (isSerial || stashes) && config.measuresSlots();
            autoscaler.observeActors(config.id(), new ActorStates(haveWindows, 0, 0, false, ActorCounts.NONE));
            replicaSeconds += TICK * target;
            meanOpen += TICK / 2 * (open - meanOpen);
            dispatch();
        }

        private HostUse.Share use() {
            ActorUse actor = callees.isEmpty()
                    ? new ActorUse(ActorUse.Kind.LONG_TURNS, 1, work, config.measuresSlots(), 1)
                    : new ActorUse(ActorUse.Kind.MANY, 0, work, config.measuresSlots());
            HostUse.Share share = new HostUse.Share(
                    config.id(),
                    Math.max(1, running),
                    0,
                    false,
                    0,
                    meanOpen < 0.01 ? 0 : meanOpen,
                    0,
                    scaler().slots().present());
            if (stashes) {
                return share.withActor(
                        new ActorUse(ActorUse.Kind.INNER_QUEUE, 1, Math.max(work, meanWorkSeconds), true, 1));
            }
            return isSerial ? share.withActor(actor) : share;
        }
    }

    private record Callee(Service service, DoubleUnaryOperator ratio, boolean isAwaited) {}

    private final class Request {
        final Service service;
        final @Nullable Request parent;
        final boolean isAwaited;
        final boolean closesCycle;
        final double arrived = now;
        final double deadline;
        final LoadMeter meter;
        final SplittableRandom chance;
        double queued = -1;
        double nestedWait;
        double workBegan;
        int openCalls;
        boolean hasFailed;
        boolean isOver;

        Request(Service service, @Nullable Request parent, boolean isAwaited) {
            this.service = service;
            this.parent = parent;
            this.isAwaited = isAwaited;
            this.closesCycle = parent != null && parent.passes(service);
            this.deadline = parent == null ? now + TIMEOUT : parent.deadline;
            this.meter = parent == null ? service.outer : service.inner;
            this.chance = (parent == null ? random : parent.chance).split();
        }

        boolean passes(Service other) {
            return service == other || (parent != null && parent.passes(other));
        }

        int rank() {
            return closesCycle ? 2 : parent == null ? 0 : 1;
        }

        void send() {
            meter.queued(nanos());
            if (parent != null) {
                edges.began(edgeFrom(parent), true, nanos());
            }
            service.queue.add(this);
            service.dispatch();
            if (queued < 0) {
                at(Math.max(now, deadline), this::expire);
            }
        }

        EdgeMeter.Edge edgeFrom(Request caller) {
            return new EdgeMeter.Edge(caller.service.config.id(), service.config.id());
        }

        void expire() {
            if (queued < 0) {
                queued = now - arrived;
                hasFailed = true;
                meter.failedInQueue(nanos());
                answer();
            }
        }

        void begin() {
            if (!isOver) {
                queued = now - arrived;
                meter.assigned(nanos(), queued > GOAL);
                service.open++;
                if (service.stashes) {
                    service.stash.add(this);
                } else {
                    work();
                }
            }
        }

        void work() {
            service.inTurn++;
            workBegan = now;
            at(Math.max(now, service.stalledUntil) + service.work * chance.nextDouble(0.5, 1.5), this::call);
        }

        void giveUp() {
            if (!isOver) {
                hasFailed = true;
                end();
            }
        }

        void call() {
            service.inTurn--;
            for (Callee callee : closesCycle ? List.<Callee>of() : service.callees) {
                for (double left = callee.ratio().applyAsDouble(now); left > chance.nextDouble(); left--) {
                    openCalls += callee.isAwaited() ? 1 : 0;
                    new Request(callee.service(), this, callee.isAwaited()).send();
                }
            }
            if (openCalls == 0) {
                end();
            } else if (Double.isFinite(service.patience)) {
                at(now + service.patience, this::giveUp);
            }
            service.dispatch();
        }

        void end() {
            if (reportsEdges && queued <= GOAL && queued + nestedWait > GOAL) {
                meter.late(nanos());
            }
            if (hasFailed) {
                meter.failed(nanos());
            } else {
                meter.completed(nanos());
            }
            service.meanWorkSeconds += (now - workBegan - service.meanWorkSeconds) / 16;
            service.open--;
            answer();
            service.dispatch();
        }

        void answer() {
            isOver = true;
            double waited = queued + nestedWait;
            if (parent == null) {
                inTime += hasFailed || waited > GOAL ? 0 : 1;
                latestWait = waited;
                lastLateArrival = waited > 1 ? Math.max(lastLateArrival, arrived) : lastLateArrival;
                return;
            }
            edges.ended(edgeFrom(parent), (long) (1e9 * waited), nanos());
            if (isAwaited && !parent.isOver) {
                parent.nestedWait = Math.max(parent.nestedWait, waited);
                parent.hasFailed |= hasFailed;
                if (--parent.openCalls == 0) {
                    parent.end();
                }
            }
        }
    }

    private record Event(double at, long number, Runnable action) {}

    final List<Service> services = new ArrayList<>();
    Autoscaler autoscaler = new Autoscaler(SETTINGS.controller(), () -> 0);
    double now;
    double replicaSeconds;
    double latestWait;
    double lastLateArrival;

    private final boolean reportsEdges;
    private final SplittableRandom random;
    private final Queue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::number));
    private final EdgeMeter edges = new EdgeMeter();
    private final List<ProcessId> jvms = List.of(new ProcessId("callers:1", 1), new ProcessId("replicas:1", 1));
    private final List<ProcessReports> reports = jvms.stream()
            .map(jvm -> new ProcessReports(jvm, SETTINGS.metricsPusher(), 0))
            .toList();
    private final Map<DeploymentId, byte[]> saved = new HashMap<>();
    private Term term = new Term(1, 1);
    private boolean hasController = true;
    private long numbers;
    private long ticks;
    private long requests;
    private long inTime;

    PlayedChain(long seed, boolean reportsEdges) {
        this.random = new SplittableRandom(seed);
        this.reportsEdges = reportsEdges;
        jvms.forEach(jvm -> autoscaler.load().admit(jvm, true, true));
    }

    /** With the README's settings and 40 replicas at most, unless these say otherwise. */
    Service add(String name, double work, String settings) {
        String json = ConfigFactory.parseString(
                        "max-ongoing-requests = auto, autoscaling { max-replicas = 40, slo.wait = 500ms }\n" + settings)
                .root()
                .render(ConfigRenderOptions.concise());
        Service service = new Service(DeploymentText.read(new DeploymentId(name), json), work);
        services.add(service);
        autoscaler.deploy(service.config, micros());
        reports.get(0).register(new HandleId(service.config.id(), 1), service.outer);
        reports.get(1).register(new HandleId(service.config.id(), 2), service.inner);
        return service;
    }

    void at(double time, Runnable action) {
        events.add(new Event(time, numbers++, action));
    }

    void call(Service first) {
        requests++;
        new Request(first, null, true).send();
    }

    /** Random arrivals. */
    PlayedChain play(Service first, double rate, double seconds) {
        for (long end = ticks + Math.round(seconds / TICK); ticks < end; ) {
            double until = ++ticks * TICK;
            for (double at = now; (at += random.nextExponential() / rate) < until; ) {
                at(at, () -> call(first));
            }
            while (!events.isEmpty() && events.peek().at() < until) {
                Event next = events.remove();
                now = next.at();
                next.action().run();
            }
            now = until;
            if (hasController) {
                control();
            }
            services.forEach(service -> service.follow(service.scaler().target()));
        }
        return this;
    }

    private void control() {
        if (ticks % 10 == 1) {
            push(reports.get(0));
        } else if (ticks % 10 == 4) {
            push(reports.get(1));
            edges.take(nanos()).stream()
                    .filter(any -> reportsEdges)
                    .forEach(edge -> autoscaler.chains().take(edge, micros()));
            autoscaler.observeUse(CallUse.of(List.of(new HostUse(
                    8, 0, false, 0, 0, services.stream().map(Service::use).toList()))));
        } else if (autoscaler.dueMicros() > micros()) {
            return;
        }
        autoscaler.decide(micros());
        autoscaler.takePolicyStates(micros()).forEach(state -> saved.put(state.deployment(), state.bytes()));
    }

    private void push(ProcessReports jvm) {
        for (MetricsReport part : jvm.collect(nanos())) {
            if (autoscaler.load().record(part, micros()).receipt() instanceof Receipt.Held) {
                jvm.acknowledged(term, part.sequence(), Duration.ofSeconds(1));
            } else {
                jvm.snapshotNeeded(term, part.sequence(), Duration.ofSeconds(1));
            }
        }
    }

    /** The next controller begins after 10 s, with the targets and what the policies have saved. */
    void failOver() {
        hasController = false;
        at(now + 10, () -> {
            Autoscaler next = new Autoscaler(SETTINGS.controller(), () -> 0);
            jvms.forEach(jvm -> next.load().admit(jvm, true, false));
            for (Service service : services) {
                DeploymentId id = service.config.id();
                next.deploy(service.config, micros());
                next.adopt(id, autoscaler.target(id));
                next.observeRunning(id, service.running);
                next.of(id).restore(saved.getOrDefault(id, new byte[0]), micros());
            }
            edges.take(nanos());
            term = new Term(term.number() + 1, 1);
            autoscaler = next;
            hasController = true;
        });
    }

    /** By the callers' clock: the share that has failed, has waited beyond the goal along its chain, or is still open. */
    double lateShare() {
        return 1 - (double) inTime / (double) requests;
    }

    long micros() {
        return nanos() / 1_000;
    }

    private long nanos() {
        return Math.round(now * 1e9);
    }
}
