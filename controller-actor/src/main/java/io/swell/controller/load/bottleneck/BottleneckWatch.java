package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Trial;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Detects when more concurrency no longer raises one deployment's throughput. It always looks for {@link Evidence}. With
 * {@code stop-at-bottleneck} it also runs an {@link Experiment}, on evidence or on {@link Suspicion}.
 *
 * <p>Heavier requests look like evidence too. So without an experiment, a finding limits nothing until more replicas have failed to raise the
 * throughput. Even then, requests may have got heavier just as those came, so after each pause nodes are bought for a third more. One thread
 * only.
 */
public final class BottleneckWatch {

    private static final long WINDOW_MICROS = 5_000_000;

    /** Shorter, so that an experiment notices a fall soon. */
    private static final long EXPERIMENT_WINDOW_MICROS = 1_500_000;

    /** A smaller rise of concurrency would let noise refute a real bottleneck. */
    private static final double LEAST_RISE = 1.2;

    /**
     * What an experiment may do.
     *
     * @param leastReplicas that the deployment must keep; at least 1
     * @param pauseMicros least time between two changes
     * @param isGrowing whether more replicas are on their way
     */
    public record Terms(int leastReplicas, long pauseMicros, boolean isGrowing) {}

    private final Windows windows = new Windows();
    private final Suspicion suspicion = new Suspicion();

    private @Nullable Finding finding;
    private @Nullable Experiment experiment;

    /** Tests a finding with more replicas: after 1, 5, 21 and 85 minutes, so that few nodes are bought before an operator has seen the alert. */
    private final Trial doubt = new Trial(60, Double.POSITIVE_INFINITY);

    /** The fewest replicas since the finding. */
    private int fewestReplicas;

    private long windowMicros;

    /**
     * Takes in the totals before a decision.
     *
     * @param slots of a replica
     * @param terms null if no experiment may run
     */
    public void watch(Totals now, int slots, @Nullable Terms terms) {
        if (terms == null) {
            experiment = null;
        } else {
            suspicion.watch(now, terms.isGrowing());
        }
        int closed = windows.add(now, experiment == null ? WINDOW_MICROS : EXPERIMENT_WINDOW_MICROS);
        if (closed == 0) {
            return;
        }
        windowMicros = now.atMicros();
        // The earlier of two windows is from before a change of replicas.
        ThroughputWindow latest = ThroughputWindow.sum(windows.newest(closed));
        if (experiment != null) {
            experiment.watch(latest, now.replicas());
            follow(experiment);
            return;
        }
        finding = finding == null ? Evidence.in(windows).orElse(null) : checked(finding);
        test(latest, now.replicas());
        if (terms != null) {
            considerExperiment(latest, slots, terms);
        }
    }

    /** The first try is that of the policy, which adds replicas by itself. */
    private void test(ThroughputWindow latest, int replicas) {
        doubt.add(latest, true);
        if (finding == null) {
            doubt.lift();
        } else if (doubt.phase() == Trial.Phase.OPEN) {
            doubt.tryMore(Trial.NONE, finding.more(), 0);
            fewestReplicas = replicas;
            if (haveReplicasFailed(finding)) {
                doubt.hold(0);
            }
        } else if (doubt.phase() == Trial.Phase.HOLD) {
            if (doubt.isDue()) {
                doubt.hold(replicas + (replicas + 2) / 3);
            }
        } else if (replicas <= fewestReplicas) {
            fewestReplicas = replicas;
            doubt.measureAfter(0);
        } else if (doubt.measured().seconds() >= UsualTime.RECENT_SECONDS && hasRisen(windows.recent())) {
            doubt.hold(0);
        }
    }

    /** Whether replicas were added while the deployment was at its limit already, and the calls that they let in brought no throughput. */
    private boolean haveReplicasFailed(Finding found) {
        ThroughputWindow before = windows.beforeGrowth(
                        (1 + Evidence.REACH) * found.more().seconds())
                .filter(window -> window.isSaturated()
                        || window.work() > Finding.LEAST_RISE * found.fewer().work())
                .filter(window ->
                        window.atOnce() * Finding.LEAST_RISE <= found.more().atOnce())
                .reduce(ThroughputWindow.EMPTY, ThroughputWindow::plus);
        return before.answers() >= Evidence.LEAST_ANSWERS && new Finding(before, found.more()).isLikely();
    }

    private boolean hasRisen(ThroughputWindow present) {
        return present.answers() > 0
                && present.atOnce() >= LEAST_RISE * doubt.before().atOnce();
    }

    /** The finding with the present numbers; null if it is no longer true. */
    private @Nullable Finding checked(Finding earlier) {
        ThroughputWindow present = windows.recent();
        if (present.answers() == 0) {
            return present.atOnce() > earlier.fewer().atOnce() ? earlier : null;
        }
        if (hasRisen(present) && present.gainedOver(doubt.before())) {
            windows.clear(); // they would give the same evidence again
            return null;
        }
        Finding renewed = new Finding(earlier.fewer(), present);
        if (renewed.isLikely()) {
            return renewed;
        }
        boolean isStillFull =
                present.hasQueue() && Math.abs(present.rate() / earlier.more().rate() - 1) < 0.2;
        return isStillFull ? earlier : null;
    }

    private void considerExperiment(ThroughputWindow latest, int slots, Terms terms) {
        ThroughputWindow present =
                ThroughputWindow.sum(windows.newest(UsualTime.RECENT_SECONDS, Experiment.STEP_ANSWERS));
        boolean isWorthIt = present.answers() > 0 && (finding != null || suspicion.arises(present, latest));
        if (isWorthIt && Experiment.firstCut(present, slots) >= terms.leastReplicas()) {
            double knee = finding == null ? present.atOnce() : finding.knee();
            experiment = new Experiment(present, knee, slots, terms);
        }
    }

    private void follow(Experiment running) {
        if (running.trial.phase() == Trial.Phase.OPEN) {
            suspicion.refute(running.reference(), running.proof() != null);
            windows.clear();
            forget();
            experiment = null;
        } else if (running.proof() != null) {
            finding = running.proof();
            doubt.hold(0);
        }
    }

    private void forget() {
        finding = null;
        doubt.lift();
    }

    /** The totals lack the load of a process that does not report. */
    public void interrupt() {
        windows.interrupt();
    }

    /** A trial of other slots changes the concurrency. What it shows holds for one replica, and says nothing about more of them. */
    public void standBack() {
        windows.interrupt();
        windows.keepNewest();
        forget();
    }

    /** The concurrency says nothing, as when calls wait for another deployment or an actor is sick. Only {@link #recent} goes on. */
    public void onlyMeasure(Totals now) {
        if (windows.add(now, WINDOW_MICROS) > 0) {
            windowMicros = now.atMicros();
            windows.keepNewest();
            forget();
            experiment = null;
        }
    }

    /** The bottleneck that the deployment has now. */
    public Optional<Finding> finding() {
        return Optional.ofNullable(finding);
    }

    /** Whether it has a bottleneck at which more replicas have failed to help. */
    public boolean isTested() {
        return doubt.phase() == Trial.Phase.HOLD;
    }

    /** The replicas that fill the bottleneck, with a margin, or that test it; empty until it is tested. */
    public OptionalInt usefulReplicas(int slots) {
        return finding == null || !isTested()
                ? OptionalInt.empty()
                : OptionalInt.of(Math.max((int) Math.ceil(finding.knee() / slots) + 1, doubt.held()));
    }

    /** What its experiment does. */
    public Trial.Phase phase() {
        return experiment == null ? Trial.Phase.OPEN : experiment.trial.phase();
    }

    /** The most replicas that its experiment allows. */
    public int limit() {
        return experiment == null ? Trial.NONE : experiment.trial.limit();
    }

    /** The last 20 s or more; empty if no request ran in them, or they are long ago. */
    public Optional<ThroughputWindow> recent(long nowMicros) {
        ThroughputWindow recent = windows.recent();
        boolean isOld = (nowMicros - windowMicros) / 1e6 > 3 * UsualTime.RECENT_SECONDS;
        return recent.workedSeconds() == 0 || isOld ? Optional.empty() : Optional.of(recent);
    }

    /** When to watch again though no report comes, so that a finding ends with its load. */
    public long dueMicros(long nowMicros) {
        return finding == null && experiment == null ? Long.MAX_VALUE : nowMicros + WINDOW_MICROS;
    }
}
