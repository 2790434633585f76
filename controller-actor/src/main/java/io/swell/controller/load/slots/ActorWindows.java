package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;

/**
 * The capacity of actors to which handles send as much as their pace allows. A replica is as full as rate × the actor's own time, or as
 * its CPU. Messages in flight are no measure, since they grow with the round trip and with Swell's own work.
 */
public final class ActorWindows implements Capacity {

    /** From here on, too few messages end in a step to give a rate. None is sent ahead, so an open one is a busy actor. */
    private static final double LONG_SECONDS = 0.5;

    /** Cold code or one pause multiplies a shorter time, so it counts only once it has lasted for three steps. */
    private static final double QUICK_SECONDS = 0.001;

    /** Up to so much of a message's CPU time outside its turn may be Swell's, which shares the actor's threads. */
    private static final double OVERHEAD_SECONDS = 100e-6;

    /** Actors that are less busy than this are not the cause of a queue. */
    private static final double IDLE_SHARE = 0.4;

    /** How busy the policies that count requests keep an actor. */
    private static final double AIMED_SHARE = 0.7;

    /** What any message counts for, so that its replica stays. */
    private static final double LEAST_REQUESTS = 0.01;

    /** An overload or a small change of the slots has lasted after this time. */
    private static final double LASTING_SECONDS = 20;

    private static final int LEAST_OVERLOAD = 10;

    /** Of the CPU's part, as of the cost of a call. */
    private static final double MEMORY_SECONDS = 30;

    private final SlotConfig config;
    private final MeasuredCalls calls;
    private int slots;
    private double otherSlotsSeconds;

    /** The time of a message as hosts had it in the last two steps, and as it counts. */
    private double lastSeconds;

    private double earlierSeconds;
    private double messageSeconds;

    /** Replicas that each limit has filled in the latest step. */
    private double byActor;

    private double byBound;
    private double byCpu;

    /** Fading sums of the replicas that were full, and that were full by their CPU. */
    private double busySum;

    private double cpuSum;

    /** Means of the latest step. */
    private double open;

    private double inLanes;
    private double queued;
    private int serving;
    private double overloadSeconds;
    private long seenWorkedMicros;
    private long transitMicros;

    /** @param found the slots in the present routes */
    ActorWindows(SlotConfig config, MeasuredCalls calls, int found) {
        this.config = config;
        this.calls = calls;
        this.slots = Math.min(config.most(), found > 0 ? found : config.first());
    }

    /**
     * Takes in each step, also one from which no trial could learn.
     *
     * @param ownShare of the messages' time, in which they wait for no other deployment
     */
    public void measure(Step step, double ownShare) {
        ThroughputWindow window = step.evenedOut();
        ActorUse actor = calls.actor();
        double ended = (double) (window.answers() + window.failures());
        double mostOpen = step.to().working() + ended;
        serving = calls.states().serving(step.to().replicas());
        open = Math.min(window.atOnce(), mostOpen); // routers have set aside those of stuck actors
        queued = window.waitedSeconds() / window.seconds();
        followTime(actor.seconds());

        double rate = ended / window.seconds();
        // A message that ends in this step may have begun in the one before.
        double byRate = Math.min(rate * messageSeconds, serving * (1 + messageSeconds / window.seconds()));
        double inActors = Math.min(open, use().calls());
        if (areMessagesLong(ended)) {
            byActor = ownShare * Math.min(serving, open / (actor.kind() == Kind.INNER_QUEUE ? reach() : 1));
        } else if (actor.kind() == Kind.INNER_QUEUE && ownShare < 1) {
            byActor = Math.min(byRate, ownShare * Math.min(serving, open)); // the pace of a stash includes those waits
        } else {
            byActor = byRate;
        }
        byBound = actor.kind() == Kind.MANY && actor.slots() > 0
                ? Math.min(serving, ownShare * inActors / actor.slots())
                : 0;
        inLanes = reach() * Math.max(rate * messageSeconds, Math.max(byActor, byBound));
        double ownCpu = Math.max(Math.min(use().cpu(), byActor), use().cpu() - rate * OVERHEAD_SECONDS);
        byCpu = ownCpu == 0 ? 0 : ownCpu / use().cpu() * calls.busyByCpu(Math.max(byActor, open), config.cpu());

        byActor *= unhinderedShare();
        if (busy() > 0) {
            double kept = Math.max(0, 1 - window.seconds() / MEMORY_SECONDS);
            busySum = kept * busySum + busy();
            cpuSum = kept * cpuSum + calls.headroom().factor() * byCpu;
        }
        followOverload(step, rate);
        followSlots(actor, window.seconds());
    }

    /** The wait for a CPU is no load: each further actor would lengthen it. */
    private double unhinderedShare() {
        return use().calls() == 0
                ? 1
                : Math.max(Math.min(1, use().cpu() / use().calls()), 1 - use().waitingForCpu() / use().calls());
    }

    private void followOverload(Step step, double rate) {
        ThroughputWindow window = step.window();
        // Failures in the queue are not reported apart, but a timeout there ends a good part of the excess.
        boolean timeOut = window.failures() > Math.max(0, window.arrivals() - window.answers()) / 2;
        boolean isOverload = serving > 0 && step.to().queued() > Math.max(LEAST_OVERLOAD, rate) && !timeOut;
        overloadSeconds = isOverload ? overloadSeconds + window.seconds() : 0;
    }

    /** Hosts that see open messages, and know no time yet, see the first long ones. */
    private boolean areMessagesLong(double ended) {
        return calls.actor().isKnown() ? messageSeconds >= LONG_SECONDS : use().calls() > 0 && ended <= serving;
    }

    private void followTime(double seconds) {
        messageSeconds = seconds < QUICK_SECONDS ? Math.min(seconds, Math.min(lastSeconds, earlierSeconds)) : seconds;
        earlierSeconds = lastSeconds;
        lastSeconds = seconds;
    }

    /** Each change sends new routes to all callers, so a small one must last. */
    private void followSlots(ActorUse actor, double seconds) {
        int withoutLimit = actor.kind() == Kind.MANY ? config.most() : Math.max(slots, config.first());
        int wanted = Math.min(config.most(), actor.slots() > 0 ? actor.slots() : withoutLimit);
        otherSlotsSeconds = wanted == slots ? 0 : otherSlotsSeconds + seconds;
        boolean isFarFewer = wanted < slots / 2.0;
        boolean isFirstRise = slots == config.first() && wanted > 2 * slots;
        if (isFarFewer || isFirstRise || otherSlotsSeconds > LASTING_SECONDS) {
            slots = wanted;
            otherSlotsSeconds = 0;
        }
    }

    /** Handles use these slots until a replica has told its pace. */
    @Override
    public int present() {
        return slots;
    }

    /** Windows grow by themselves. */
    @Override
    public int atHosts() {
        return config.most();
    }

    @Override
    public int proven() {
        return reach();
    }

    /** The messages that an actor works on at a time. */
    @Override
    public int reach() {
        ActorUse actor = calls.actor();
        return switch (actor.kind()) {
            case LONG_TURNS -> 1;
            case INNER_QUEUE -> Math.max(1, actor.slots());
            case MANY, UNKNOWN, ONE_SO_FAR -> actor.isKnown() ? Math.max(slots, actor.slots()) : 1;
        };
    }

    /** The fullness of the latest step. Messages in flight do not count. */
    @Override
    public Fullness fullness(double running, int replicas) {
        return new Fullness(busy(), reach(), 1);
    }

    private double busy() {
        return Math.max(calls.headroom().factor() * byCpu, Math.max(byActor, byBound));
    }

    private Part fullest() {
        return busy() == byActor ? Part.ACTOR : busy() == byBound ? Part.LIMIT : Part.CPU;
    }

    /** For which a message keeps an actor busy, without waits for a CPU; 0 until that is known. */
    public double ownSeconds() {
        return unhinderedShare() * messageSeconds;
    }

    /** The share of the full replicas that their CPU use alone would fill, from 0 to 1. */
    public double cpuPart() {
        return busySum == 0 ? 0 : cpuSum / busySum;
    }

    /** The replicas that so many messages in flight would fill. */
    public double replicasFor(double inFlight) {
        return open == 0 ? 0 : inFlight * Math.min(1, busy() / open);
    }

    /** The load for a policy that aims at so many ongoing requests for each replica. A long message counts as the one request that it is. */
    public double asRequests(double ofReplica) {
        boolean areShort = calls.actor().isKnown() && messageSeconds < LONG_SECONDS;
        double running = busy() * (areShort ? Math.max(1, ofReplica / AIMED_SHARE) : reach());
        return Math.max(Math.min(open + queued, LEAST_REQUESTS), running + (areActorsIdle() ? 0 : queued));
    }

    private boolean areActorsIdle() {
        return busy() <= IDLE_SHARE * serving;
    }

    /** Whether the latest step had load, so that another must follow even without a report. */
    public boolean hasLoad() {
        return open + queued + busy() > 0;
    }

    /** Whether more than a second's messages have been queued for long, and do not time out there. */
    public boolean hasLastingOverload() {
        return overloadSeconds > LASTING_SECONDS;
    }

    /** Whether the number of replicas sets how many messages are worked on, as the search for a bottleneck assumes. */
    public boolean hasLanes() {
        return calls.actor().kind() == Kind.LONG_TURNS || calls.actor().kind() == Kind.INNER_QUEUE || byBound > 0;
    }

    /** The same totals, in which the time on the way to a lane counts as waiting. To be called with each. */
    public Totals withOwnWork(Totals now) {
        double share = hasLanes() && open > 0 ? Math.min(1, inLanes / open) : 1;
        transitMicros +=
                seenWorkedMicros == 0 ? 0 : Math.round((1 - share) * (double) (now.workedMicros() - seenWorkedMicros));
        seenWorkedMicros = now.workedMicros();
        return new Totals(
                now.atMicros(),
                now.arrivals(),
                now.answers(),
                now.failures(),
                now.waitedMicros() + transitMicros,
                now.workedMicros() - transitMicros,
                now.queued(),
                (int) Math.round(share * now.working()),
                now.replicas());
    }

    /** A turn may take any time, and its replica says when it is stuck. Only later replies that stay away are a stall. */
    @Override
    public double usualSeconds() {
        return calls.states().stuck() > 0 || calls.actor().kind() == Kind.LONG_TURNS
                ? Double.POSITIVE_INFINITY
                : calls.usual().expectedSeconds();
    }

    @Override
    public Slowdown slowdown(int replicas) {
        return calls.slowdown(replicas, config.cpu());
    }

    @Override
    public Part awaited() {
        return calls.awaited();
    }

    @Override
    public Part causeOfWaits() {
        if (awaited() != Part.UNKNOWN || (hasLastingOverload() && areActorsIdle())) {
            return awaited();
        }
        return fullest();
    }

    @Override
    public CallUse use() {
        return calls.use();
    }

    @Override
    public SlotLimit limit() {
        return fullest() == Part.LIMIT ? SlotLimit.BOUND : SlotLimit.ACTOR;
    }
}
