package io.swell.shared.measure;

import io.swell.shared.load.Part;
import io.swell.shared.measure.OpenRequests.Totals;
import io.swell.shared.measure.OpenRequests.Unseen;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out how full a node is, and how many of its requests wait. A node is as full as the fullest of its parts. So a request that
 * waits for another service fills only a thread, and one that holds no thread fills nothing. Pure; one thread only.
 */
public final class ServerGauge {

    /**
     * The parts of a node at an instant.
     *
     * @param threads of the server; requests that wait for one have not begun
     * @param pools of connections, always in the same order
     * @param executors to which requests hand tasks, with the requests that wait for a queued one
     * @param atOtherPools requests that wait for a connection of a pool whose size is unknown
     */
    public record Parts(List<PoolUse> threads, List<PoolUse> pools, List<PoolUse> executors, int atOtherPools) {}

    /**
     * The CPU during some time, in processors.
     *
     * @param offered to this node
     * @param used by the process, without the JIT compiler and other deployments
     * @param ofThreads used by the threads that run requests
     * @param waiting of those threads, how many waited for a processor
     */
    public record Cpu(double offered, double used, double ofThreads, double waiting) {}

    /** The means of about a second, as in {@code ServerUse}. */
    public record Reading(
            double utilization,
            Part fullest,
            double running,
            double queued,
            double cpu,
            double answeredPerSecond,
            double incurable,
            Part awaited,
            double onPurpose) {}

    /** The share of a part, or of a second, that counts as all of it. */
    public static final double FULL = 0.9;

    /** Sums over the samples of one pool of connections. */
    private static final class Pool {
        double fill;
        int waiting;
        int samplesWithWaiters;
        int samplesWithoutConnections;
        boolean couldNotConnect;

        /** The most connections that it has had while requests waited, since it was last without waiters. */
        int mostBusy = -1;

        boolean hasGrown;

        void add(PoolUse use, int inside) {
            // Jobs and scheduled methods use the pool too.
            fill += (double) Math.min(use.busy(), inside) / Math.max(1, use.size());
            waiting += Math.min(use.waiting(), inside);
            samplesWithWaiters += use.waiting() > 0 ? 1 : 0;
            samplesWithoutConnections += use.waiting() > 0 && use.busy() < use.size() ? 1 : 0;
            hasGrown |= use.waiting() > 0 && mostBusy >= 0 && use.busy() > mostBusy;
            mostBusy = use.waiting() > 0 ? Math.max(mostBusy, use.busy()) : -1;
        }

        /** Only a pool that cannot grow has waiters below its size throughout, and gets no further connection. */
        boolean cannotConnect(int samples) {
            return !hasGrown && samplesWithoutConnections > FULL * (couldNotConnect ? samplesWithWaiters : samples);
        }

        Pool next(int samples) {
            Pool next = new Pool();
            next.mostBusy = mostBusy;
            next.couldNotConnect = cannotConnect(samples) || (couldNotConnect && fill == 0);
            return next;
        }
    }

    private final Map<Part, Double> fill = new EnumMap<>(Part.class);

    /** Of the requests inside the application. */
    private final Map<Part, Double> waiting = new EnumMap<>(Part.class);

    private final List<Pool> pools = new ArrayList<>();
    private final ServerCpu countedCpu = new ServerCpu();
    private int samples;
    private int samplesAtOtherPools;

    /** The running requests at which a pool of unknown size was last full; 0 if none is known. */
    private double fillOtherPools;

    private double shareOnPurpose;
    private double waitingForCpu;
    private double processors = 1;

    /** For a node that has only threads and pools of a known size. */
    public Unseen sample(List<PoolUse> threads, List<PoolUse> connections, int inside, int limit) {
        return sample(new Parts(threads, connections, List.of(), 0), inside, limit);
    }

    /**
     * Takes in an instant, and returns the requests that wait then.
     *
     * @param inside requests that have had their turn
     */
    public Unseen sample(Parts parts, int inside, int limit) {
        samples++;
        samplesAtOtherPools += parts.atOtherPools() > 0 ? 1 : 0;
        for (int i = 0; i < parts.pools().size(); i++) {
            if (i == pools.size()) {
                pools.add(new Pool());
            }
            pools.get(i).add(parts.pools().get(i), inside);
        }
        int before = waitingIn(parts.threads());
        // Probes of health use threads too.
        fill.merge(Part.THREADS, inside == 0 && before == 0 ? 0 : fillOf(parts.threads()), Double::sum);
        fill.merge(Part.EXECUTOR, fillOf(parts.executors()), Double::sum);
        fill.merge(Part.LIMIT, Math.min(1, (double) inside / limit), Double::sum);

        int forConnection = Math.min(inside, waitingIn(parts.pools()) + parts.atOtherPools());
        int forExecutor = Math.min(inside - forConnection, waitingIn(parts.executors()));
        int forCpu = (int) Math.max(0, Math.min(waitingForCpu, inside - forConnection - forExecutor - processors));
        waiting.merge(Part.CONNECTIONS, (double) forConnection, Double::sum);
        waiting.merge(Part.EXECUTOR, (double) forExecutor, Double::sum);
        waiting.merge(Part.CPU, (double) forCpu, Double::sum);
        return new Unseen(before, forConnection + forExecutor + forCpu);
    }

    private static int waitingIn(List<PoolUse> uses) {
        int sum = 0;
        for (PoolUse use : uses) {
            sum += use.waiting();
        }
        return sum;
    }

    private static double fillOf(List<PoolUse> uses) {
        double most = 0;
        for (PoolUse use : uses) {
            most = Math.max(most, use.size() == 0 ? 0 : (double) use.busy() / use.size());
        }
        return most;
    }

    /** Sets the share of the open requests that are meant to wait. */
    public void setShareOnPurpose(double share) {
        shareOnPurpose = share;
    }

    /** How full the node was in the {@code seconds} since the previous reading. */
    public Reading read(Totals requests, Cpu cpu, double seconds) {
        waitingForCpu = cpu.waiting();
        processors = cpu.offered();
        double inside = requests.insideSeconds() / seconds;
        double running = requests.runningSeconds() / seconds;
        double queued = requests.queuedSeconds() / seconds;
        double used = countedCpu.read(cpu, inside + requests.streams());
        fill.replaceAll((part, sum) -> sum / samples);
        waiting.replaceAll((part, sum) -> sum / samples);
        fill.put(Part.CPU, used / (FULL * cpu.offered()));
        fill.put(Part.CONNECTIONS, readOtherPools(running, requests.ended() > requests.failed()));

        // Requests whose database is down hold threads and turns, but more nodes would not help them.
        double unconnected = readPools();
        double heldShare = unconnected == 0 ? 0 : Math.min(1, unconnected / inside);
        fill.computeIfPresent(Part.THREADS, (part, mean) -> mean * (1 - heldShare));
        fill.computeIfPresent(Part.LIMIT, (part, mean) -> mean * (1 - heldShare));
        Part fullest = largest(fill);
        double utilization = fill.getOrDefault(fullest, 0.0);
        Part limit =
                fullest == Part.THREADS || fullest == Part.LIMIT ? fullInside().orElse(fullest) : fullest;
        double outside = Math.max(0, queued - (inside - running));
        double incurable = heldShare > utilization ? queued : Math.min(queued, unconnected + heldShare * outside);

        double overloaded =
                Math.min(1, queued - incurable) * (double) requests.late() / (double) Math.max(1, requests.ended());
        waiting.values().removeIf(mean -> mean < running || mean == 0);
        Part awaited = largest(waiting);
        fill.clear();
        waiting.clear();
        samples = 0;
        samplesAtOtherPools = 0;
        return new Reading(
                Math.max(utilization, overloaded),
                overloaded > 1.5 * utilization ? Part.QUEUE : limit,
                running,
                queued,
                used,
                (requests.ended() - requests.failed()) / seconds,
                incurable,
                awaited,
                Math.min(running, shareOnPurpose * inside));
    }

    /** A full part for which requests wait while they hold a thread and a turn. More of those would only wait there too. */
    private Optional<Part> fullInside() {
        return Stream.of(Part.CONNECTIONS, Part.EXECUTOR)
                .filter(part -> fill.getOrDefault(part, 0.0) >= FULL && waiting.getOrDefault(part, 0.0) >= 1)
                .findFirst();
    }

    /** Adds the fill of the pools that work, and returns the mean number of requests that wait for the others. */
    private double readPools() {
        double unconnected = 0;
        for (Pool pool : pools) {
            if (pool.cannotConnect(samples)) {
                unconnected += (double) pool.waiting / samples;
            } else {
                fill.merge(Part.CONNECTIONS, pool.fill / Math.max(1, samples), Math::max);
            }
        }
        pools.replaceAll(pool -> pool.next(samples));
        return unconnected;
    }

    /**
     * Such a pool shows only while requests wait for it. Its size is kept until more requests run without waiting, or the node that
     * relieved it would seem needless.
     */
    private double readOtherPools(double running, boolean haveEnded) {
        double fullShare = (double) samplesAtOtherPools / Math.max(1, samples);
        if (fullShare > FULL && haveEnded) {
            fillOtherPools = Math.max(1, running);
        } else if (fullShare == 0 && FULL * running > fillOtherPools) {
            fillOtherPools = 0;
        }
        return Math.max(fullShare, fillOtherPools == 0 ? 0 : Math.min(1, running / fillOtherPools));
    }

    private static Part largest(Map<Part, Double> values) {
        return values.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Part.UNKNOWN);
    }
}
