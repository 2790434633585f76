package io.swell.replica.gate;

import io.swell.replica.gate.KeptHeap.Room;
import io.swell.shared.protocol.hosts.GateState;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Says whether one more request of a deployment may begin on this node. A begun {@link GatedJob} cannot move, while a refused request waits at its
 * router or handle, where any node can take it. The deployment's replicas share the gate, and it always lets one job run beside those that hang.
 *
 * <pre>
 * cores  Long jobs get a core each, or as many share one as the controller says. A young job counts as long until it is seen
 *        to wait or ends, unless its {@link JobKind} is known to be quick.
 * heap   What the jobs are expected to hold must fit into the {@link HeapRoom}. While that is not known, a pool has its {@link FirstJobs}.
 *        An actor's first job of a kind also needs room for the {@link KeptHeap}.
 * </pre>
 *
 * Threads are sampled when a request arrives or waits. Thread-safe. Times are in nanoseconds.
 */
public final class JobGate {

    /** What the gates of one node share. */
    public static final class Node {

        private final NodeProbe probe;
        private final boolean mayLimit;

        /** What the jobs of all deployments are expected to hold. */
        private final AtomicLong heldBytes = new AtomicLong();

        /** What the actors of all deployments are expected to keep, and the most that they may. */
        private final AtomicLong keptBytes = new AtomicLong();

        private volatile long mostKeptBytes = Long.MAX_VALUE;

        /** @param mayLimit false to measure only */
        public Node(NodeProbe probe, boolean mayLimit) {
            this.probe = probe;
            this.mayLimit = mayLimit;
        }

        /** Sets the heap that the first jobs of all actors may keep together. */
        public void setMostKept(long bytes) {
            mostKeptBytes = bytes;
        }
    }

    /** A replica that has refused a request, which has been waiting since then. */
    private record Waiter(
            Runnable wake, JobKind kind, @Nullable GatedActor actor, long sinceNanos) {}

    /** A job is no endless loop before it has used this CPU time, however short {@code longest-job} is. */
    private static final Duration LEAST_ENDLESS = Duration.ofMinutes(1);

    /** Jobs of an unknown kind that begin on each core before any has shown what it needs, if no other core is to be had. */
    private static final int FIRST_PER_CORE = 4;

    /** Each job that is seen to wait lets so many more begin, as in TCP's slow start. */
    private static final int FOR_EACH_WAITING = 3;

    /** With less of a core left, a further long job would mostly share one. */
    private static final double LEAST_FREE_CORE = 0.25;

    /** Between two looks, and more for each job, so that looks take about 1 % of a core at most. */
    private static final long LOOK_NANOS = 2_000_000;

    private static final long LOOK_NANOS_PER_JOB = 200_000;

    /** Between the looks while replicas wait: for young jobs to show their kind, or else for a change. */
    private static final long SOON_NANOS = 10_000_000;

    private static final long LATER_NANOS = 100_000_000;

    /** A job that has found no thread for so long waits behind something else. */
    private static final long THREADLESS_NANOS = 5_000_000_000L;

    /** A request gives way to one that has waited longer by this time. That one may have no other replica, for the order of its messages. */
    private static final long OVERTAKING_NANOS = 1_000_000_000;

    /** Handles repeat a refused request within {@code refusal-backoff-max}. */
    private static final long HOLDS_BACK_NANOS = 1_500_000_000;

    /** Callers choose the names of kinds. */
    private static final int MOST_KINDS = 256;

    /** A smaller share of the heap is not told to the other gates. */
    private static final double NOTABLE_HEAP = 0.01;

    /** Room for more jobs than this is not reported. */
    private static final int VERY_MANY = 1_000;

    private final Node node;
    private final NodeProbe probe;
    private final HeapRoom heap;
    private final KeptHeap kept;
    private final Map<String, JobKind> kinds = new HashMap<>();
    private final Set<GatedJob> jobs = new LinkedHashSet<>();
    private final Map<Runnable, Waiter> waiters = new LinkedHashMap<>();
    private long endlessNanos = LEAST_ENDLESS.toNanos();
    private JobKind latestKind = new JobKind();
    /** Of the {@link #jobs}. */
    private int hanging;

    private int jobsPerCore;
    private long heldBytes;
    private long toldBytes;
    private long toldKeptBytes;
    private long lookedNanos;
    private boolean isLookPlanned;
    private boolean isMemoryDeclared;
    private int heapLimit;
    private long heapLimitNanos;

    public JobGate(Node node) {
        this.node = node;
        this.probe = node.probe;
        this.heap = new HeapRoom(probe.maxHeapBytes());
        this.kept = new KeptHeap(probe.maxHeapBytes());
        this.lookedNanos = probe.nanoTime();
    }

    /** Sets how many long jobs may share a core; 0 for any number. */
    public synchronized void setJobsPerCore(int most) {
        jobsPerCore = most;
        wake(2, probe.nanoTime());
    }

    /** The program has said what each actor needs, and placement obeys that. So the {@link KeptHeap} holds none back. */
    public synchronized void setMemoryDeclared(boolean is) {
        isMemoryDeclared = is;
    }

    public synchronized void setLongestJob(Duration longest) {
        endlessNanos = Math.max(LEAST_ENDLESS.toNanos(), longest.toNanos());
    }

    /**
     * Begins a job, or returns null and runs {@code wake} once there may be room.
     *
     * @param kindName its method, or the class of its message
     * @param follows whether it will wait behind another job for the same thread, as in an actor's mailbox
     * @param actor null unless the replica is an actor
     * @param wake stands for the replica; it runs under the gate's lock
     */
    public synchronized @Nullable GatedJob tryBegin(
            String kindName,
            boolean follows,
            @Nullable GatedActor actor,
            long waitedNanos,
            Runnable wake,
            long nowNanos) {
        JobKind kind = kindOf(kindName);
        lookIfDue(nowNanos);
        long sinceNanos = nowNanos - waitedNanos;
        if (!waiters.isEmpty()) {
            waiters.remove(wake);
        }
        Room room = roomFor(actor, kind, wake);
        if (actor != null && room == Room.NONE) {
            kept.refuse(actor, kind);
            return null;
        }
        if (room == Room.NOT_YET || !hasRoom(kind, follows, nowNanos) || givesWay(sinceNanos, nowNanos)) {
            waiters.put(wake, new Waiter(wake, kind, actor, sinceNanos));
            planLook(SOON_NANOS);
            return null;
        }
        GatedJob job = begin(kindName, follows, actor, nowNanos);
        if (actor != null && actor.pool != null) {
            actor.pool.add(job, wake);
        }
        wake(2, nowNanos);
        return job;
    }

    /** Begins a job that must not wait, even without room. */
    public synchronized GatedJob begin(String kindName, boolean follows, @Nullable GatedActor actor, long nowNanos) {
        latestKind = kindOf(kindName);
        GatedJob job = new GatedJob(this, latestKind, nowNanos);
        if (!follows) {
            count(job);
        }
        if (actor != null) {
            kept.begins(actor, job);
            tellKept();
        }
        return job;
    }

    /** Whether the replica has yet to be woken. */
    public synchronized boolean holdsBack(Runnable wake) {
        return !waiters.isEmpty() && waiters.containsKey(wake);
    }

    /** The replica takes no more requests. */
    public synchronized void forget(Runnable wake) {
        waiters.remove(wake);
    }

    /** The actor takes no more messages, so others must. */
    public synchronized void drains(GatedActor actor) {
        actor.isDraining = true;
        reviewKept();
    }

    /** The actor has ended, and keeps nothing. */
    public synchronized void remove(GatedActor actor) {
        kept.remove(actor);
        reviewKept();
    }

    /** Whether the host should measure what the actors keep, and pass that to {@link #collected}. */
    public synchronized boolean needsCollection() {
        kept.count();
        tellKept(); // later jobs may have shown that the first ones were usual

        return node.mayLimit && kept.needsCollection(jobs);
    }

    /** See {@link KeptHeap#collected}. */
    public synchronized void collected(long unexplainedBytes, long begunNanos) {
        kept.collected(unexplainedBytes, begunNanos);
        tellKept();
    }

    public synchronized KeptHeap.Measured kept() {
        return kept.measured();
    }

    /** To be called after {@link Node#setMostKept}. */
    public synchronized void reviewKept() {
        kept.count();
        tellKept();
        kept.review(freeToKeep());
    }

    private void tellKept() {
        if (kept.bytes() != toldKeptBytes) {
            node.keptBytes.addAndGet(kept.bytes() - toldKeptBytes);
            toldKeptBytes = kept.bytes();
        }
    }

    private long freeToKeep() {
        return node.mostKeptBytes - node.keptBytes.get();
    }

    /** To be called about once a second while the deployment is in use. */
    public synchronized GateState read() {
        long nowNanos = probe.nanoTime();
        look(nowNanos);
        observeHeap(nowNanos);
        heapLimit = nowNanos - heapLimitNanos < HOLDS_BACK_NANOS ? heapLimit : 0;
        int longJobs = (int) jobs.stream()
                .filter(job -> job.isLong && job.computes(endlessNanos))
                .count();
        return new GateState(longJobs, jobsPerCore, heapLimit > 0 ? heapLimit : kept.limit(), heapRoom());
    }

    private int heapRoom() {
        long each = jobs.isEmpty() ? latestKind.heldBytes() : heldBytes / jobs.size();
        long room = Math.max(1, heap.bytes() / Math.max(1, each));
        return node.mayLimit && room < VERY_MANY ? (int) room : 0;
    }

    private JobKind kindOf(String name) {
        JobKind known = kinds.get(name);
        return known != null
                ? known
                : kinds.computeIfAbsent(kinds.size() < MOST_KINDS ? name : "", first -> new JobKind());
    }

    /** The limits that depend on the actor. */
    private Room roomFor(@Nullable GatedActor actor, JobKind kind, Runnable wake) {
        if (actor == null || !node.mayLimit) {
            return Room.ENOUGH;
        }
        if (actor.lacksHeap()) {
            return Room.NONE;
        }
        if (actor.pool != null && !actor.pool.hasRoom(kind, wake)) {
            return Room.NOT_YET;
        }
        return isMemoryDeclared ? Room.ENOUGH : kept.roomFor(actor, kind, freeToKeep());
    }

    private boolean hasRoom(JobKind kind, boolean follows, long nowNanos) {
        return !node.mayLimit
                || jobs.size() - hanging <= (follows ? 1 : 0)
                || (fitsHeap(follows ? null : kind, nowNanos) && (follows || findsCore(kind, nowNanos)));
    }

    /** @param more the kind of a further job; null for none */
    private boolean fitsHeap(@Nullable JobKind more, long nowNanos) {
        if (heldWith(more) <= HeapRoom.LEAST_SHARE * probe.maxHeapBytes()) {
            return true;
        }
        observeHeap(nowNanos);
        if (heldWith(more) + node.heldBytes.get() - toldBytes <= heap.bytes()) {
            return true;
        }
        heapLimit = jobs.size();
        heapLimitNanos = nowNanos;
        return false;
    }

    private long heldWith(@Nullable JobKind more) {
        return heldBytes + (more == null ? 0 : more.heldBytes());
    }

    private void observeHeap(long nowNanos) {
        NodeProbe.Heap present = probe.heap();
        if (heap.isNews(present)) {
            Map<Survival, Long> allocated = new HashMap<>();
            jobs.forEach(job -> allocated.merge(job.kind.survival, job.allocatedBytes, Long::sum));
            heap.observe(present, allocated, nowNanos);
            jobs.forEach(this::expect);
        }
    }

    private boolean findsCore(JobKind kind, long nowNanos) {
        int cores = probe.cores() * (jobsPerCore == 0 ? FIRST_PER_CORE : jobsPerCore);
        if (jobsPerCore == 0 ? kind.isKnown() : kind.isQuick(cores, nowNanos)) {
            return true;
        }
        double filled = 0;
        int young = 0;
        for (GatedJob job : jobs) {
            if (job.hangs) {
                continue;
            }
            if (job.isLong || job.kind.longShare > 0) {
                filled += job.cores(endlessNanos);
            } else if (job.kind == kind) {
                young += job.waits ? -FOR_EACH_WAITING : 1;
            }
        }
        return (jobsPerCore == 0 || kind.seemsShort() ? 0 : filled) + Math.max(0, young) <= cores - LEAST_FREE_CORE;
    }

    private boolean givesWay(long sinceNanos, long nowNanos) {
        if (waiters.isEmpty()) {
            return false;
        }
        Waiter first = firstWithRoom(nowNanos);
        if (first == null || sinceNanos - first.sinceNanos() < OVERTAKING_NANOS) {
            return false;
        }
        wake(1, nowNanos);
        return true;
    }

    private @Nullable Waiter firstWithRoom(long nowNanos) {
        Map<JobKind, Boolean> haveRoom = new HashMap<>();
        return waiters.values().stream()
                .filter(each -> roomFor(each.actor(), each.kind(), each.wake()) != Room.NOT_YET)
                .filter(each -> haveRoom.computeIfAbsent(each.kind(), kind -> hasRoom(kind, false, nowNanos)))
                .min(Comparator.comparingLong(each -> each.sinceNanos() - nowNanos))
                .orElse(null);
    }

    /** Each job that begins wakes further replicas, so all are soon awake if there is room for all. */
    private void wake(int most, long nowNanos) {
        for (int i = 0; i < most && !waiters.isEmpty(); i++) {
            Waiter first = firstWithRoom(nowNanos);
            if (first == null) {
                return;
            }
            waiters.remove(first.wake());
            first.wake().run();
        }
    }

    private void planLook(long delayNanos) {
        if (!isLookPlanned && !waiters.isEmpty()) {
            isLookPlanned = true;
            probe.schedule(delayNanos, this::lookForRoom);
        }
    }

    private synchronized void lookForRoom() {
        long nowNanos = probe.nanoTime();
        int waiting = waiters.size();
        isLookPlanned = false;
        lookIfDue(nowNanos);
        wake(2, nowNanos);
        boolean mayChangeSoon =
                waiters.size() < waiting || jobs.stream().anyMatch(job -> nowNanos - job.begunNanos < LATER_NANOS);
        planLook(mayChangeSoon ? SOON_NANOS : LATER_NANOS);
    }

    private void lookIfDue(long nowNanos) {
        if (!jobs.isEmpty() && nowNanos - lookedNanos >= LOOK_NANOS + LOOK_NANOS_PER_JOB * jobs.size()) {
            look(nowNanos);
        }
    }

    private void look(long nowNanos) {
        lookedNanos = nowNanos;
        for (GatedJob job : List.copyOf(jobs)) {
            if (!job.hasThread() && nowNanos - job.begunNanos > THREADLESS_NANOS) {
                uncount(job);
                continue;
            }
            job.look(probe, nowNanos);
            job.kind.see(job);
            if (!job.hangs && job.provesLong()) {
                job.isLong = true;
                job.kind.longJobs++;
            }
        }
        for (GatedJob job : jobs) {
            job.kind.looked();
            expect(job);
        }
    }

    private void count(GatedJob job) {
        if (!job.isCounted) {
            job.isCounted = true;
            jobs.add(job);
            expect(job);
        }
    }

    private void uncount(GatedJob job) {
        job.isCounted = false;
        hanging -= job.hangs ? 1 : 0;
        job.hangs = false;
        jobs.remove(job);
        expect(job);
    }

    private void expect(GatedJob job) {
        long bytes = job.isCounted ? job.kind.survival.held(Math.max(job.allocatedBytes, job.kind.bytes())) : 0;
        heldBytes += bytes - job.heldBytes;
        job.heldBytes = bytes;
        if (Math.abs(heldBytes - toldBytes) > NOTABLE_HEAP * probe.maxHeapBytes()
                || (heldBytes == 0 && toldBytes > 0)) {
            node.heldBytes.addAndGet(heldBytes - toldBytes);
            toldBytes = heldBytes;
        }
    }

    synchronized void handedOn(GatedJob job) {
        job.threads++;
        job.isHandedOn = true;
    }

    void entered(GatedJob job, Thread thread, long nowNanos) {
        long bytes = probe.allocatedBytes(thread);
        synchronized (this) {
            if (!job.hasEnded) {
                job.enter(thread, bytes, nowNanos);
                if (job.isHandedOn) {
                    count(job);
                }
            }
        }
    }

    void left(GatedJob job, long nowNanos) {
        long bytes = probe.allocatedBytes(Thread.currentThread());
        synchronized (this) {
            if (job.hasEnded) {
                return;
            }
            job.leave(bytes);
            if (--job.threads == 0) {
                job.kind.ended(job, nowNanos);
                release(job, true, nowNanos);
            }
        }
    }

    synchronized void answered(GatedJob job) {
        if (job.hasThread()) {
            job.threads = 1;
        } else {
            drop(job);
        }
    }

    synchronized void drop(GatedJob job) {
        if (!job.hasEnded) {
            job.kind.longJobs -= job.isLong ? 1 : 0;
            job.isLong = false;
            if (job.isCounted && job.runsOnAnotherThread()) {
                hanging += job.hangs ? 0 : 1;
                job.hangs = true;
                wake(1, probe.nanoTime());
            } else {
                release(job, false, probe.nanoTime());
            }
        }
    }

    private void release(GatedJob job, boolean hasRun, long nowNanos) {
        job.hasEnded = true;
        job.endedNanos = nowNanos;
        uncount(job);
        if (job.firstOf != null) {
            kept.firstJobEnded(job.firstOf, job, hasRun);
            tellKept();
        }
        wake(1, nowNanos);
    }

    synchronized boolean computes(GatedJob job) {
        lookIfDue(probe.nanoTime());
        return !job.hasEnded && !job.hangs && job.computes(endlessNanos);
    }
}
