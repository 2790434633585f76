package io.swell.controller.load.account;

import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.bottleneck.BottleneckWatch;
import io.swell.controller.load.bottleneck.Finding;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.ActorWindows;
import io.swell.controller.load.slots.AutoSlots;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.CpuHeadroom;
import io.swell.controller.load.slots.Fullness;
import io.swell.controller.load.slots.MeasuredCalls;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.load.slots.Silence;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.slots.SlotLimit;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.load.slots.Step;
import io.swell.controller.load.throughput.KeptTotals;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Trial;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The account of what fills one deployment, be it a service, a worker or a server. The policy reads it, and it is evidence for the diagnosis. One thread only.
 *
 * <pre>
 * how full is it?                 {@link #fullness}, from its {@link Capacity}
 * how long does a call take?      {@link UsualTime}
 * do more slots help?             {@link #slowdown}
 * which load is demand?           {@link #countedMicros}: neither a warm-up, a stall nor the wait for a callee
 * </pre>
 */
public final class LoadAccount {

    private static final long SHORTEST_STEP_MICROS = 900_000;

    /** Long calls cause no load reports. */
    private static final long LONGEST_STEP_MICROS = 2_500_000;

    /** The rate of messages that have waited for their keys fades within this time. */
    private static final long BOUND_MICROS = 30_000_000;

    private final MeasuredCalls calls = new MeasuredCalls();
    private final Stall stall = new Stall(calls.usual());
    private final CountedLoad counted = new CountedLoad(stall);
    private final ColdCalls cold = new ColdCalls();
    private final ChainLoad chain = new ChainLoad();
    private final BottleneckWatch bottleneck = new BottleneckWatch();
    private final RecentMisses misses = new RecentMisses();
    private final Outcomes outcomes = new Outcomes();
    private final HoldUps holdUps = new HoldUps();
    private final QueueAge queueAge = new QueueAge();
    private final FirstWaits firstWaits = new FirstWaits();
    private final KeptTotals stepStart = new KeptTotals();

    /** Null until its replicas have had windows, or a queue. */
    private @Nullable KeptTotals latestOfActors;

    private SlotConfig config;
    private Capacity capacity;

    /** Looks for ceilings while the actors of handles have windows; otherwise null. */
    private @Nullable AutoSlots ceilings;

    private boolean isStepComplete = true;
    private boolean hasBacklog;
    private boolean hasQueue;
    private boolean hasCheapReplicas;
    private boolean isCatchingUp;
    private boolean lacksProcess;
    private int replicas;
    private long saturatedUntilMicros = Long.MIN_VALUE;
    private long boundUntilMicros = Long.MIN_VALUE;
    private double requestsOfReplica;
    private long reportedUntilMicros = Long.MAX_VALUE;

    public LoadAccount(SlotConfig config) {
        this.config = config;
        this.capacity = Capacity.of(config, calls, null);
    }

    public void reconfigure(SlotConfig changed) {
        if (!changed.equals(config)) {
            config = changed;
            ceilings = null;
            calls.setAtCeiling(false);
            capacity = Capacity.of(changed, calls, capacity);
            chooseCapacity();
            if (calls.haveWindows()) {
                bottleneck.interrupt(); // its totals begin anew
            }
        }
    }

    /** Takes in what the hosts have measured. */
    public void take(CallUse use) {
        calls.setUse(use);
        chooseCapacity();
        if (capacity instanceof AutoSlots auto) {
            auto.adoptFromHosts();
        }
    }

    /** Takes in the states of the actors in so many running replicas, and returns whether they are news. */
    public boolean take(ActorStates states, int running) {
        boolean isNews = !states.equals(calls.states());
        calls.setStates(states, running);
        chooseCapacity();
        return isNews;
    }

    private void chooseCapacity() {
        if (!calls.areUncapped() || calls.areOfRouters() || !config.isMeasured()) {
            ceilings = null;
        } else if (ceilings == null) {
            ceilings = capacity instanceof AutoSlots auto ? auto : new AutoSlots(config, calls, 0);
        }
        calls.setAtCeiling(ceilings != null && ceilings.isAtCeiling());
        if (calls.haveWindows() != capacity instanceof ActorWindows) {
            capacity = ceilings == null || calls.haveWindows() ? Capacity.of(config, calls, capacity) : ceilings;
            bottleneck.standBack();
        }
    }

    /** Sets the share of its declared CPU that a replica has. A server's nodes measure their own size. */
    public void setRealShare(double share) {
        calls.setRealShare(config.kind() == SlotConfig.Kind.SERVER ? 1 : share);
    }

    /** Sets the ongoing requests that its policy aims at for each replica; 0 unless the policy goes by them. */
    public void setRequestsOfReplica(double requests) {
        requestsOfReplica = requests;
    }

    /** Whether {@link #countedMicros} follows the time of actors, and not the requests. */
    public boolean countsActorTime() {
        return counted.hasLevel();
    }

    /** For which a request keeps an actor busy; 0 if that is not known. */
    public double actorSeconds() {
        double seconds = capacity instanceof ActorWindows windows
                ? windows.ownSeconds()
                : calls.actor().seconds();
        // The pace of a stash includes the waits for callees.
        return calls.actor().kind() == ActorUse.Kind.INNER_QUEUE ? chain.own(seconds) : seconds;
    }

    /** Takes in what a server's node has measured. */
    public void take(ServerUse use, long nowMicros) {
        if (capacity instanceof ServerNodes nodes) {
            nodes.take(use, nowMicros);
        }
    }

    /** The jobs of a worker or scale target may take any time. Its processes report when they are stalled. */
    public void setHasBacklog(boolean has) {
        hasBacklog = has;
    }

    public boolean hasBacklog() {
        return hasBacklog;
    }

    /** Takes in what a handle of routers repeats every second. */
    public void take(RouterNeeds.Demand demand, long nowMicros) {
        switch (demand) {
            case SATURATED -> saturatedUntilMicros = nowMicros + LONGEST_STEP_MICROS;
            case BOUND_BY_KEYS -> boundUntilMicros = nowMicros + BOUND_MICROS;
            case AS_COUNTED -> {}
        }
    }

    /** Whether messages have lately waited for their keys while none waited for an actor. */
    public boolean isBoundByKeys() {
        return latestOfActors != null && latestOfActors().atMicros() < boundUntilMicros;
    }

    /** Whether a stream would send more if the actors took more. */
    public boolean hasSaturatedStream() {
        return latestOfActors != null && latestOfActors().atMicros() < saturatedUntilMicros;
    }

    /** Whether a further replica needs no further node: the deployment is a small one among others, and reserves only what it uses. */
    public boolean hasCheapReplicas() {
        return hasCheapReplicas;
    }

    public void setHasCheapReplicas(boolean has) {
        hasCheapReplicas = has;
    }

    /** Sets the time up to which all processes have reported, except for missing ones. */
    public void setReportedUntil(long micros) {
        reportedUntilMicros = micros;
    }

    /** Whether a process with ongoing requests does not report. Those still count as load, but none of them is seen to end. */
    public boolean lacksProcess() {
        return lacksProcess;
    }

    /** Whether delayed reports are arriving. The growth of the counters then says nothing about the present load. */
    public boolean isCatchingUp() {
        return isCatchingUp;
    }

    public void setCatchingUp(boolean is) {
        isCatchingUp = is;
    }

    /**
     * Takes in the totals before a decision.
     *
     * @param integralMicros of the ongoing requests
     * @param terms null if replicas may not be taken away to find a bottleneck
     */
    public void watch(Totals now, long integralMicros, BottleneckWatch.@Nullable Terms terms) {
        lacksProcess = false;
        calls.usual().setOwnShare(chain.isHeldUp() ? 0 : chain.own(1));
        cold.watch(now, () -> usualCallMicros(now.atMicros()));
        calls.setColdShare(cold.share());
        boolean wasContended = capacity.limit() == SlotLimit.CONTENTION;
        Step step = advance(now, integralMicros);
        if (step != null && isStepComplete) {
            calls.add(step.window(), chain.isHindered());
            Capacity learner = ceilings != null && calls.actor().lanes() == 0 ? ceilings : capacity;
            if (chain.isHeldUp() || (chain.isHindered() && step.window().answers() == 0)) {
                learner.interrupt();
            } else {
                learner.watch(step.withWork(chain.own(1)), slowdown(), bottleneck.limit() == Trial.NONE);
            }
            chooseCapacity();
        }
        isStepComplete |= step != null;
        ActorWindows windows = capacity instanceof ActorWindows its ? its : null;
        Totals own = windows == null ? now : windows.withOwnWork(now);
        // Slots are tested before replicas, and never both together.
        if (capacity.isOnTrial() && !(wasContended && bottleneck.finding().isPresent())) {
            bottleneck.standBack();
        } else if (chain.isHindered() || calls.states().anyIsSick() || (windows != null && !windows.hasLanes())) {
            bottleneck.onlyMeasure(own);
        } else if (cold.areUnderWay()) {
            bottleneck.interrupt();
        } else {
            boolean mayExperiment = !capacity.isOnTrial() && !areSlotsGrowing();
            int slots = windows == null ? capacity.present() : windows.reach();
            bottleneck.watch(own, slots, mayExperiment ? terms : null);
        }
    }

    /** Takes in totals that lack a process that does not report. They show a stall, but would mislead any trial. */
    public void watchIncomplete(Totals now, long integralMicros) {
        advance(now, integralMicros);
        isStepComplete = false;
        lacksProcess = true;
        hasQueue = false;
        bottleneck.interrupt();
    }

    private @Nullable Step advance(Totals now, long integralMicros) {
        hasQueue = now.queued() > 0;
        replicas = now.replicas();
        if (calls.haveWindows() || hasQueue || latestOfActors != null) {
            latestOfActors = latestOfActors == null ? new KeptTotals() : latestOfActors;
            latestOfActors.set(now);
        }
        Step step = stepTo(now);
        if (step != null) {
            long ofStalledReplicas = stall.isOn()
                    ? 0
                    : Math.round(1e6
                            * step.window().seconds()
                            * Math.min(capacity.stalledCalls(), step.window().ongoing()));
            long demand = withoutStallsAndWarmUps(integralMicros, now.atMicros()) - ofStalledReplicas;
            // Calls that compute are work, though none has ended. But the calls of a stall may fill the CPU as they
            // leave.
            boolean computes = step.window().answers() == 0 && capacity.slowdown(replicas) == Slowdown.CPU;
            stall.watch(
                    step,
                    capacity.present(),
                    hasBacklog || computes || capacity.areAllWaitingOnPurpose()
                            ? Double.POSITIVE_INFINITY
                            : capacity.usualSeconds());
            counted.continueFrom(demand, integralMicros - cold.totalMicros(), now.atMicros());
        }
        if (capacity instanceof ActorWindows windows && step != null) {
            windows.measure(step, chain.own(1));
        }
        double level = capacity instanceof ActorWindows windows && requestsOfReplica > 0
                ? windows.asRequests(requestsOfReplica)
                : CountedLoad.MEASURED;
        counted.setLevel(level, integralMicros - cold.totalMicros(), now.atMicros());
        chain.watch(withoutStallsAndWarmUps(integralMicros, now.atMicros()), now.atMicros());
        return step;
    }

    /** Null until the step is long enough. */
    private @Nullable Step stepTo(Totals now) {
        Totals from = stepStart.get();
        long micros = now.atMicros() - from.atMicros();
        if (stepStart.isEmpty() || (from.working() == 0 && micros > 2 * LONGEST_STEP_MICROS && now.queued() > 0)) {
            stepStart.set(now);
        } else if (now.hasNewsSince(from) ? micros >= SHORTEST_STEP_MICROS : isSilence(from, micros)) {
            stepStart.set(now);
            return Step.between(from, now, capacity.present());
        }
        return null;
    }

    /** Totals also stand still while no report arrives, as in a pause of the controller. That does not show that calls hang. */
    private boolean isSilence(Totals from, long micros) {
        return micros >= LONGEST_STEP_MICROS && reportedUntilMicros >= from.atMicros() + SHORTEST_STEP_MICROS;
    }

    /** When to watch again though no report comes. */
    public long dueMicros(long nowMicros) {
        return stall.isOn()
                        || (config.isMeasured() && hasQueue)
                        || capacity.withTrials(1) > 1
                        || calls.states().anyIsSick()
                        || (capacity instanceof ActorWindows windows && windows.hasLoad())
                ? nowMicros + LONGEST_STEP_MICROS
                : bottleneck.dueMicros(nowMicros);
    }

    /** Names why the calls have become slower, as far as their own measurements show it. */
    public Slowdown slowdown() {
        Slowdown inReplicas = capacity.slowdown(replicas);
        if (stall.isOn()) {
            return Slowdown.STALLED;
        } else if (inReplicas == Slowdown.CPU) {
            return Slowdown.CPU;
        } else if (chain.isHindered()) {
            return Slowdown.CALLEE;
        } else if (bottleneck.isTested()) {
            return Slowdown.FULL_BEHIND;
        } else if (cold.share() > 0) {
            return Slowdown.WARMING;
        }
        return inReplicas;
    }

    /** The part of an integral of the ongoing requests that is demand. */
    public long countedMicros(long integralMicros, long nowMicros) {
        return chain.integralMicros(withoutStallsAndWarmUps(integralMicros, nowMicros), nowMicros);
    }

    private long withoutStallsAndWarmUps(long integralMicros, long nowMicros) {
        return counted.integralMicros(integralMicros - cold.totalMicros(), nowMicros);
    }

    /** Whether nothing is answered, or the calls of such a time are still leaving. Nothing may be learned from it. */
    public boolean isStalled() {
        return stall.isOn();
    }

    /** Routers set the messages of such actors aside, so that those may not show as a stall. */
    public boolean areMostActorsSick() {
        return 2 * (calls.states().stuck() + calls.states().suspect()) > replicas;
    }

    /** The time since the last answer. */
    public Silence silence() {
        return stall.silence();
    }

    /** The replicas to have, given those that the load needs: one more is tried for a lasting stall or an unknown limit. */
    public int withTrials(int needed) {
        if (!stall.isOn()) {
            return capacity.withTrials(needed);
        }
        boolean triesOne = stall.hasLastedWithQueue()
                && capacity.mayCureStall()
                && chain.callee() != Callee.FULL
                && !calls.states().anyIsSick();
        return triesOne ? Math.max(needed, stall.replicasBefore() + 1) : needed;
    }

    /** The bottleneck to tell operators of. A server's pages differ so much that slower answers alone are not worth a word. */
    public Optional<Finding> finding() {
        return bottleneck.finding().filter(found -> bottleneck.isTested() || config.kind() != SlotConfig.Kind.SERVER);
    }

    /** How full the replicas are with so many running calls. */
    public Fullness fullness(double running) {
        return capacity.fullness(running, replicas);
    }

    /** The replicas that so many calls would fill if all of them ran, without any headroom. */
    public double replicasFor(double offered) {
        if (capacity instanceof ActorWindows windows) {
            return windows.replicasFor(offered);
        }
        return Math.max(offered / calls.callsPerReplica(capacity.reach()), calls.busyByCpu(offered, config.cpu()));
    }

    /** Whether calls wait for slots that may be added within seconds. */
    public boolean areSlotsGrowing() {
        return (hasQueue || capacity.isOnTrial()) && capacity.canGrow() && !chain.isHeldUp();
    }

    /** Whether those slots would find a CPU, so that no node is needed. */
    public boolean maySlotsClearQueue() {
        return areSlotsGrowing() && slowdown() != Slowdown.CPU;
    }

    public boolean hasQueue() {
        return hasQueue;
    }

    /** Whether calls have waited for a measured slot for more than a moment. */
    public boolean hasLastingQueue() {
        return hasQueue && capacity instanceof AutoSlots auto && auto.isStuck() && chain.callee() != Callee.FULL;
    }

    /** How long its recent calls took at its replicas; 0 if none has ended lately. */
    public long usualCallMicros(long nowMicros) {
        double seconds = calls.usual().recentSeconds();
        return bottleneck.recent(nowMicros).isPresent() && Double.isFinite(seconds) ? Math.round(1e6 * seconds) : 0;
    }

    /** The totals before the present decision. Only with windows, or once something has waited. */
    public Totals latestOfActors() {
        return Objects.requireNonNull(latestOfActors).get();
    }

    /** That ran at the latest decision. */
    public int replicas() {
        return replicas;
    }

    public SlotConfig config() {
        return config;
    }

    public Capacity capacity() {
        return capacity;
    }

    public MeasuredCalls calls() {
        return calls;
    }

    public CpuHeadroom headroom() {
        return calls.headroom();
    }

    public RecentMisses misses() {
        return misses;
    }

    public Outcomes outcomes() {
        return outcomes;
    }

    public void take(HoldUp news, long nowMicros) {
        holdUps.take(
                news,
                misses().counts(nowMicros)
                        .filter(RecentMisses.Counts::isLasting)
                        .isPresent(),
                nowMicros);
    }

    public HoldUps holdUps() {
        return holdUps;
    }

    public QueueAge queueAge() {
        return queueAge;
    }

    public FirstWaits firstWaits() {
        return firstWaits;
    }

    public ChainLoad chain() {
        return chain;
    }

    public ColdCalls cold() {
        return cold;
    }

    /** Whether more replicas bring more answers. */
    public BottleneckWatch bottleneck() {
        return bottleneck;
    }
}
