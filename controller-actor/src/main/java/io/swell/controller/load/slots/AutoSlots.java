package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.shared.load.Part;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The capacity of replicas with {@code max-ongoing-requests = auto}: gives {@link MeasuredSlots} the limits that hosts have measured. */
public final class AutoSlots implements Capacity {

    /** Within this time, hosts report their use, and callers use new slots. */
    private static final double REPORT_SECONDS = 5;

    /** Slots grow only when calls end, which may take longer than a node needs to start. */
    private static final double LONGEST_GROWTH_SECONDS = 60;

    /** Within this time a pool has opened its connections again after an outage, and hosts have reported that. */
    private static final double POOL_OPENING_SECONDS = 20;

    /** Begins a saved state: "slo" and the number of its format. */
    private static final int FORMAT = 0x736c6f01;

    private final SlotConfig config;
    private final MeasuredCalls calls;
    private final MeasuredSlots slots;
    private final CallHeap heap = new CallHeap();

    private double unmeasuredSeconds;

    /** For how long calls have been queued without a rise of the slots. */
    private double stuckSeconds;

    /** For how long hosts have seen calls wait for a connection, while others were answered. */
    private double poolWaitSeconds;

    /** @param found the slots of the previous configuration: five would stall a busy service */
    public AutoSlots(SlotConfig config, MeasuredCalls calls, int found) {
        this.config = config;
        this.calls = calls;
        this.slots = new MeasuredSlots(config.most(), calls.usual());
        slots.adopt(found);
    }

    /** A new controller continues from the slots that the hosts have. */
    public void adoptFromHosts() {
        if (!calls.profile().isMeasured() && !calls.areUncapped()) {
            slots.adopt(use().measuredSlots());
        }
    }

    @Override
    public void watch(Step step, Slowdown cause, boolean mayTry) {
        if (step.to().replicas() == 0) {
            return;
        }
        ThroughputWindow window = step.evenedOut();
        int earlier = slots.present();
        slots.keepOnlyCeilings(calls.areUncapped());
        stuckSeconds = step.to().queued() > 0 ? stuckSeconds + window.seconds() : 0;
        if (!calls.profile().isMeasured()) {
            unmeasuredSeconds += window.isSaturated() ? window.seconds() : 0;
            return;
        }
        fitHosts(window);
        slots.watch(window, step.to().replicas(), mayTry ? step.drainSeconds() : 0, mayTry && !cause.misleadsTrials());
        stuckSeconds = slots.present() > earlier ? 0 : stuckSeconds;
    }

    @Override
    public void interrupt() {
        slots.interrupt();
    }

    private void fitHosts(ThroughputWindow window) {
        CallUse use = use();
        heap.observe(use.heap(), window.seconds());
        boolean isCpuKnown = calls.profile().isMature() || use.cpu() > config.cpu() / 4;
        slots.fit(isCpuKnown ? calls.profile().slotsFor(config.cpu()) : Integer.MAX_VALUE, heap.slots());
        if (use.poolSlots() == 0) {
            poolWaitSeconds = 0;
        } else if (window.answers() > 0) {
            poolWaitSeconds += window.seconds();
            if (poolWaitSeconds > POOL_OPENING_SECONDS) {
                slots.doubtConcurrencyAbove(use.poolSlots());
            }
            slots.fitPool(use.poolSlots());
        }
    }

    private boolean canMeasure() {
        return calls.profile().isMeasured() || unmeasuredSeconds < REPORT_SECONDS;
    }

    @Override
    public int present() {
        return slots.present();
    }

    @Override
    public int proven() {
        return slots.proven();
    }

    @Override
    public int reach() {
        return canMeasure() ? slots.reach() : present();
    }

    /** The slots at the present {@link #limit}, which may be a passing one. */
    public int most() {
        return canMeasure() ? slots.most() : present();
    }

    /** Calls beyond the slots have begun before a cut, or are an error of the means. */
    @Override
    public Fullness fullness(double running, int replicas) {
        return calls.fullness(Math.min(running, (double) present() * replicas), replicas, reach(), config.cpu());
    }

    @Override
    public Slowdown slowdown(int replicas) {
        Slowdown seen = calls.slowdown(replicas, config.cpu());
        boolean isAtCeiling = isStuck() && limit() == SlotLimit.CONTENTION && present() >= most();
        return seen == Slowdown.NONE && isAtCeiling ? Slowdown.FULL_IN_JVM : seen;
    }

    @Override
    public Part causeOfWaits() {
        if (awaited() != Part.UNKNOWN) {
            return awaited();
        }
        return switch (limit()) {
            case CONTENTION -> slots.areFittedToPool() ? Part.CONNECTIONS : Part.UNKNOWN;
            case CPU -> Part.CPU;
            default -> calls.isLimitedByActor(present()) ? Part.ACTOR : Part.LIMIT;
        };
    }

    @Override
    public Part awaited() {
        return calls.awaited();
    }

    @Override
    public double usualSeconds() {
        return calls.usual().expectedSeconds();
    }

    @Override
    public CallUse use() {
        return calls.use();
    }

    @Override
    public SlotLimit limit() {
        return slots.limit();
    }

    @Override
    public boolean isContended() {
        return slots.isContended();
    }

    @Override
    public boolean isOnTrial() {
        return slots.isOnTrial();
    }

    @Override
    public boolean canGrow() {
        return stuckSeconds
                        < Math.min(
                                LONGEST_GROWTH_SECONDS,
                                REPORT_SECONDS
                                        + UsualTime.OVERDUE * calls.usual().unhinderedSeconds())
                && present() < most();
    }

    /** Whether the latest step had a queue, and added no slot. */
    public boolean isStuck() {
        return stuckSeconds > 0;
    }

    /** Puts measured slots in front of a policy's state. */
    public static byte[] save(Capacity capacity, byte[] policy) {
        if (!(capacity instanceof AutoSlots auto)) {
            return policy;
        }
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + MeasuredSlots.SAVED_BYTES + policy.length)
                .putInt(FORMAT);
        auto.slots.save(out);
        return out.put(policy).array();
    }

    /** Continues from the result of {@link #save}, and returns the policy's state. */
    public static byte[] restore(Capacity capacity, byte[] saved) {
        int own = Integer.BYTES + MeasuredSlots.SAVED_BYTES;
        ByteBuffer in = ByteBuffer.wrap(saved);
        if (saved.length < own || in.getInt() != FORMAT) {
            return saved;
        }
        if (capacity instanceof AutoSlots auto) {
            auto.slots.restore(in);
        }
        return Arrays.copyOfRange(saved, own, saved.length);
    }
}
