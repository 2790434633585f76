package io.swell.controller.account;

import io.swell.controller.bottleneck.BottleneckWatch;
import io.swell.controller.load.Totals;
import io.swell.controller.slots.AutoSlots;
import io.swell.controller.slots.CallUse;
import io.swell.controller.slots.Capacity;
import io.swell.controller.slots.CpuHeadroom;
import io.swell.controller.slots.Fullness;
import io.swell.controller.slots.MeasuredCalls;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.slots.SlotConfig;
import io.swell.controller.slots.SlotLimit;
import io.swell.controller.slots.Step;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import org.jspecify.annotations.Nullable;

/** The account of what fills one deployment, be it a service, a worker or a server. Policy, pools and status all read it. One thread only. */
public final class LoadAccount {

    private static final long SHORTEST_STEP_MICROS = 900_000;

    /** Long calls cause no load reports. */
    private static final long LONGEST_STEP_MICROS = 2_500_000;

    private final MeasuredCalls calls = new MeasuredCalls();
    private final ColdCalls cold = new ColdCalls();
    private final BottleneckWatch bottleneck = new BottleneckWatch();

    private SlotConfig config;
    private Capacity capacity;
    private @Nullable Totals stepStart;
    private boolean hasQueue;
    private int replicas;

    public LoadAccount(SlotConfig config) {
        this.config = config;
        this.capacity = Capacity.of(config, calls, null);
    }

    public void reconfigure(SlotConfig changed) {
        if (!changed.equals(config)) {
            config = changed;
            capacity = Capacity.of(changed, calls, capacity);
        }
    }

    /** Takes in what the hosts have measured. */
    public void take(CallUse use) {
        calls.setUse(use);
        if (capacity instanceof AutoSlots auto) {
            auto.adoptFromHosts();
        }
    }

    /** Takes in what a server's node has measured. */
    public void take(ServerUse use, long nowMicros) {
        if (capacity instanceof ServerNodes nodes) {
            nodes.take(use, nowMicros);
        }
    }

    /**
     * Takes in the totals before a decision.
     *
     * @param terms null if replicas may not be taken away to find a bottleneck
     */
    public void watch(Totals now, BottleneckWatch.@Nullable Terms terms) {
        hasQueue = now.queued() > 0;
        replicas = now.replicas();
        cold.watch(now, () -> usualCallMicros(now.atMicros()));
        calls.setColdShare(cold.share());
        // Slots are tested before replicas, and never both together.
        boolean isContended = capacity.limit() == SlotLimit.CONTENTION;
        Step step = stepTo(now);
        if (step != null) {
            calls.add(step.window());
            capacity.watch(step, bottleneck.limit() == null);
        }
        if (capacity.isOnTrial() && !(isContended && bottleneck.finding().isPresent())) {
            bottleneck.standBack();
        } else if (cold.areUnderWay()) {
            bottleneck.interrupt();
        } else {
            bottleneck.watch(
                    now,
                    terms == null || capacity.isOnTrial() || areSlotsGrowing()
                            ? null
                            : terms.withSlots(capacity.present()));
        }
    }

    /** Null until the step is long enough. */
    private @Nullable Step stepTo(Totals now) {
        Totals from = stepStart;
        long micros = from == null ? 0 : now.atMicros() - from.atMicros();
        if (from == null || (from.working() == 0 && micros > 2 * LONGEST_STEP_MICROS && now.queued() > 0)) {
            stepStart = now;
        } else if (micros >= (now.hasNewsSince(from) ? SHORTEST_STEP_MICROS : LONGEST_STEP_MICROS)) {
            stepStart = now;
            return Step.between(from, now, capacity.present());
        }
        return null;
    }

    /** The totals lack the load of a process that does not report. */
    public void interrupt() {
        bottleneck.interrupt();
        hasQueue = false;
        stepStart = null;
    }

    /** When to watch again though no report comes. */
    public long dueMicros(long nowMicros) {
        return config.isMeasured() && stepStart != null && stepStart.queued() > 0
                ? nowMicros + LONGEST_STEP_MICROS
                : bottleneck.dueMicros(nowMicros);
    }

    /** How full the replicas are with so many running calls. */
    public Fullness fullness(double running) {
        return capacity.fullness(running, replicas);
    }

    /** The replicas that so many calls would fill if all of them ran, without any headroom. */
    public double replicasFor(double offered) {
        return Math.max(offered / capacity.reach(), calls.busyByCpu(offered, config.cpu()));
    }

    /** Whether calls wait for slots that may be added within seconds. */
    public boolean areSlotsGrowing() {
        return (hasQueue || capacity.isOnTrial()) && capacity.canGrow();
    }

    /** Whether more slots would find no CPU. */
    public boolean isCpuFull() {
        return calls.waitForCpu() || calls.busyByCpu(calls.use().calls(), config.cpu()) >= Math.max(1, replicas);
    }

    /** Whether calls have waited for a measured slot for more than a moment. */
    public boolean hasLastingQueue() {
        return hasQueue && capacity instanceof AutoSlots auto && auto.isStuck();
    }

    /** How long its recent calls took at its replicas; 0 if none has ended. */
    public long usualCallMicros(long nowMicros) {
        return bottleneck
                .recent(nowMicros)
                .map(recent -> Math.round(1e6 * recent.perRequest(recent.workedSeconds())))
                .orElse(0L);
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

    public ColdCalls cold() {
        return cold;
    }

    /** Whether more replicas bring more answers. */
    public BottleneckWatch bottleneck() {
        return bottleneck;
    }
}
