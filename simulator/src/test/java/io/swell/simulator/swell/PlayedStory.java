package io.swell.simulator.swell;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.slots.CallUse;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.simulator.Cores;
import io.swell.simulator.swell.Story.Code;
import io.swell.simulator.swell.Story.Incident;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Plays a {@link Story} against the controller's autoscaler, with calls that can fail. A node has four CPUs and starts in 40 s, a replica
 * starts in 2 s, and a call times out after the default of 60 s.
 */
final class PlayedStory {

    private static final int CPUS = 4;
    private static final double NODE_START = 40;
    private static final double REPLICA_START = 2;
    private static final double TIMEOUT = 60;
    private static final double SLO = 0.5;

    static final class Call {
        final double arrivedAt;
        final double cpu;
        final double wait;
        final boolean isInvalid;
        double endedAt = Double.POSITIVE_INFINITY;
        boolean isAnswered;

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
            if (waiting.isEmpty()) {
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
        int replicas;
        int calls;
        int computing;
        double cpuSeconds;
        double cpuWaitSeconds;
        double callSeconds;
        double countedAt;
        double waitingForPool;

        Node(double readyAt) {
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

        HostUse measure() {
            count(0);
            HostUse.Share share = use.add(new Cores.Use(cpuSeconds, cpuWaitSeconds, callSeconds), id, replicas, CPUS);
            cpuSeconds = 0;
            cpuWaitSeconds = 0;
            callSeconds = 0;
            int waiting = story.isPerNode()
                    ? pool.waiting.size()
                    : PlayedStory.this.replicas.stream()
                            .filter(each -> each.node == this)
                            .mapToInt(each -> each.pool.waiting.size())
                            .sum();
            waitingForPool += story.waitsUnseen() ? 0 : HostUse.READING_WEIGHT * (waiting - waitingForPool);
            double garbage = 0.03 * noise.nextDouble();
            return new HostUse(
                    CPUS,
                    share.cpu(),
                    false,
                    0,
                    0,
                    List.of(share.withWaitingForPool(waitingForPool)),
                    Math.min(1, heap() + garbage));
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
            node.replicas++;
        }
    }

    final List<Call> calls = new ArrayList<>();

    /** A line for each second. */
    final StringBuilder log = new StringBuilder();

    private final Story story;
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
    private double now;
    private long order;
    private int slots;
    private int failed;

    PlayedStory(Story story, String setting) {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(
                        """
                        swell.deployments.it.max-ongoing-requests = %s
                        swell.deployments.it.autoscaling { max-replicas = 40, slo.wait = 500ms, stop-at-bottleneck = %s }
                        """
                                .formatted(setting, story.stopsAtBottleneck()))
                .withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig config = settings.deployments().get(0);
        this.story = story;
        this.id = config.id();
        this.noise = new SplittableRandom(story.seed());
        this.pusher = new SimulatedPusher(id, meter, 1, settings.metricsPusher(), 0.3);
        this.autoscaler = new Autoscaler(settings.controller(), () -> 0);
        autoscaler.load().admit(SimulatedPusher.PROCESS, true, true);
        autoscaler.deploy(config, 0);
        nodes.add(new Node(0));
        replicas.add(new Replica(nodes.get(0), 0));
        drawCalls();
        after(0, this::control);
        after(1, this::measure);
        while (events.element().at() < Story.SECONDS + TIMEOUT) {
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
        for (double at = 1; at < Story.SECONDS; at += random.nextExponential() / story.rateAt(at)) {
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
                meter.queued(nanos());
                queue.add(calls.get(index));
                assign();
                if (!queue.isEmpty()) {
                    pusher.mustWait(id, now, running());
                }
                arrive(index + 1);
            });
        }
    }

    private void assign() {
        while (!queue.isEmpty() && now - queue.element().arrivedAt > TIMEOUT) {
            queue.remove().endedAt = now;
            meter.failedInQueue(nanos());
        }
        for (Replica free = queue.isEmpty() ? null : leastBusy();
                free != null;
                free = queue.isEmpty() ? null : leastBusy()) {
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
        meter.assigned(nanos(), now - call.arrivedAt > SLO);
        replica.calls++;
        node.count(1);
        boolean isOutOfMemory = node.heap() > 1;
        double seconds = call.cpu * Math.max(1, (double) ++node.computing / CPUS);
        after(seconds, () -> {
            node.computing--;
            node.cpuSeconds += call.cpu;
            node.cpuWaitSeconds += seconds - call.cpu;
            if (isOutOfMemory || call.isInvalid) {
                end(call, replica, false);
            } else if (List.of(Code.POOL, Code.LOCK, Code.QUOTA, Code.NESTED).contains(story.code())) {
                withConnection(replica.pool, done -> use(call, replica, done), isWell -> end(call, replica, isWell));
            } else {
                use(call, replica, isWell -> end(call, replica, isWell));
            }
        });
    }

    private void withConnection(Pool pool, Consumer<Consumer<Boolean>> work, Consumer<Boolean> then) {
        pool.take(isTaken -> {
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
        after(stalled + call.wait * (story.has(Incident.SLOWDOWN, now) ? 5 : 1), () -> {
            if (story.code() == Code.NESTED) {
                withConnection(replica.pool, done -> after(0.001, () -> done.accept(true)), then);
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
        if (isAnswered) {
            meter.completed(nanos());
        } else {
            failed++;
            meter.failed(nanos());
        }
        assign();
    }

    private void measure() {
        List<HostUse> uses = nodes.stream()
                .map(Node::measure)
                .filter(use -> use.deployments().get(0).replicas() > 0)
                .toList();
        autoscaler.observeUse(CallUse.of(uses));
        log.append((int) now + " s: " + running() + " of " + autoscaler.target(id) + " replicas, " + slots + " slots ("
                + autoscaler.of(id).slots().limit() + " "
                + autoscaler.of(id).slots().reach() + "), "
                + nodes.stream().mapToInt(node -> node.calls).sum() + " run, " + queue.size() + " queued, " + failed
                + " failed, " + nodes.size() + " nodes for "
                + autoscaler.of(id).need().replicas() + " replicas, "
                + autoscaler.explain(id, nanos() / 1_000).reason() + "\n");
        after(1, this::measure);
    }

    private void control() {
        if (pusher.dueAt() <= now) {
            pusher.push(now, autoscaler.load());
        }
        autoscaler.observeRunning(id, running());
        autoscaler.decide(nanos() / 1_000);
        slots = autoscaler.of(id).slots().present();
        while (nodes.size() * CPUS < autoscaler.of(id).need().replicas()) {
            nodes.add(new Node(now + NODE_START));
        }
        while (replicas.size() > Math.max(1, autoscaler.target(id))) {
            replicas.remove(replicas.size() - 1).node.replicas--;
        }
        for (Node node : nodes) {
            while (replicas.size() < autoscaler.target(id)
                    && node.readyAt <= now
                    && node.replicas < CPUS
                    && node.heap() < 0.8) {
                replicas.add(new Replica(node, now + REPLICA_START));
            }
        }
        assign();
        after(0.1, this::control);
    }

    private int running() {
        return (int) replicas.stream().filter(each -> each.readyAt <= now).count();
    }

    private long nanos() {
        return Math.round(now * 1e9);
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
