package io.swell.controller.autoscaling;

import io.swell.controller.autoscaling.adaptive.Facts;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.text.ShortText;
import java.io.Serial;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The policy that decides for one deployment. A custom policy is timed, and its exceptions leave the target as it is: this
 * class is the only one that calls it.
 */
@InternalApi
public final class PolicyInUse {

    /** Longer messages of custom policies are cut: they are in the log, and in answers that must fit Artery's frame. */
    public static final int LONGEST_TEXT = 500;

    private final PolicyLimit limit;
    private AutoscalingPolicy policy;

    /** Decides in place of that policy for jobs with a goal; otherwise null. */
    private @Nullable JobGoalPolicy forJobs;

    /** Null for a policy that comes with Swell. */
    private @Nullable PolicyTimer timer;

    /** Why the policy failed to take in the latest load; then it is not asked. */
    private @Nullable Throwable watchFailure;

    private long dueMicros = Long.MAX_VALUE;
    private boolean sizesColdStart;

    /** A custom policy took too long, or is not asked because it did; the message follows "policy … ". */
    public static final class Overran extends RuntimeException {

        @Serial
        private static final long serialVersionUID = 1L;

        Overran(String message) {
            super(message, null, false, false);
        }
    }

    public PolicyInUse(AutoscalingPolicy policy, PolicyLimit limit) {
        this.limit = limit;
        this.policy = policy;
        this.timer = PolicyNames.isBuiltIn(policy) ? null : new PolicyTimer(limit);
    }

    /** The policy of that name; if there is none, its stand-in fails at each decision and says why. */
    public static PolicyInUse named(String name, PolicyLimit limit) {
        return new PolicyInUse(PolicyNames.policyOrStandIn(name), limit);
    }

    private void replace(AutoscalingPolicy other) {
        policy = other;
        forJobs = null;
        timer = PolicyNames.isBuiltIn(other) ? null : new PolicyTimer(limit);
        watchFailure = null;
        dueMicros = Long.MAX_VALUE;
        sizesColdStart = false;
    }

    private AutoscalingPolicy deciding() {
        return forJobs == null ? policy : forJobs;
    }

    /** Whether it scales so that jobs begin within {@code slo.wait}. */
    public boolean hasJobGoal() {
        return forJobs != null;
    }

    private <T> T call(long nowMicros, Supplier<T> question) {
        return timer == null ? question.get() : timer.call(nowMicros, question);
    }

    /** Shows the load to a policy with a memory, once before each decision. */
    public void watch(AutoscalingContext context, Facts facts, QueueFacts queue) {
        watchFailure = null;
        if (policy instanceof AdaptivePolicy adaptive) {
            adaptive.setQueue(queue);
        }
        if (JobGoalPolicy.replaces(policy, context.config(), queue)) {
            forJobs = forJobs == null ? new JobGoalPolicy(policy, context.with(facts)) : forJobs;
            forJobs.setQueue(queue);
        } else {
            forJobs = null;
        }
        if (deciding() instanceof WatchingPolicy watcher) {
            dueMicros = Long.MAX_VALUE;
            try {
                dueMicros = call(context.nowMicros(), () -> {
                    watcher.watch(context.with(facts));
                    sizesColdStart = watcher.sizesColdStart();
                    return watcher.dueMicros();
                });
            } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
                watchFailure = e;
            }
        }
    }

    /**
     * Asks the policy.
     *
     * @throws Overran if a custom policy takes too long, or is not asked because it did before
     */
    public double desiredReplicas(AutoscalingContext context) {
        if (watchFailure instanceof RuntimeException e) {
            throw e;
        }
        if (watchFailure instanceof Error e) {
            throw e;
        }
        return call(context.nowMicros(), () -> deciding().desiredReplicas(context));
    }

    public PolicyOutlook outlook() {
        return deciding() instanceof PolicyOutlook outlook ? outlook : PolicyOutlook.NONE;
    }

    /** Whether it is a {@link WatchingPolicy} that needs no scaling factors and no delays. */
    public boolean hasMemory() {
        return policy instanceof WatchingPolicy && !(deciding() instanceof BacklogPolicy);
    }

    /** When a policy with a memory must take in the load again; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        return dueMicros;
    }

    /** The numbers behind the answer of a policy with a memory, in words; empty for none. */
    public String followed() {
        try {
            return deciding() instanceof WatchingPolicy watcher ? ShortText.of(watcher.followed(), LONGEST_TEXT) : "";
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            return ShortText.of("it failed to say what it followed: " + e, LONGEST_TEXT);
        }
    }

    /**
     * Replaces the policy.
     *
     * @throws IllegalArgumentException if none has that name; nothing has changed then
     */
    public void change(String name) {
        replace(AutoscalingPolicy.named(name));
    }

    /** Why the configured policy cannot be used; empty if it can. */
    public String trouble() {
        return policy instanceof UnusablePolicy unusable ? unusable.cause() : "";
    }

    public boolean isCustom() {
        return timer != null;
    }

    /** Whether its answer may change with nothing but time. A {@link WatchingPolicy} says itself when. */
    public boolean mayGoByTime() {
        return !hasMemory() && (isCustom() || dueMicros != Long.MAX_VALUE);
    }

    /** Whether it has a state that the next controller continues from. */
    public boolean remembers() {
        return policy instanceof RememberingPolicy;
    }

    /** See {@link WatchingPolicy#sizesColdStart}. */
    public boolean sizesColdStart() {
        return sizesColdStart;
    }

    /** Its state for the next controller; empty if it has none, fails, takes too long or returns too much. */
    public Optional<byte[]> state(long nowMicros) {
        if (!(policy instanceof RememberingPolicy remembering)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(call(nowMicros, remembering::state))
                    .filter(state -> state.length <= RememberingPolicy.MOST_BYTES)
                    .map(byte[]::clone); // the policy may change its array and return it again
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError _) {
            return Optional.empty();
        }
    }

    /**
     * Continues from the state of an earlier policy of the same class.
     *
     * @return false if it cannot; then a new policy has begun
     */
    public boolean restore(byte[] state, AutoscalingConfig config, int slots, long nowMicros) {
        if (policy instanceof RememberingPolicy remembering) {
            try {
                return call(nowMicros, () -> {
                    boolean fits = remembering.fits(state, config, slots);
                    if (fits) {
                        remembering.restore(state);
                    }
                    return fits;
                });
            } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError _) {
                replace(PolicyNames.policyOrStandIn(config.policy()));
            }
        }
        return false;
    }
}
