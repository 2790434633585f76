package io.swell.controller.decision;

import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.controller.autoscaling.metric.RecordedMetrics;
import io.swell.controller.decision.Budgets.SharedBudget;
import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.chain.Chains;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ControllerSettings;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The autoscaler's table of all deployments, which also knows those that need a decision. */
final class ScaledDeployments {

    private final ControllerSettings settings;
    private final ClusterLoad load;
    private final PolicyLimit limit;
    /** Null for ordinals of deployments that do not exist. */
    private final List<@Nullable Scaled> byOrdinal = new ArrayList<>();

    /** Deployments that are declared alike share their rules, to save memory. */
    private final Map<Declared, DecisionRules> sharedRules = new HashMap<>();

    /** By ordinal, the time before which its window takes no sample. To ask the windows would take a third of the time of a report. */
    private long[] nextSampleMicros = {};

    private final Queue<Scaled> dirty = new ArrayDeque<>();
    private final DueDeployments<Scaled> due = new DueDeployments<>();

    ScaledDeployments(ControllerSettings settings, ClusterLoad load, PolicyLimit limit) {
        this.settings = settings;
        this.load = load;
        this.limit = limit;
    }

    /** One deployment with what the {@link Autoscaler} needs for its next decision. */
    static final class Scaled implements Chains.Member {
        final DeploymentScaler state;
        final DeploymentLoad load;
        private final DueDeployments.Slot<Scaled> slot = new DueDeployments.Slot<>(this);
        RecordedMetrics metrics = RecordedMetrics.NONE;
        /** Null for a policy without a state. */
        PolicyStates.@Nullable Keeper keeper;

        int running;

        /** What the fleet and the routers were last told of its actors. The terms are null until it has had any. */
        int needed;

        int mostBusyActors;
        double shareForBatch;

        @Nullable
        IdleTerms idleTerms;

        int slots;
        private boolean isDirty;
        private boolean isPostponed;
        private long decidedMicros = Long.MIN_VALUE;
        private int decidedOngoing;
        private int decidedQueued;
        /** Null without a budget. */
        @Nullable
        SharedBudget budget;

        Scaled(DeploymentScaler state, DeploymentLoad load) {
            this.state = state;
            this.load = load;
        }

        @Override
        public DeploymentLoad load() {
            return load;
        }

        @Override
        public LoadAccount account() {
            return state.account();
        }

        @Override
        public int running() {
            return running;
        }

        @Override
        public int reachableReplicas() {
            return state.reachableReplicas();
        }

        @Override
        public Link.Limit limit() {
            if (account().isStalled()) {
                return Link.Limit.STALLED;
            }
            return running < state.target() ? Link.Limit.STARTING : state.limit();
        }
    }

    private record Declared(AutoscalingConfig config, int slots) {}

    /** See {@link Autoscaler#deploy}. */
    Scaled deploy(DeploymentId deployment, AutoscalingConfig config, int slots, long nowMicros) {
        Scaled known = find(deployment);
        if (known != null) {
            known.state.reconfigure(config, slots, nowMicros);
            nextSampleMicros[known.load.ordinal()] = Long.MIN_VALUE;
            return known;
        }
        DecisionRules rules = sharedRules.computeIfAbsent(
                new Declared(config, slots),
                first -> DecisionRules.of(config, slots, DecisionRules.micros(settings.evaluationInterval())));
        DeploymentScaler state = new DeploymentScaler(
                deployment, rules, PolicyInUse.named(config.policy(), limit), settings.decisionHistory());
        Scaled added = new Scaled(state, load.load(deployment));
        while (byOrdinal.size() <= added.load.ordinal()) {
            byOrdinal.add(null);
        }
        byOrdinal.set(added.load.ordinal(), added);
        if (nextSampleMicros.length < byOrdinal.size()) {
            nextSampleMicros = Arrays.copyOf(nextSampleMicros, 2 * byOrdinal.size());
        }
        nextSampleMicros[added.load.ordinal()] = Long.MIN_VALUE;
        return added;
    }

    /** Removes a deployment. Load reports for it no longer lead to decisions. */
    @Nullable
    Scaled remove(DeploymentId deployment) {
        Scaled known = find(deployment);
        if (known != null) {
            byOrdinal.set(known.load.ordinal(), null);
            load.release(deployment);
            due.schedule(known.slot, DueDeployments.NEVER);
            dirty.remove(known);
            sharedRules.clear(); // or they would pile up while deployments come and go
        }
        return known;
    }

    @Nullable
    Scaled find(DeploymentId deployment) {
        DeploymentLoad known = load.find(deployment);
        return known == null ? null : at(known.ordinal());
    }

    @Nullable
    Scaled at(int ordinal) {
        return ordinal < byOrdinal.size() ? byOrdinal.get(ordinal) : null;
    }

    /** @throws IllegalArgumentException if it was never deployed */
    Scaled get(DeploymentId deployment) {
        Scaled scaled = find(deployment);
        if (scaled == null) {
            throw new IllegalArgumentException("deployment must have been deployed, was: " + deployment);
        }
        return scaled;
    }

    /** Notes the load before a report changes it. */
    void sample(int ordinal, long nowMicros) {
        Scaled scaled =
                ordinal < nextSampleMicros.length && nowMicros >= nextSampleMicros[ordinal] ? at(ordinal) : null;
        if (scaled != null) {
            scaled.state.sample(nowMicros, load.integralMicros(ordinal, nowMicros));
            nextSampleMicros[ordinal] = scaled.state.nextSampleMicros();
        }
    }

    /** A decision is due. */
    void touch(Scaled scaled) {
        if (!scaled.isDirty) {
            scaled.isDirty = true;
            dirty.add(scaled);
        }
    }

    /**
     * The load has changed, or the processes that report it. Handles may report load for a deployment that does not exist.
     *
     * @param pauseMicros least time between two decisions, unless the load or the queue has more than doubled; halved while calls wait
     */
    void loadChanged(int ordinal, long pauseMicros, long nowMicros) {
        Scaled scaled = at(ordinal);
        if (scaled == null) {
            return;
        }
        long earliest = scaled.decidedMicros + (scaled.load.queued() > 0 ? pauseMicros / 2 : pauseMicros);
        if (nowMicros >= earliest
                || scaled.load.ongoing() > 2L * scaled.decidedOngoing
                || scaled.load.queued() > 2L * scaled.decidedQueued) {
            touch(scaled);
        } else if (!scaled.isPostponed) {
            scaled.isPostponed = true;
            due.schedule(scaled.slot, Math.min(earliest, scaled.state.dueMicros()));
        }
    }

    /** Schedules the decision that is due next though nothing happens. */
    void decided(Scaled scaled, long nowMicros) {
        scaled.isPostponed = false;
        scaled.decidedMicros = nowMicros;
        scaled.decidedOngoing = scaled.load.ongoing();
        scaled.decidedQueued = scaled.load.queued();
        due.schedule(scaled.slot, scaled.state.dueMicros());
    }

    void touchDue(long nowMicros) {
        due.takeDue(nowMicros, this::touch);
    }

    boolean isSettled() {
        return dirty.isEmpty();
    }

    /** The next deployment for which a decision is due; null for none. */
    @Nullable
    Scaled next() {
        Scaled next = dirty.poll();
        if (next != null) {
            next.isDirty = false;
        }
        return next;
    }

    /** When the next decision is due; {@link DueDeployments#NEVER} for none. */
    long dueMicros() {
        return dirty.isEmpty() ? due.nextMicros() : Long.MIN_VALUE;
    }

    void forEach(Consumer<Scaled> each) {
        byOrdinal.stream().filter(Objects::nonNull).forEach(each);
    }
}
