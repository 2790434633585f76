package io.swell.controller.fleet.crashes;

import io.swell.controller.fleet.crashes.NodeLoss.Activity;
import io.swell.controller.fleet.crashes.NodeLoss.Resident;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the version of a deployment that crashes nodes. A dead JVM does not say whose code ended it, so the search separates on
 * suspicion and blames on evidence:
 *
 * <pre>
 * a node crashes                      its likeliest replicas become suspects, and run apart in groups
 * a group's node crashes              the other groups are cleared, and this one is divided
 * the unsuspected neighbours crash    the guess was wrong: they become the suspects
 * the only suspect crashes twice      it is held, and blamed once its neighbours have run without it
 * a group runs for long enough        it is cleared
 * </pre>
 *
 * A loss without evidence may be a spot machine or a partition. It raises suspicion only against a first start or a canary, or if it
 * repeats, and it never leads to blame. Evidence may arrive before or after the cluster has removed the node.
 */
public final class CrashSearch {

    /** What the search must know of the replicas that run. */
    public interface Uptimes {

        /** Whether the version is a deployment's present one, or its canary. */
        boolean isDeployed(DeploymentVersion version);

        /** The longest time for which one of its replicas has run since then; empty if it is to have none, or fails to start. */
        OptionalLong ranMicros(DeploymentVersion version, long sinceMicros, long now);
    }

    /** A loss and an exit of one node belong together if they are this close. Providers are asked at least once a minute. */
    private static final long MATCH_MICROS = 90_000_000;

    /** How long a loss is kept for the report of its restarted node. */
    private static final long REMEMBERED_MICROS = 600_000_000;

    private record Exit(String evidence, long atMicros) {}

    private final List<CrashCase> cases = new ArrayList<>();
    private final Map<ProcessId, NodeLoss> losses = new LinkedHashMap<>();
    /** By node, crashes of processes that the cluster has not removed yet. */
    private final Map<String, Exit> exits = new HashMap<>();

    /** Takes in a loss. It may be told twice: by the cluster, and by the restarted node. */
    public void lost(NodeLoss told) {
        forgetOld(told.atMicros());
        NodeLoss known = losses.get(told.process());
        Exit exit = exits.remove(told.node());
        NodeLoss loss = exit == null ? told : told.with(exit.evidence());
        judge(known == null ? loss : known.with(loss.evidence()));
    }

    /** The JVM of this host has rejoined, so its loss was only a removal. The cluster may tell that loss before or after. */
    public void outlived(ProcessId process, long now) {
        losses.put(process, new NodeLoss(process, "", true, "", List.of(), now));
        cases.removeIf(each -> each.withdraw(process));
    }

    /** A provider has reported the crash of a node's process. */
    public void crashed(String node, String evidence, long now) {
        forgetOld(now);
        losses.values().stream()
                .filter(loss -> loss.node().equals(node) && !loss.isCrash() && now - loss.atMicros() <= MATCH_MICROS)
                .reduce((earlier, later) -> later)
                .ifPresentOrElse(loss -> judge(loss.with(evidence)), () -> exits.put(node, new Exit(evidence, now)));
    }

    private void forgetOld(long now) {
        cases.removeIf(each -> each.hasLapsed(now));
        losses.values().removeIf(loss -> now - loss.atMicros() > REMEMBERED_MICROS);
        exits.values().removeIf(exit -> now - exit.atMicros() > MATCH_MICROS);
    }

    private void judge(NodeLoss loss) {
        losses.put(loss.process(), loss);
        if (loss.residents().isEmpty() || (loss.wasAnnounced() && !loss.isCrash())) {
            return;
        }
        List<CrashCase> open =
                cases.stream().filter(each -> !each.suspects.isEmpty()).toList();
        List<CrashCase> counted =
                open.stream().filter(each -> each.includes(loss.process())).toList();
        List<CrashCase> hit = open.stream()
                .filter(each -> !loss.residents(each.suspects.keySet()).isEmpty())
                .toList();
        if (!counted.isEmpty()) {
            counted.forEach(each -> each.explain(loss));
        } else if (!hit.isEmpty()) {
            hit.forEach(each -> narrow(each, loss));
        } else {
            suspect(loss, open);
        }
    }

    private static void narrow(CrashCase known, NodeLoss loss) {
        List<Resident> present = loss.residents(known.suspects.keySet());
        List<Resident> starting = present.stream()
                .filter(each -> known.isAtStart && each.activity().isStart())
                .toList();
        // Where crashes leave evidence, a loss without it is chance. But the only suspect must not start again while
        // evidence is on its way.
        if (loss.isCrash() || known.evidence().isEmpty() || (known.suspects.size() == 1 && !starting.isEmpty())) {
            known.narrow(loss, starting.isEmpty() ? present : starting);
        }
    }

    /** Judges the loss of a node that had no suspect. */
    private void suspect(NodeLoss loss, List<CrashCase> open) {
        Set<DeploymentVersion> seenBefore = new HashSet<>();
        open.forEach(each -> seenBefore.addAll(each.candidates));
        List<Resident> again = loss.residents(seenBefore);
        List<Resident> guess = likeliest(loss.residents().stream()
                .filter(each -> !seenBefore.contains(each.version()))
                .toList());
        Activity activity =
                guess.isEmpty() ? Activity.RUNNING : guess.getFirst().activity();
        if (!loss.isCrash() && activity != Activity.FIRST_START && activity != Activity.CANARY) {
            count(loss);
        } else if (again.isEmpty() || activity.isUnproven()) {
            open(loss).narrow(loss, guess);
        } else {
            cases.removeIf(
                    each -> !each.isBlamed && !loss.residents(each.candidates).isEmpty());
            open(loss).narrow(loss, again);
        }
    }

    private static List<Resident> likeliest(List<Resident> residents) {
        Activity first = residents.stream()
                .map(Resident::activity)
                .min(Comparator.naturalOrder())
                .orElse(Activity.RUNNING);
        return residents.stream().filter(each -> each.activity() == first).toList();
    }

    /** Losses are in a row if each takes a replica that was started after the one before. */
    private void count(NodeLoss loss) {
        CrashCase row = cases.stream()
                .filter(each -> each.suspects.isEmpty()
                        && (each.includes(loss.process()) || each.follows(loss.residents(each.candidates))))
                .findFirst()
                .orElseGet(() -> open(loss));
        if (row.count(loss)) {
            row.narrow(loss, loss.residents(row.candidates));
        }
    }

    private CrashCase open(NodeLoss loss) {
        cases.removeIf(each -> each.includes(loss.process()));
        int number = cases.isEmpty() ? 1 : cases.getLast().number + 1;
        CrashCase opened = new CrashCase(number, NodeLoss.versions(loss.residents()), loss.atMicros());
        cases.add(opened);
        return opened;
    }

    /** Clears all versions of the deployment, at an operator's command. */
    public void clear(DeploymentId deployment) {
        cases.removeIf(each ->
                each.suspects.keySet().removeIf(version -> version.deployment().equals(deployment))
                        && each.suspects.isEmpty());
    }

    /** Blames and clears, and returns the restraints of all suspects. While there is one, it is to be called about once a second. */
    public Map<DeploymentVersion, Restraint> review(Uptimes uptimes, long now) {
        cases.removeIf(each -> each.review(uptimes, now));
        Map<DeploymentVersion, Restraint> restraints = new TreeMap<>();
        cases.forEach(each -> each.suspects
                .keySet()
                .forEach(version -> restraints.put(version, each.restraint(version, uptimes, now))));
        return restraints;
    }

    /**
     * What the next controller needs.
     *
     * @param wallOffsetMicros wall time less monotonic time
     */
    public byte[] save(long wallOffsetMicros) {
        return SavedCases.write(cases, wallOffsetMicros);
    }

    /** Continues from what an earlier controller has saved. */
    public void restore(byte[] saved, long wallOffsetMicros) {
        cases.addAll(SavedCases.read(saved, wallOffsetMicros));
    }
}
