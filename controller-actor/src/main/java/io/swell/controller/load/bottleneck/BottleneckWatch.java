package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.Totals;
import io.swell.controller.load.throughput.Window;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Detects when more concurrency no longer raises one deployment's throughput. It always looks for {@link Evidence}. With
 * {@code stop-at-bottleneck} it also runs an {@link Experiment}, on evidence or on {@link Suspicion}. Until one confirms a finding,
 * {@link Doubt} tests it. One thread only.
 */
public final class BottleneckWatch {

    private static final long WINDOW_MICROS = 5_000_000;

    /** Shorter, so that an experiment notices a fall soon. */
    private static final long EXPERIMENT_WINDOW_MICROS = 1_500_000;

    /**
     * What an experiment may do.
     *
     * @param slots of a replica
     * @param leastReplicas that the deployment must keep
     * @param pauseMicros least time between two changes
     * @param isGrowing whether more replicas are on their way
     */
    public record Terms(int slots, int leastReplicas, long pauseMicros, boolean isGrowing) {

        public Terms withSlots(int present) {
            return new Terms(present, leastReplicas, pauseMicros, isGrowing);
        }
    }

    private final Windows windows = new Windows();
    private final Suspicion suspicion = new Suspicion();

    private @Nullable Finding finding;
    private @Nullable Experiment experiment;
    /** Null unless there is a finding that no experiment has confirmed. */
    private @Nullable Doubt doubt;

    private long windowMicros;

    /**
     * Takes in the totals before a decision.
     *
     * @param terms null if no experiment may run
     */
    public void watch(Totals now, @Nullable Terms terms) {
        if (terms == null) {
            experiment = null;
        } else {
            suspicion.watch(now);
        }
        int closed = windows.add(now, experiment == null ? WINDOW_MICROS : EXPERIMENT_WINDOW_MICROS);
        if (closed == 0) {
            return;
        }
        windowMicros = now.atMicros();
        if (experiment != null && terms != null) {
            // The earlier of two windows is from before a change of replicas.
            experiment.watch(windows.newest(closed), now.replicas(), terms.pauseMicros() / 1e6);
            follow(experiment);
            updateDoubt(now);
            return;
        }
        finding = finding == null ? Evidence.in(windows).orElse(null) : checked(finding);
        updateDoubt(now);
        if (terms != null) {
            for (int age = closed - 1; age >= 0; age--) {
                suspicion.watch(windows.get(age), terms.isGrowing());
            }
            considerExperiment(terms);
        }
    }

    private void updateDoubt(Totals now) {
        if (finding == null || (experiment != null && experiment.proof() != null)) {
            doubt = null;
        } else if (doubt == null) {
            doubt = new Doubt(finding.more(), now, Evidence.replicasFailedToHelp(windows, finding));
        } else {
            doubt.watch(now, windows.lasting(UsualTime.RECENT_SECONDS));
        }
    }

    /** The finding with the present numbers; null if it is no longer true. */
    private @Nullable Finding checked(Finding earlier) {
        Window present = windows.lasting(UsualTime.RECENT_SECONDS);
        if (present.answers() == 0) {
            return present.atOnce() > earlier.fewer().atOnce() ? earlier : null;
        }
        if (doubt != null && doubt.isRefutedBy(present)) {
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

    private void considerExperiment(Terms terms) {
        int count = windows.countFor(UsualTime.RECENT_SECONDS, Experiment.STEP_ANSWERS);
        if (count == 0) {
            return;
        }
        Window present = windows.newest(count);
        boolean isWorthIt = finding != null || suspicion.arises(present);
        if (isWorthIt && Experiment.firstCut(present, terms.slots()) >= Math.max(1, terms.leastReplicas())) {
            double knee = finding == null ? present.atOnce() : finding.knee();
            experiment = new Experiment(present, knee, terms.slots(), terms.leastReplicas());
        }
    }

    private void follow(Experiment running) {
        if (running.isOver()) {
            suspicion.refute(running.reference(), running.proof() != null);
            windows.clear();
            finding = null;
            experiment = null;
        } else if (running.proof() != null) {
            finding = running.proof();
        }
    }

    /** The totals lack the load of a process that does not report. */
    public void interrupt() {
        windows.interrupt();
    }

    /** A trial of other slots changes the concurrency. What it shows holds for one replica, and says nothing about more of them. */
    public void standBack() {
        windows.interrupt();
        windows.keepNewest();
        finding = null;
        doubt = null;
    }

    /** The concurrency says nothing, as when calls wait for another deployment or an actor is sick. Only {@link #recent} goes on. */
    public void onlyMeasure(Totals now) {
        if (windows.add(now, WINDOW_MICROS) > 0) {
            windowMicros = now.atMicros();
            windows.keepNewest();
            finding = null;
            doubt = null;
            experiment = null;
        }
    }

    /** The bottleneck that the deployment has now. */
    public Optional<Finding> finding() {
        return Optional.ofNullable(finding);
    }

    /** Whether it has a bottleneck at which more replicas have failed to help. */
    public boolean isTested() {
        return finding != null && (doubt == null || doubt.isTested());
    }

    /** The replicas that fill the bottleneck, with a margin, or that test it; empty until it is tested, or while it seems to have grown. */
    public OptionalInt usefulReplicas(int slots) {
        return finding == null || !isTested() || (experiment != null && experiment.hasShifted())
                ? OptionalInt.empty()
                : OptionalInt.of(
                        Math.max((int) Math.ceil(finding.knee() / slots) + 1, doubt == null ? 0 : doubt.admitted()));
    }

    /** Null while no experiment runs. */
    public @Nullable Limit limit() {
        return experiment == null ? null : experiment.limit();
    }

    /** The last 20 s or more; empty if no request ran in them, or they are long ago. */
    public Optional<Window> recent(long nowMicros) {
        Window recent = windows.lasting(UsualTime.RECENT_SECONDS);
        boolean isOld = (nowMicros - windowMicros) / 1e6 > 3 * UsualTime.RECENT_SECONDS;
        return recent.workedSeconds() == 0 || isOld ? Optional.empty() : Optional.of(recent);
    }

    /** When to watch again though no report comes, so that a finding ends with its load. */
    public long dueMicros(long nowMicros) {
        return finding == null && experiment == null ? Long.MAX_VALUE : nowMicros + WINDOW_MICROS;
    }
}
