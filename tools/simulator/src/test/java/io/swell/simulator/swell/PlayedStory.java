package io.swell.simulator.swell;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.load.slots.CallUse;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.measure.PoolUse;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Conditions;
import io.swell.simulator.Cores;
import io.swell.simulator.swell.Story.Code;
import io.swell.simulator.swell.Story.Incident;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays a {@link Story} against the controller's autoscaler, with calls that can fail. A node has four CPUs and starts in 40 s, a replica
 * starts in 2 s, and a call times out after the default of 60 s. A server is behind a balancer that takes turns; its nodes serve
 * from their start until they have had no replica for a minute.
 */
final class PlayedStory {

    private static final int CPUS = 4;
    private static final double NODE_START = 40;
    private static final double REPLICA_START = 2;
    private static final double TIMEOUT = 60;
    private static final double SLO = 0.5;
    private static final double KEEP_EMPTY = 60;
    private static final boolean IS_LOGGED = System.getProperty("transcript") != null;

    static final class Call {
        final double arrivedAt;
        final double cpu;
        final double wait;
        final boolean isInvalid;
        double endedAt = Double.POSITIVE_INFINITY;
        boolean isAnswered;
        int number;

        /** What Swell can see of its waits. */
        double waited;

        Call(double arrivedAt, double cpu, double wait, boolean isInvalid) {
            this.arrivedAt = arrivedAt;
            this.cpu = cpu;
            this.wait = wait;
            this.isInvalid = isInvalid;
        }

        boolean hasFailed() {
            return !isAnswered || endedAt - arrivedAt > TIMEOUT;
        }

        boolean isLate() {
            return endedAt - arrivedAt - cpu - wait > SLO;
        }
    }

    private record Event(double at, long order, Runnable action) {}

    private final class Pool {
        final ArrayDeque<Consumer<Boolean>> waiting = new ArrayDeque<>();
        int free = story.size();

        void take(Consumer<Boolean> then) {
            if (free > 0) {
                free--;
                then.accept(true);
            } else if (story.code() == Code.QUOTA) {
                after(0.02, () -> then.accept(false));
            } else {
                waiting.add(then);
                after(story.patienceSeconds(), () -> {
                    if (waiting.remove(then)) {
                        then.accept(false);
                    }
                });
            }
        }

        void giveBack() {
            if (story.has(Incident.LEAK, now)) {
                after(story.incidentEnd() - now + 1e-3, this::giveBack);
            } else if (waiting.isEmpty()) {
                free++;
            } else {
                waiting.remove().accept(true);
            }
        }
    }

    private final class Node {
        final Pool pool = new Pool();
        final SmoothedUse use = new SmoothedUse();
        final double readyAt;

        /** Of a server. */
        final ArrayDeque<Call> waitingForThread = new ArrayDeque<>();

        @Nullable
        PlayedServer server;

        double neededAt;
        boolean isSealed;
        int replicas;
        int calls;
        int computing;
        double cpuSeconds;
        double cpuWaitSeconds;
        double callSeconds;
        double countedAt;
        double waitingForPool;

        Node(double readyAt) {
            this.neededAt = readyAt;
            this.readyAt = readyAt;
        }

        void count(int more) {
            callSeconds += calls * (now - countedAt);
            countedAt = now;
            calls += more;
        }

        double heap() {
            return story.residentHeap(now) + calls * story.heapPerCall();
        }

        void serve() {
            PlayedServer counted = requireNonNull(server);
            while (!waitingForThread.isEmpty()
                    && (calls < Conditions.POD_THREADS || now - waitingForThread.element().arrivedAt > TIMEOUT)) {
                Call call = waitingForThread.remove();
                counted.begin(call.number, clock());
                if (calls < Conditions.POD_THREADS) {
                    compute(call, new Replica(this, 0));
                } else {
                    call.endedAt = now;
                    counted.end(call.number, TIMEOUT, true, clock());
                }
            }
        }

        void sample() {
            requireNonNull(server)
                    .sample(
                            new PoolUse(Conditions.POD_THREADS, calls, waitingForThread.size()),
                            story.code() == Code.POOL
                                    ? List.of(new PoolUse(story.size(), story.size() - pool.free, pool.waiting.size()))
                                    : List.of(),
                            clock());
        }

        ServerUse report() {
            return requireNonNull(server).report(takeUse(), CPUS, replicas > 0);
        }

        Cores.Use takeUse() {
            count(0);
            Cores.Use taken = new Cores.Use(
                    story.isServer() ? Math.min(CPUS, cpuSeconds) : cpuSeconds, cpuWaitSeconds, callSeconds);
            cpuSeconds -= taken.cpu();
            cpuWaitSeconds = 0;
            callSeconds = 0;
            return taken;
        }

        HostUse measure() {
            HostUse.Share share = use.add(takeUse(), id, replicas, CPUS);
            int waiting = story.isPerNode()
                    ? pool.waiting.size()
                    : PlayedStory.this.replicas.stream()
                            .filter(each -> each.node == this)
                            .mapToInt(each -> each.pool.waiting.size())
                            .sum();
            waitingForPool += story.waitsUnseen() ? 0 : HostUse.READING_WEIGHT * (waiting - waitingForPool);
            double garbage = 0.03 * noise.nextDouble();
            return new HostUse(CPUS, share.cpu(), false, 0, 0, List.of(share.withWaitingForPool(waitingForPool)))
                    .withCollectedHeap(Math.min(1, heap() + garbage));
        }
    }

    private final class Replica {
        final Node node;
        final Pool pool;
        final double readyAt;
        int calls;

        Replica(Node node, double readyAt) {
            this.node = node;
            this.pool = story.isPerNode() ? node.pool : new Pool();
            this.readyAt = readyAt;
        }
    }

    final List<Call> calls = new ArrayList<>();

    /** A line for each second, if a transcript is written. */
    final StringBuilder log = new StringBuilder();

    private final Story story;
    private final DeploymentConfig config;
    private final DeploymentId id;
    private final Autoscaler autoscaler;
    private final LoadMeter meter = new LoadMeter(0);
    private final SimulatedPusher pusher;
    private final SplittableRandom noise;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingDouble(Event::at).thenComparingLong(Event::order));
    private final ArrayDeque<Call> queue = new ArrayDeque<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Replica> replicas = new ArrayList<>();
    private final CalmDay day = new CalmDay();

    /** The nodes that the autoscaler has asked for, by the second. */
    private final List<Integer> wanted = new ArrayList<>(List.of(1));

    private final int replicasPerNode;
    private double now;
    private double skipped;
    private int turn;
    private long order;
    private int slots;
    private int failed;

    PlayedStory(Story story, String setting) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.deployments.it { server = %s, max-ongoing-requests = %s }
                        swell.deployments.it.autoscaling { max-replicas = 40, slo.wait = 500ms, stop-at-bottleneck = %s }
                        """.formatted(story.isServer(), setting, story.stopsAtBottleneck()))
                        .withFallback(ConfigFactory.defaultReference()));
        this.config = settings.deployments().get(0);
        this.story = story;
        this.replicasPerNode = story.isServer() ? 1 : CPUS;
        this.id = config.id();
        this.noise = new SplittableRandom(story.seed());
        this.pusher = new SimulatedPusher(id, meter, 1, settings.metricsPusher(), 0.3);
        this.autoscaler = new Autoscaler(settings.controller(), () -> 0);
        autoscaler.load().admit(SimulatedPusher.PROCESS, true, true);
        autoscaler.deploy(config, 0);
        autoscaler.observeStart(id, Duration.ofSeconds(story.isServer() ? 0 : (long) REPLICA_START));
        nodes.add(new Node(0));
        place(nodes.get(0), 0);
        drawCalls();
        after(0, this::control);
        after(1, this::measure);
        while (events.element().at() < story.seconds() + TIMEOUT) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
    }

    private void after(double seconds, Runnable action) {
        events.add(new Event(now + seconds, order++, action));
    }

    private void drawCalls() {
        SplittableRandom random = new SplittableRandom(story.seed());
        for (double at = 1; at < story.seconds(); at += random.nextExponential() / story.rateAt(at)) {
            double size = 0.5 + 0.5 * random.nextExponential();
            calls.add(new Call(
                    at,
                    story.cpuSeconds() * size,
                    story.waitSeconds() * size,
                    random.nextDouble() < story.errorShare()));
            for (int quick = 0; story.code() == Code.MIXED && at % 60 > 50 && quick < 5; quick++) {
                calls.add(new Call(at, 0.0002, 0.001, false));
            }
        }
        arrive(0);
    }

    private void arrive(int index) {
        if (index < calls.size()) {
            after(Math.max(0, calls.get(index).arrivedAt - now), () -> {
                if (story.isServer()) {
                    balance(index);
                } else {
                    meter.queued(nanos());
                    queue.add(calls.get(index));
                    assign();
                    if (!queue.isEmpty()) {
                        pusher.mustWait(id, clock(), running());
                    }
                }
                arrive(index + 1);
            });
        }
    }

    private void balance(int index) {
        Node node;
        do {
            node = nodes.get(turn++ % nodes.size());
        } while (node.server == null || node.isSealed);
        calls.get(index).number = index;
        node.waitingForThread.add(calls.get(index));
        node.serve();
    }

    private void assign() {
        while (!queue.isEmpty() && now - queue.element().arrivedAt > TIMEOUT) {
            queue.remove().endedAt = now;
            meter.failedInQueue(nanos());
        }
        for (Replica free = queue.isEmpty() ? null : leastBusy();
                free != null;
                free = queue.isEmpty() ? null : leastBusy()) {
            meter.assigned(nanos(), now - queue.element().arrivedAt > SLO);
            compute(queue.remove(), free);
        }
    }

    private @Nullable Replica leastBusy() {
        Replica best = null;
        for (Replica each : replicas) {
            if (each.readyAt <= now && each.calls < (best == null ? slots : best.calls)) {
                best = each;
            }
        }
        return best;
    }

    private void compute(Call call, Replica replica) {
        Node node = replica.node;
        call.waited = now - call.arrivedAt;
        replica.calls++;
        node.count(1);
        boolean isOutOfMemory = node.heap() > 1;
        double seconds = call.cpu * Math.max(1, (double) ++node.computing / CPUS);
        after(seconds, () -> {
            node.computing--;
            node.cpuSeconds += call.cpu;
            node.cpuWaitSeconds += seconds - call.cpu;
            waited(call, seconds - call.cpu);
            if (isOutOfMemory || call.isInvalid) {
                end(call, replica, false);
            } else if (List.of(Code.POOL, Code.LOCK, Code.QUOTA, Code.NESTED).contains(story.code())) {
                withConnection(
                        call, replica.pool, done -> use(call, replica, done), isWell -> end(call, replica, isWell));
            } else {
                use(call, replica, isWell -> end(call, replica, isWell));
            }
        });
    }

    private void waited(Call call, double seconds) {
        if (!story.isServer() && call.waited <= SLO && call.waited + seconds > SLO) {
            meter.late(nanos());
        }
        call.waited += seconds;
    }

    private void withConnection(Call call, Pool pool, Consumer<Consumer<Boolean>> work, Consumer<Boolean> then) {
        double askedAt = now;
        pool.take(isTaken -> {
            waited(call, story.waitsUnseen() ? 0 : now - askedAt);
            if (isTaken) {
                work.accept(isWell -> {
                    pool.giveBack();
                    then.accept(isWell);
                });
            } else {
                then.accept(false);
            }
        });
    }

    private void use(Call call, Replica replica, Consumer<Boolean> then) {
        if (story.has(Incident.OUTAGE, now)) {
            after(0.005, () -> then.accept(false));
            return;
        }
        double stalled = story.has(Incident.STALL, now) ? story.incidentEnd() - now : 0;
        after(stalled + call.wait * (story.has(Incident.SLOWDOWN, now) ? Story.SLOWER : 1), () -> {
            if (story.code() == Code.NESTED) {
                withConnection(call, replica.pool, done -> after(0.001, () -> done.accept(true)), then);
            } else {
                then.accept(true);
            }
        });
    }

    private void end(Call call, Replica replica, boolean isAnswered) {
        call.endedAt = now;
        call.isAnswered = isAnswered;
        replica.calls--;
        replica.node.count(-1);
        failed += isAnswered ? 0 : 1;
        if (replica.node.server != null) {
            replica.node.server.end(call.number, call.waited, !isAnswered, clock());
            replica.node.serve();
        } else if (isAnswered) {
            meter.completed(nanos());
        } else {

            meter.failed(nanos());
        }
        assign();
    }

    private void measure() {
        Map<DeploymentId, CallUse> use = CallUse.of(nodes.stream()
                .filter(node -> !story.isServer())
                .map(Node::measure)
                .filter(host -> host.deployments().get(0).replicas() > 0)
                .toList());
        autoscaler.observeUse(use);
        autoscaler.of(id).observeNodeStart(NODE_START, replicas.size() < autoscaler.target(id));
        List<ServerUse> reports = servers().map(Node::report).toList();
        reports.forEach(report -> autoscaler.observeServer(report, nanos() / 1_000));
        wanted.add(wantedNodes());
        if (story.age() == Story.Age.DAY && now <= Story.DAY_AT) {
            day.record(
                    Stream.concat(Stream.of(meter), servers().map(node -> requireNonNull(node.server).meter))
                            .toList(),
                    use,
                    reports,
                    nanos());
            if (now == Story.DAY_AT) {
                day.play(autoscaler, id, pusher, now);
                skipped = CalmDay.SECONDS;
                servers().forEach(Node::sample);
                servers().forEach(Node::report); // that of the whole day is dropped
            }
        }
        if (IS_LOGGED) {
            log.append(
                    (int) now + " s: " + running() + " of " + autoscaler.target(id) + " replicas, " + slots + " slots ("
                            + autoscaler.of(id).slots().limit() + " "
                            + autoscaler.of(id).slots().reach() + "), "
                            + nodes.stream().mapToInt(node -> node.calls).sum() + " run, "
                            + (queue.size()
                                    + servers()
                                            .mapToInt(node -> node.waitingForThread.size())
                                            .sum()) + " queued, " + failed
                            + " failed, " + openNodes() + " nodes for "
                            + autoscaler.of(id).need().replicas() + " replicas, "
                            + autoscaler.explain(id, nanos() / 1_000).reason() + "\n");
        }
        after(1, this::measure);
    }

    /** A sealed node reports until it has ended. */
    private Stream<Node> servers() {
        return nodes.stream()
                .filter(node -> node.server != null && (node.calls > 0 || now - node.neededAt < 2 * KEEP_EMPTY));
    }

    private int wantedNodes() {
        return (autoscaler.of(id).need().replicas() + replicasPerNode - 1) / replicasPerNode;
    }

    private long openNodes() {
        return story.isServer() ? nodes.stream().filter(node -> !node.isSealed).count() : nodes.size();
    }

    private void runServers() {
        for (Node node : nodes) {
            if (node.server == null && node.readyAt <= now) {
                node.server = new PlayedServer(config, nodes.indexOf(node), pusher, clock() - 0.1);
            }
            node.neededAt = node.replicas > 0 ? now : node.neededAt;
            node.isSealed |= now - node.neededAt > KEEP_EMPTY;
        }
        servers().forEach(node -> {
            node.serve();
            node.sample();
        });
    }

    private void place(Node node, double readyAt) {
        replicas.add(new Replica(node, readyAt));
        node.replicas++;
    }

    private void control() {
        if (story.isServer()) {
            runServers();
        }
        if (pusher.dueAt() <= clock()) {
            pusher.push(clock(), autoscaler.load());
        }
        autoscaler.observeRunning(id, running());
        autoscaler.decide(nanos() / 1_000);
        slots = autoscaler.of(id).slots().present();
        while (openNodes() < wantedNodes()) {
            nodes.add(new Node(now + NODE_START));
        }
        while (replicas.size() > Math.max(1, autoscaler.target(id))) {
            replicas.remove(replicas.size() - 1).node.replicas--;
        }
        for (Node node : nodes) {
            while (replicas.size() < autoscaler.target(id)
                    && node.readyAt <= now
                    && !node.isSealed
                    && node.replicas < replicasPerNode
                    && node.heap() < 0.8) {
                place(node, now + (story.isServer() ? 0 : REPLICA_START));
            }
        }
        assign();
        after(0.1, this::control);
    }

    private int running() {
        return (int) replicas.stream().filter(each -> each.readyAt <= now).count();
    }

    /** The autoscaler's time, in seconds. */
    private double clock() {
        return now + skipped;
    }

    private long nanos() {
        return SimulatedPusher.nanos(clock());
    }

    /** The most nodes that the autoscaler has asked for between two times. */
    int mostNodes(double from, double to) {
        return Collections.max(wanted.subList((int) from, (int) to + 1));
    }

    /** Of the calls that arrived from then on. */
    double failedShare(double from) {
        return share(from, Call::hasFailed);
    }

    double lateShare(double from) {
        return share(from, Call::isLate);
    }

    private double share(double from, Predicate<Call> is) {
        return calls.stream()
                .filter(call -> call.arrivedAt >= from)
                .mapToInt(call -> is.test(call) ? 1 : 0)
                .average()
                .orElseThrow();
    }
}
