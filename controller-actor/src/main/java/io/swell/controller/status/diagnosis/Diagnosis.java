package io.swell.controller.status.diagnosis;

import io.swell.controller.load.bottleneck.Bottleneck;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.status.cure.Peak;
import io.swell.controller.status.cure.Relief;
import io.swell.controller.status.cure.Remedy;
import io.swell.shared.load.Part;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Whether one deployment is healthy, why it is slow, and what helps. Status, metrics, log, verdict and node planner all read this, so they cannot disagree.
 *
 * @param troubles empty while it is healthy
 * @param byNodes whether more nodes would shorten the present waits
 * @param advice first for the present cause, if that needs any; then what the last day's peaks have shown
 */
public record Diagnosis(List<Alarm> troubles, Cause cause, Relief byNodes, Symptoms evidence, List<Advice> advice) {

    /**
     * One thing to do.
     *
     * @param peak at which it was measured; empty if only its cause is known
     */
    public record Advice(Remedy remedy, boolean isCurrent, Optional<Peak> peak) {}

    public static Diagnosis of(Symptoms seen) {
        Cause cause = Cause.of(seen);
        List<Alarm> troubles = Alarm.of(seen);
        Optional<Advice> present = presentAdvice(cause, seen, isDelayed(troubles) || seen.losesByWaiting());
        Relief byNodes = present.map(advice -> advice.remedy().byNodes()).orElse(Relief.LIKELY);
        Stream<Advice> past = seen.findings().ofLastDay().stream()
                .filter(peak ->
                        present.flatMap(Advice::peak).filter(peak::isLike).isEmpty())
                // Advice of another time must not contradict the present one.
                .filter(peak -> present.isEmpty() || peak.remedy().byNodes().mayHelp() == byNodes.mayHelp())
                .map(peak -> new Advice(peak.remedy(), false, Optional.of(peak)));
        return new Diagnosis(
                troubles,
                cause,
                seen.slowdown() == Slowdown.STALLED && byNodes.mayHelp() ? Relief.UNPROVEN : byNodes,
                seen,
                Stream.concat(present.stream(), past).toList());
    }

    private static Optional<Advice> presentAdvice(Cause cause, Symptoms seen, boolean doWaitsHarm) {
        Part part = cause.part(seen);
        boolean needsAdvice = cause.speaksForItself()
                || doWaitsHarm
                || bottleneck(cause, seen).isPresent();
        return seen.findings()
                .present()
                .filter(peak -> peak.remedy().part() == part && !cause.speaksForItself() && cause != Cause.STALLED)
                .map(peak -> new Advice(peak.remedy(), true, Optional.of(peak)))
                .or(() -> Optional.of(new Advice(new Remedy.Usual(part, cause.byNodes(seen)), true, Optional.empty()))
                        .filter(_ -> needsAdvice));
    }

    /** The cause as the status names it. */
    public Part part() {
        return cause.part(evidence);
    }

    /** What the late requests wait for. That may be known although the cause behind it is not. */
    public Part awaited() {
        return part() == Part.UNKNOWN ? evidence.knownWait() : part();
    }

    /** The deployment that is the cause; empty if there is another. */
    public Optional<Link> link() {
        return evidence.waits().link().filter(_ -> cause == Cause.CALLEE);
    }

    /** Whether its requests are so slow that the deployment is degraded. */
    public boolean isDelayed() {
        return isDelayed(troubles);
    }

    private static boolean isDelayed(List<Alarm> troubles) {
        return troubles.contains(Alarm.STALL) || troubles.contains(Alarm.LATE);
    }

    public boolean isUnhealthy() {
        return troubles.contains(Alarm.CANNOT_RUN);
    }

    /** Whether it runs, but is in trouble. */
    public boolean isDegraded() {
        return !troubles.isEmpty() && !isUnhealthy();
    }

    /** Empty unless something keeps more replicas on its nodes from helping. A full heap only looks like a bottleneck. */
    public Optional<Bottleneck> bottleneck() {
        return bottleneck(cause, evidence);
    }

    private static Optional<Bottleneck> bottleneck(Cause cause, Symptoms seen) {
        return cause.isOfNodes()
                ? Optional.of(Bottleneck.PROCESSORS).filter(_ -> cause == Cause.CPU && seen.isCpuSaturated())
                : seen.plateau().map(_ -> Bottleneck.BEHIND_HANDLER);
    }

    /** The replicas beyond which no node is worth buying; empty until more have failed to help. */
    public OptionalInt usefulReplicas() {
        return evidence.plateau()
                .filter(_ -> !cause.isOfNodes())
                .map(Symptoms.Plateau::usefulReplicas)
                .orElse(OptionalInt.empty());
    }

    /** The advice for the present cause, if it says more than what usually helps. */
    public Optional<Advice> specificAdvice() {
        return advice.stream()
                .filter(each -> each.isCurrent() && (each.peak().isPresent() || cause.speaksForItself()))
                .findFirst();
    }
}
