package io.swell.controller.autoscaling.panic;

import io.swell.controller.load.WholeReplicas;
import org.jspecify.annotations.Nullable;

/**
 * Sizes by two windows. Normally the long window decides. In a panic the short one may raise the number, which never
 * falls then. A panic begins when the short window needs a multiple of the ready replicas, and ends some time after it
 * last did.
 *
 * <pre>
 * ready   = max(1, replicas ready)
 * wanted  = ceil(load / target), at least floor(ready / maxScaleDownRate), at most ceil(ready × maxScaleUpRate);
 *           while replicas start or drain, neither limit moves the target the other way
 * panics  = ceil(short load / target) / ready ≥ panicThreshold, before those limits
 * desired = wanted by the long window; in a panic the largest number wanted by either since it began
 * </pre>
 *
 * A new decider with more than one ready replica starts in panic, so that a restart removes no replicas.
 */
public final class PanicDecider {

    private static final long NEVER = Long.MIN_VALUE;

    /** Width of a slot of the scale-down delay; Knative's decision interval. */
    private static final long SLOT_MICROS = 2_000_000;

    private final @Nullable SlidingMaximum delay;
    private final PanicSettings settings;
    private long panickedMicros = NEVER;
    private int highest;

    /**
     * Starts a decider.
     *
     * @param ready replicas that are ready now
     */
    public PanicDecider(PanicSettings settings, long nowMicros, int ready) {
        this.settings = settings;
        this.delay = settings.scaleDownDelayMicros() == 0
                ? null
                : new SlidingMaximum((int) ((settings.scaleDownDelayMicros() + SLOT_MICROS - 1) / SLOT_MICROS));
        if (ready > 1) {
            panickedMicros = nowMicros;
            highest = ready;
        }
    }

    /** Counts an earlier target as a decision of now, so that the scale-down delay keeps it. */
    public void seed(long nowMicros, int current) {
        if (delay != null) {
            delay.record(Math.floorDiv(nowMicros, SLOT_MICROS), current);
        }
    }

    /** Decides when all replicas of the target are ready. */
    public int decide(long nowMicros, int ready, double stable, double panic, boolean reachable) {
        return decide(nowMicros, ready, ready, stable, panic, reachable);
    }

    /**
     * Decides. Not to be called without data.
     *
     * @param current present target
     * @param stable load over the long window
     * @param panic load over the short window
     * @param reachable whether the deployment can be called; if not, no limit or delay slows its downscale
     */
    public int decide(long nowMicros, int readyReplicas, int current, double stable, double panic, boolean reachable) {
        int ready = Math.max(1, readyReplicas);
        int panicWants = WholeReplicas.up(panic / settings.target());
        int calmReplicas = limited(WholeReplicas.up(stable / settings.target()), ready, current, reachable);
        int panicReplicas = limited(panicWants, ready, current, reachable);
        notePanic(nowMicros, (double) panicWants / ready >= settings.panicThreshold());
        int desired = calmReplicas;
        if (isPanicking()) {
            highest = Math.max(highest, Math.max(calmReplicas, panicReplicas));
            desired = highest;
        }
        return reachable && delay != null ? delay.record(Math.floorDiv(nowMicros, SLOT_MICROS), desired) : desired;
    }

    public boolean isPanicking() {
        return panickedMicros != NEVER;
    }

    /** When the threshold was last passed; only in a panic. */
    long panickedMicros() {
        return panickedMicros;
    }

    /** The most replicas wanted in this panic; 0 outside one. */
    int highest() {
        return highest;
    }

    private void notePanic(long nowMicros, boolean isOverThreshold) {
        if (isOverThreshold) {
            panickedMicros = nowMicros;
        } else if (isPanicking() && panickedMicros + settings.panicHoldMicros() < nowMicros) {
            panickedMicros = NEVER;
            highest = 0;
        }
    }

    /**
     * The upper limit overrides the lower one, and the activation scale overrides both. Limits are rounded as in
     * Knative, where 1.1 times 100 replicas are 111.
     */
    private int limited(int wanted, int ready, int current, boolean reachable) {
        int least = reachable ? Math.min((int) (ready / settings.maxScaleDownRate()), current) : 0;
        int most = Math.max((int) Math.ceil(settings.maxScaleUpRate() * ready), current);
        int limited = Math.min(Math.max(wanted, least), most);
        return settings.activationScale() > 1 && wanted > 0 ? Math.max(limited, settings.activationScale()) : limited;
    }
}
