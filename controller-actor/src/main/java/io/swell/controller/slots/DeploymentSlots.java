package io.swell.controller.slots;

import io.swell.controller.load.Totals;
import io.swell.controller.load.Window;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Knows how many calls one deployment's replicas can take, and how much of their CPU they use. One thread only. */
public final class DeploymentSlots {

    /** Share of its reserved CPU at which a replica is full. */
    private static final double FULL_CPU = 0.9;

    /** CPU use beyond this for each running call is a replica's own work, which more replicas would only multiply. */
    private static final double MOST_CPU_PER_CALL = 4;

    /** Calls that wait for a CPU for this share of their time would look contended in a trial. They need replicas, not a ceiling. */
    private static final double MISLEADING_CPU_WAIT = 0.15;

    private static final long SHORTEST_WINDOW_MICROS = 900_000;

    /** Long calls cause no load reports. */
    private static final long LONGEST_WINDOW_MICROS = 2_500_000;

    /** Within this time, hosts report their use, and callers use new slots. */
    private static final double REPORT_SECONDS = 5;

    /** Slots grow only when calls end, which may take longer than a node needs to start. */
    private static final double LONGEST_GROWTH_SECONDS = 60;

    /** Within this time a pool has opened its connections again after an outage, and hosts have reported that. */
    private static final double POOL_OPENING_SECONDS = 20;

    /** Begins a saved state: "slo" and the number of its format. */
    private static final int FORMAT = 0x736c6f01;

    private final SlotConfig config;
    private final CallProfile profile = new CallProfile();
    private CpuHeadroom headroom = new CpuHeadroom();
    private final CallHeap heap = new CallHeap();

    /** Null for a fixed number. */
    private final @Nullable MeasuredSlots measured;

    /** Takes the place of all that is measured here, if the deployment is a server. */
    private ServerNodes server = new ServerNodes();

    private CallUse use = CallUse.NONE;
    private @Nullable Totals last;
    private double unmeasuredSeconds;

    /** For how long calls have been queued without a rise of the slots. */
    private double stuckSeconds;

    /** For how long hosts have seen calls wait for a connection, while others were answered. */
    private double poolWaitSeconds;

    private boolean hasQueue;
    private int replicas;
    private double coldShare;

    public DeploymentSlots(SlotConfig config) {
        this.config = config;
        this.measured = config.isMeasured() ? new MeasuredSlots(config.most()) : null;
    }

    /** Another configuration is measured anew, but from the present slots: five would stall a busy service. */
    public DeploymentSlots with(SlotConfig changed) {
        if (changed.equals(config)) {
            return this;
        }
        DeploymentSlots next = new DeploymentSlots(changed);
        next.server = server;
        next.headroom = headroom;
        if (next.measured != null) {
            next.measured.adopt(present());
        }
        return next;
    }

    public SlotConfig config() {
        return config;
    }

    public CallProfile profile() {
        return profile;
    }

    public CpuHeadroom headroom() {
        return headroom;
    }

    public CallUse use() {
        return server.summary()
                .map(nodes -> new CallUse(nodes.cpu(), 0, 0, 0, 0))
                .orElse(use);
    }

    public ServerNodes server() {
        return server;
    }

    /** The nodes that a server's load fills, without what a warm-up adds. */
    public double busyNodes(ServerNodes.Summary nodes) {
        return (1 - coldShare) * nodes.busy();
    }

    /** Sets the share of the calls' time that is due to a warm-up. Such calls say nothing about the slots or the CPU that are needed. */
    public void setColdShare(double share) {
        coldShare = share;
    }

    /** Takes in what the hosts have measured. */
    public void setUse(CallUse latest) {
        use = latest;
        if (measured != null && !profile.isMeasured()) {
            measured.adopt(latest.measuredSlots());
        }
    }

    /**
     * Takes in the totals before a decision.
     *
     * @param mayTry false while the concurrency is limited or tested in another way
     */
    public void watch(Totals now, boolean mayTry) {
        if (server.summary().isPresent() || (measured == null && use.calls() == 0)) {
            hasQueue = false;
            last = null; // nothing to learn, as for most deployments of a large cluster
            return;
        }
        hasQueue = now.queued() > 0;
        replicas = now.replicas();
        Totals before = last;
        if (before == null
                || (before.working() == 0
                        && now.atMicros() - before.atMicros() > 2 * LONGEST_WINDOW_MICROS
                        && now.queued() > 0)) {
            last = now;
        } else if (now.atMicros() - before.atMicros()
                >= (now.hasNewsSince(before) ? SHORTEST_WINDOW_MICROS : LONGEST_WINDOW_MICROS)) {
            last = now;
            Window window = Window.between(before, now, before.queued() > 0 && isFull(now));
            if (coldShare == 0 || !profile.isMeasured()) {
                profile.add(window, use);
            }
            if (measured != null && now.replicas() > 0) {
                measure(measured, evenedOut(window, before, now), before, now, mayTry);
            }
        }
    }

    /**
     * Handles report only when a call begins or ends, so the time of long calls arrives in lumps, which would look like more calls than
     * slots. While most calls outlast a window, their number at its two ends is the better measure.
     */
    private static Window evenedOut(Window window, Totals from, Totals to) {
        if (2 * (window.answers() + window.failures()) >= from.working()) {
            return window;
        }
        return new Window(
                window.seconds(),
                window.arrivals(),
                window.answers(),
                window.failures(),
                window.seconds() * (from.queued() + to.queued()) / 2,
                window.seconds() * (from.working() + to.working()) / 2,
                window.isSaturated());
    }

    private boolean isFull(Totals now) {
        return now.queued() > 0 && now.working() >= 0.8 * present() * now.replicas();
    }

    private void measure(MeasuredSlots slots, Window window, Totals before, Totals now, boolean mayTry) {
        int earlier = slots.present();
        stuckSeconds = now.queued() > 0 ? stuckSeconds + window.seconds() : 0;
        if (!profile.isMeasured()) {
            unmeasuredSeconds += window.isSaturated() ? window.seconds() : 0;
            return;
        }
        heap.observe(use.heap(), window.seconds());
        slots.fit(profile.isMature() || use.cpu() > config.cpu() / 4 ? fitting() : Integer.MAX_VALUE, heap.slots());
        if (use.poolSlots() == 0) {
            poolWaitSeconds = 0;
        } else if (window.answers() > 0) {
            poolWaitSeconds += window.seconds();
            if (poolWaitSeconds > POOL_OPENING_SECONDS) {
                slots.doubtConcurrencyAbove(use.poolSlots());
            }
            slots.fitPool(use.poolSlots());
        }
        double drainSeconds = window.seconds() * now.queued() / Math.max(0, before.queued() - now.queued());
        slots.watch(window, now.replicas(), mayTry ? drainSeconds : 0, mayTry && coldShare == 0 && !waitForCpu());
        stuckSeconds = slots.present() > earlier ? 0 : stuckSeconds;
    }

    private boolean waitForCpu() {
        return use.waitingForCpu() > MISLEADING_CPU_WAIT * use.calls();
    }

    /** Whether more slots would find no CPU. */
    public boolean isCpuFull() {
        return waitForCpu() || busyByCpu(use.calls()) >= Math.max(1, replicas);
    }

    private boolean canMeasure() {
        return profile.isMeasured() || unmeasuredSeconds < REPORT_SECONDS;
    }

    /** The totals lack the load of a process that does not report. */
    public void interrupt() {
        hasQueue = false;
        last = null;
    }

    /** When to watch again though no report comes. */
    public long dueMicros(long nowMicros) {
        return measured != null && last != null && last.queued() > 0
                ? nowMicros + LONGEST_WINDOW_MICROS
                : Long.MAX_VALUE;
    }

    /** The calls that a replica takes now. */
    public int present() {
        if (server.summary().isPresent()) {
            return server.slots();
        }
        return measured == null ? config.most() : measured.present();
    }

    /** The same without slots that are on trial. The present load gets its replicas by this number. */
    public int proven() {
        return isOnTrial() && measured != null ? measured.proven() : present();
    }

    /** The calls that a replica would take if they came. The reserve for later load is planned with this number. */
    public int reach() {
        return measured != null && canMeasure() && server.summary().isEmpty() ? measured.reach() : present();
    }

    /** The same at the present {@link #limit}, which may be a passing one. */
    public int most() {
        return measured != null && canMeasure() && server.summary().isEmpty() ? measured.most() : present();
    }

    /** The slots that suit the CPU use of its calls, without any bound. */
    public int fitting() {
        return profile.slotsFor(config.cpu() > 0 ? config.cpu() : 1);
    }

    public SlotLimit limit() {
        return measured == null ? SlotLimit.FIXED : measured.limit();
    }

    public boolean isOnTrial() {
        return measured != null && measured.isOnTrial();
    }

    /** Whether calls wait for slots that may be added within seconds. */
    public boolean areGrowing() {
        return measured != null
                && (hasQueue || measured.isOnTrial())
                && stuckSeconds < Math.min(LONGEST_GROWTH_SECONDS, REPORT_SECONDS + 3 * measured.usualSeconds())
                && canMeasure()
                && present() < most();
    }

    /** Whether calls have waited for a slot for more than a moment. */
    public boolean hasLastingQueue() {
        return hasQueue && stuckSeconds > 0;
    }

    /** That ran when it last looked. */
    public int replicas() {
        return replicas;
    }

    /** The replicas that so many running calls fill: their slots or their CPU, whichever is fuller. */
    public double busyReplicas(double calls) {
        return Math.max(calls / reach(), busyByCpu(calls));
    }

    /** The same by their CPU alone. */
    public double busyByCpu(double calls) {
        return config.cpu() == 0
                ? 0
                : Math.min((1 - coldShare) * use.cpu(), MOST_CPU_PER_CALL * Math.max(1, config.cpu()) * calls)
                        / (FULL_CPU * config.cpu());
    }

    /** Puts what was measured in front of a policy's state. */
    public byte[] saveWith(byte[] policy) {
        if (measured == null) {
            return policy;
        }
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + MeasuredSlots.SAVED_BYTES + policy.length)
                .putInt(FORMAT);
        measured.save(out);
        return out.put(policy).array();
    }

    /** Continues from the result of {@link #saveWith}, and returns the policy's state. */
    public byte[] restoreFrom(byte[] saved) {
        int own = Integer.BYTES + MeasuredSlots.SAVED_BYTES;
        ByteBuffer in = ByteBuffer.wrap(saved);
        if (saved.length < own || in.getInt() != FORMAT) {
            return saved;
        }
        if (measured != null) {
            measured.restore(in);
        }
        return Arrays.copyOfRange(saved, own, saved.length);
    }
}
