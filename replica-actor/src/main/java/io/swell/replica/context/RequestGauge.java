package io.swell.replica.context;

import akka.actor.typed.ActorSystem;
import io.swell.replica.gate.FirstJobs;
import io.swell.replica.gate.JobGate;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.ReplicaState.Terms;
import io.swell.replica.processors.BorrowedThreads;
import io.swell.replica.processors.ChildActors;
import io.swell.replica.processors.ThreadGauge;
import io.swell.replica.processors.WaitGauge;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.hosts.RouteeTraits;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how busy a replica is. The replica writes; its host reads at any time, even while user code blocks the
 * replica's thread.
 */
public final class RequestGauge {

    /** What the replicas of one JVM have in common if they run the same code, or belong to the same local pool. */
    public static final class Shared {
        private final ActorPace pace = new ActorPace();
        private final AtomicReference<@Nullable FirstJobs> firstJobs = new AtomicReference<>();
    }

    /** The actor of a handler, which limits the requests. */
    public interface Actor {

        /** The further requests that it takes now. */
        int room(RequestGauge gauge, long nowNanos);

        <T> T read(Function<ReplicaState, T> question);
    }

    /** Fewer requests do not show how long the next ones take. */
    private static final int ENOUGH_TO_JUDGE = 100;

    /** Requests this many times shorter than the drain always finish within it. */
    private static final int SAFELY_SHORTER = 10;

    /** Of the mean time of a request. */
    private static final int REQUESTS_IN_MEAN = 16;

    private final Duration gracefulShutdownTimeout;
    private final long safeNanos;
    private final LongSupplier nanoTime;
    private final LongConsumer served;
    private final CallingThread thread = new CallingThread();
    private final AtomicLong ended = new AtomicLong();
    private final BorrowedThreads borrowed = new BorrowedThreads();
    private final WaitGauge waits = new WaitGauge();
    private final ThreadGauge jobThreads = new ThreadGauge();
    private volatile Shared shared = new Shared();
    /** Both are null unless the handler is an actor. */
    private volatile @Nullable Actor actor;

    private volatile @Nullable ChildActors children;
    private volatile @Nullable JobGate gate;

    private volatile long expectedNanos;
    private volatile int ongoing;
    private volatile int setAside;
    private volatile int allowed = Integer.MAX_VALUE;
    private volatile boolean obeysLimits = true;
    private volatile boolean isActor;
    private volatile boolean isOfRouters;
    private volatile RouteeTraits routee = RouteeTraits.PLAIN;
    private volatile int measuredSlots;
    private volatile Runnable whenAllowedMore = () -> {};
    private volatile long oldestNanos;
    private volatile long longestNanos;
    private volatile long meanNanos;
    private volatile double cpusOfCall;
    private volatile IntSupplier nodeLoad = () -> NodeLoads.NO_REPORT;
    private long changedNanos;
    private long busyNanos;
    private Runnable whenUsed = () -> {};
    private boolean isUseTold;

    /**
     * Starts without requests.
     *
     * @param gracefulShutdownTimeout how long a draining replica may finish its requests
     * @param served receives the duration of each request, in nanoseconds
     */
    public RequestGauge(Duration gracefulShutdownTimeout, LongSupplier nanoTime, LongConsumer served) {
        this.gracefulShutdownTimeout = gracefulShutdownTimeout;
        this.safeNanos = gracefulShutdownTimeout.dividedBy(SAFELY_SHORTER).toNanos();
        this.nanoTime = nanoTime;
        this.served = served;
    }

    public CallingThread thread() {
        return thread;
    }

    /** How long the replica may take to drain. */
    public Duration gracefulShutdownTimeout() {
        return gracefulShutdownTimeout;
    }

    /**
     * Sets the number of present requests.
     *
     * @param oldestBegunNanos when the first of them began; ignored if there are none
     */
    public synchronized void has(int requests, long oldestBegunNanos) {
        addBusyTime();
        oldestNanos = oldestBegunNanos;
        ongoing = requests;
        tellUse();
    }

    private void tellUse() {
        if (!isUseTold) {
            isUseTold = true;
            whenUsed.run();
        }
    }

    /** For the host: the action runs at the first request after each {@link #takeBusySeconds}, on the replica's thread. */
    public synchronized void whenUsed(Runnable action) {
        whenUsed = action;
    }

    /** Sets the number of further requests, which have no slot. They are no load, but a drain may interrupt them. */
    public void hasSetAside(int requests) {
        setAside = requests;
    }

    private void addBusyTime() {
        long nowNanos = nanoTime.getAsLong();
        busyNanos += ongoing * (nowNanos - changedNanos);
        changedNanos = nowNanos;
    }

    /** The time that all requests together have spent in the replica since the last call. */
    public synchronized double takeBusySeconds() {
        addBusyTime();
        double seconds = busyNanos / 1e9;
        busyNanos = 0;
        isUseTold = false;
        Actor its = actor;
        return its == null ? seconds : seconds + its.read(ReplicaState::takeSecondsAfterReplies);
    }

    /** The CPU time that the children of its actor have used since the last call. */
    public double takeSecondsOfChildren(boolean hadRequests) {
        ChildActors its = children;
        return its == null ? 0 : its.takeSeconds(hadRequests, nanoTime.getAsLong());
    }

    /** For the host, before the replica starts: another replica of this JVM runs the same code. */
    public void learnWith(RequestGauge sibling) {
        shared = sibling.shared;
    }

    public void share(Shared ofPool) {
        shared = ofPool;
    }

    /** Null unless the replica replaces a routee of a pool. */
    public @Nullable FirstJobs firstJobs() {
        return shared.firstJobs.get();
    }

    /** For the host, before the replica starts: how long the deployment's calls usually take; 0 if that is not known. */
    public void expect(long callNanos) {
        expectedNanos = callNanos;
    }

    /** For the host, before the replica starts: its requests pass this gate. */
    public void admitThrough(JobGate ofDeployment) {
        gate = ofDeployment;
    }

    /** Null if its host does not measure. */
    public @Nullable JobGate gate() {
        return gate;
    }

    /** The handler is an actor, which limits the requests from now on. */
    public void hostActor(Actor its, ChildActors itsChildren) {
        children = itsChildren;
        actor = its;
    }

    public @Nullable Actor actor() {
        return actor;
    }

    /** Its actor has room, or other news. */
    public void wakeReplica() {
        whenAllowedMore.run();
    }

    /** The replies that its actor may have open. Measured slots are ceilings for calls that it passes on to futures. */
    public int allowedFor(ReplicaState actor) {
        return !isOfRouters && actor.takesAnyNumber() ? allowed() : allowed;
    }

    public ActorPace pace() {
        return shared.pace;
    }

    /** The further requests that its actor takes now. */
    public int roomAtActor() {
        Actor its = actor;
        return its == null ? Integer.MAX_VALUE : its.room(this, nanoTime.getAsLong());
    }

    public WaitGauge waits() {
        return waits;
    }

    public BorrowedThreads borrowed() {
        return borrowed;
    }

    /** The threads that run a worker's jobs outside of the deployment's dispatcher. */
    public ThreadGauge jobThreads() {
        return jobThreads;
    }

    /** For a replica whose jobs a library starts, so that {@link #allowed} has no effect. */
    public void ignoreLimits() {
        obeysLimits = false;
    }

    public boolean obeysLimits() {
        return obeysLimits;
    }

    public int ongoing() {
        return ongoing;
    }

    /** Most requests that may run, by the measured slots and while the host protects its processors; may be 0. */
    public int allowed() {
        return measuredSlots == 0 ? allowed : Math.min(allowed, measuredSlots);
    }

    /** The handler is an actor, and not only has one. */
    public void setActor() {
        isActor = true;
    }

    /** The handler is an actor to which routers send. */
    public void setRoutee(RouteeTraits traits) {
        isActor = true;
        routee = traits;
        isOfRouters = true;
        if (traits.poolSize() > 0) {
            shared.firstJobs.compareAndSet(null, new FirstJobs(traits.poolSize()));
        }
    }

    /** For an actor, once the handler is known. */
    public Terms termsOfActor(ReplicaSpec spec, ActorSystem<?> system) {
        return new Terms(
                isCapped(spec.hasDefaultSlots()) ? spec.maxOngoingRequests() : 0,
                measuredSlots > 0 ? spec.maxOngoingRequests() : Integer.MAX_VALUE,
                system.settings().config().getDuration("swell.handle.request-timeout", TimeUnit.NANOSECONDS),
                expectedNanos);
    }

    /** Whether {@code max-ongoing-requests} caps its actor's window. The default of 5 does not for routers. */
    private boolean isCapped(boolean hasDefaultSlots) {
        return !isActor || (measuredSlots == 0 && !(isOfRouters && hasDefaultSlots));
    }

    /** Whether its handler is an actor, and not only has one. Known once it has started. */
    public boolean isActor() {
        return isActor;
    }

    /** Whether its handler is an actor to which routers send. Known once it has started. */
    public boolean isOfRouters() {
        return isOfRouters;
    }

    /** Known once it has started. */
    public RouteeTraits routee() {
        return routee;
    }

    /** 0 for a fixed {@code max-ongoing-requests}. */
    public int measuredSlots() {
        return measuredSlots;
    }

    /** The replica's present slots, given its {@code max-ongoing-requests} or the upper limit of {@code auto}. */
    public int slotsWithin(int limit) {
        int measured = measuredSlots;
        return measured == 0 ? limit : Math.min(limit, measured);
    }

    /** For the host. */
    public void setMeasuredSlots(int slots) {
        measuredSlots = slots;
        whenAllowedMore.run();
    }

    /** For the host. */
    public void allow(int requests) {
        boolean isMore = requests > allowed;
        allowed = requests;
        if (isMore) {
            whenAllowedMore.run();
        }
    }

    /** The action runs on the thread of the host, or of the replica's actor. */
    public void whenAllowedMore(Runnable action) {
        whenAllowedMore = action;
    }

    /** For the host: sets the source of {@link #nodeLoad}, and how many CPUs one open request uses. */
    public void reportNodeLoad(IntSupplier source, double cpusOfRequest) {
        nodeLoad = source;
        cpusOfCall = cpusOfRequest;
    }

    /** Whether the open requests use a CPU, or wait for one, for most of their time. */
    public boolean areCallsComputing() {
        return cpusOfCall > 0.5;
    }

    /** What an answer reports about the {@linkplain NodeLoads load of the node}. */
    public int nodeLoad() {
        return NodeLoads.isWorthAReport(cpusOfCall * (double) meanNanos / 1e9)
                ? nodeLoad.getAsInt()
                : NodeLoads.NO_REPORT;
    }

    /** So many quick messages have ended, which took this time together. They were never present as requests. */
    public void tookQuickly(int messages, long nanos) {
        long eachNanos = nanos / messages;
        synchronized (this) {
            busyNanos += nanos;
            tellUse();
        }
        countEnd(eachNanos);
        for (int i = 0; i < messages; i++) {
            served.accept(eachNanos);
        }
    }

    /** A request has ended. */
    public void ended(long begunNanos) {
        ended(begunNanos, 1);
    }

    /** So many messages have ended, which took this time together. */
    public void ended(long begunNanos, int messages) {
        long tookNanos = nanoTime.getAsLong() - begunNanos;
        countEnd(tookNanos);
        for (int i = 0; i < messages; i++) {
            served.accept(tookNanos / messages);
        }
    }

    private void countEnd(long tookNanos) {
        longestNanos = Math.max(longestNanos, tookNanos);
        long earlier = meanNanos;
        meanNanos = earlier + (tookNanos - earlier) / Math.min(REQUESTS_IN_MEAN, ended.incrementAndGet());
    }

    /**
     * Requests that a drain may interrupt: all present ones, or none if earlier ones were much shorter than a drain.
     */
    public int atRisk() {
        int requests = ongoing + setAside;
        boolean isShort = ended.get() >= ENOUGH_TO_JUDGE
                && longestNanos <= safeNanos
                && (requests == 0 || nanoTime.getAsLong() - oldestNanos <= safeNanos);
        return isShort ? 0 : requests;
    }
}
