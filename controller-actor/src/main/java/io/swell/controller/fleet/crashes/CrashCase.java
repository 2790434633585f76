package io.swell.controller.fleet.crashes;

import io.swell.controller.fleet.crashes.CrashSearch.Uptimes;
import io.swell.controller.fleet.crashes.NodeLoss.Resident;
import io.swell.controller.fleet.crashes.Restraint.Sharing;
import io.swell.controller.fleet.crashes.Restraint.Standing;
import io.swell.controller.fleet.crashes.Restraint.Starts;
import io.swell.shared.id.ProcessId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A series of lost nodes that may have one cause. The <i>candidates</i> were on all of these nodes. The likeliest of them are the
 * <i>suspects</i>, which run in groups apart from each other, so that the next crash leaves fewer. A case without suspects only counts losses.
 */
final class CrashCase {

    /** Among 200 suspects, four groups find one in four further crashes; two groups would take eight. */
    private static final int GROUPS = 4;

    /** Spot machines go in waves, so fewer losses in a row raise no suspicion. */
    private static final int SUSPICIOUS_LOSSES = 4;

    private static final int STRIKES_TO_BLAME = 2;
    private static final int MOST_STRIKES = 32;
    private static final int MOST_NAMED = 5;

    private static final long SECOND = 1_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    /** For the case to reach the disk, since the next start may end the controller. */
    private static final long SAVE_MICROS = 3 * SECOND;

    /** For the proven deployments to return, and for a supervisor to restart the lost node. */
    private static final long RECOVERY_MICROS = 20 * SECOND;

    private static final long FIRST_PAUSE_MICROS = 15 * SECOND;

    /** @param isSole whether the node had one suspect only, in a replica that was started after the loss before */
    record Strike(ProcessId process, String evidence, boolean isSole) {}

    final int number;
    final Set<DeploymentVersion> candidates;
    /** Each with the number of its group. */
    final Map<DeploymentVersion, Integer> suspects = new TreeMap<>();

    final List<Strike> strikes = new ArrayList<>();

    /** Whether the suspects were starting when their node was lost. */
    boolean isAtStart;

    /** Whether the groups have crashed together for lack of nodes, and so must run one after another. */
    boolean runsGroupsInSequence;

    /** Whether a suspect has lost a node on which it was started as a suspect. */
    boolean hasRepeated;

    boolean isBlamed;
    long latestMicros;

    /** The longest time that a suspect had been on a node when that was lost. */
    long survivedMicros;

    /** The same for the latest loss alone. */
    long lastSurvivedMicros;

    CrashCase(int number, Set<DeploymentVersion> candidates, long now) {
        this.number = number;
        this.candidates = new TreeSet<>(candidates);
        this.latestMicros = now;
    }

    /** Counts a loss, and returns whether there have been too many for chance. */
    boolean count(NodeLoss loss) {
        note(loss, false);
        return strikes.size() >= SUSPICIOUS_LOSSES;
    }

    /** Makes these residents of a lost node the suspects, and clears all others. */
    void narrow(NodeLoss loss, List<Resident> accused) {
        Set<DeploymentVersion> versions = NodeLoss.versions(accused);
        // Replicas that ran side by side may all have been ended by the retries of one request.
        boolean isRepeat = follows(accused);
        note(loss, versions.size() == 1 && (suspects.isEmpty() || isRepeat));
        isAtStart = (suspects.isEmpty() || isAtStart)
                && accused.stream().allMatch(each -> each.activity().isStart());
        hasRepeated |= isRepeat;
        runsGroupsInSequence |= isRepeat && versions.equals(suspects.keySet());
        lastSurvivedMicros = accused.stream()
                .mapToLong(each -> loss.atMicros() - each.sinceMicros())
                .max()
                .orElse(0);
        survivedMicros = Math.max(survivedMicros, lastSurvivedMicros);
        suspects.clear();
        // Starts are told apart by their time, so one node is enough for them.
        versions.forEach(version -> suspects.put(version, isAtStart ? 0 : suspects.size() % GROUPS));
    }

    private void note(NodeLoss loss, boolean isSole) {
        candidates.retainAll(NodeLoss.versions(loss.residents()));
        strikes.removeIf(strike -> strike.process().equals(loss.process()));
        strikes.add(new Strike(loss.process(), loss.evidence(), isSole));
        if (strikes.size() > MOST_STRIKES) {
            strikes.remove(0);
        }
        latestMicros = Math.max(latestMicros, loss.atMicros());
    }

    /** Whether one of these replicas was started after the latest loss. */
    boolean follows(List<Resident> residents) {
        return residents.stream().anyMatch(each -> each.sinceMicros() >= latestMicros);
    }

    /** Whether it only counts losses, and the latest is 15 minutes ago, so that the next would not be in a row. */
    boolean hasLapsed(long now) {
        return suspects.isEmpty() && now - latestMicros >= 15 * MINUTE;
    }

    boolean includes(ProcessId process) {
        return strikes.stream().anyMatch(strike -> strike.process().equals(process));
    }

    /** Takes back a loss that was no crash, and a suspicion that rested on it. Returns whether that closes the case. */
    boolean withdraw(ProcessId process) {
        if (!strikes.removeIf(strike -> strike.process().equals(process))) {
            return false;
        }
        if (!mayDelay() && strikes.size() < SUSPICIOUS_LOSSES) {
            suspects.clear();
        }
        return strikes.isEmpty();
    }

    /** Takes in later evidence of a loss that it has counted. */
    void explain(NodeLoss loss) {
        strikes.replaceAll(strike ->
                strike.process().equals(loss.process()) && strike.evidence().isEmpty()
                        ? new Strike(strike.process(), loss.evidence(), strike.isSole())
                        : strike);
    }

    /** The latest evidence; empty if no loss is known to be a crash. */
    String evidence() {
        return strikes.stream()
                .map(Strike::evidence)
                .filter(text -> !text.isEmpty())
                .reduce("", (earlier, later) -> later);
    }

    /** Blames a suspect or clears groups, by how long they have run. Returns whether the case is closed. */
    boolean review(Uptimes uptimes, long now) {
        if (suspects.isEmpty()) {
            return hasLapsed(now);
        }
        isBlamed |= soleCrashes() >= STRIKES_TO_BLAME && othersAreSound(uptimes, now);
        suspects.keySet().removeIf(version -> !uptimes.isDeployed(version));
        Set<Integer> unproven = new HashSet<>();
        suspects.forEach((version, group) -> {
            // A version that scales to zero between its crashes must not be cleared by that.
            long ran = uptimes.ranMicros(version, heldUntilMicros(), now)
                    .orElse(isBlamed ? 0 : (now - heldUntilMicros()) / 2);
            if (ran < probationMicros()) {
                unproven.add(group);
            }
        });
        suspects.values().retainAll(unproven);
        return suspects.isEmpty() || (!isBlamed && now - heldUntilMicros() >= GROUPS * HOUR);
    }

    /** Whether the other candidates have run without the suspect for twice as long as the nodes lasted with it. */
    private boolean othersAreSound(Uptimes uptimes, long now) {
        long needed = Math.clamp(2 * survivedMicros, 30 * SECOND, 10 * MINUTE);
        return candidates.stream()
                .filter(version -> !suspects.containsKey(version))
                .allMatch(
                        version -> uptimes.ranMicros(version, latestMicros, now).orElse(needed) >= needed);
    }

    /** Without evidence, running replicas may be the victims of spot machines or of {@code kill -9}. They run apart, but never wait. */
    private boolean mayDelay() {
        return isAtStart || !evidence().isEmpty();
    }

    /**
     * A group is cleared once it has run for this time: 30 s after its starts, or otherwise three times as long as its
     * node had lasted, from five minutes to an hour.
     */
    private long probationMicros() {
        return isAtStart ? 30 * SECOND : Math.clamp(3 * survivedMicros, 5 * MINUTE, HOUR);
    }

    private long soleLosses() {
        return strikes.stream().filter(Strike::isSole).count();
    }

    private long soleCrashes() {
        return strikes.stream()
                .filter(strike -> strike.isSole() && !strike.evidence().isEmpty())
                .count();
    }

    /**
     * Each further loss makes the pause longer. With evidence it begins at 15 minutes, and grows fourfold up to a day.
     * Without evidence it begins at 15 s, and grows eightfold up to an hour.
     */
    private long heldUntilMicros() {
        long beyond = soleLosses() - STRIKES_TO_BLAME;
        if (beyond < 0 || !mayDelay()) {
            return latestMicros + (isAtStart ? SAVE_MICROS : 0);
        }
        if (!isAtStart && lastSurvivedMicros >= 5 * MINUTE) {
            return latestMicros
                    + MINUTE; // it serves most of the time, and a long pause would do more harm than its crashes
        }
        if (evidence().isEmpty()) {
            // The node may have been killed, so the first pause is short. Each further one is eight times as long.
            return latestMicros + Math.min(HOUR, FIRST_PAUSE_MICROS << (3 * Math.min(beyond, 3)));
        }
        long factor = 1L << (2 * Math.min(beyond, 4));
        return latestMicros
                + (soleCrashes() >= STRIKES_TO_BLAME
                        ? Math.min(24 * HOUR, factor * 15 * MINUTE)
                        : Math.min(HOUR, factor * MINUTE));
    }

    Restraint restraint(DeploymentVersion suspect, Uptimes uptimes, long now) {
        Starts starts = starts(suspect, uptimes, now);
        return new Restraint(
                "suspects " + number + "." + suspects.get(suspect),
                sharing(now),
                starts,
                isAtStart,
                standing(),
                finding(),
                measure(starts, now));
    }

    /** One crash of a running version is no reason to cut its capacity. After that, each replica may cost a node. */
    private Starts starts(DeploymentVersion suspect, Uptimes uptimes, long now) {
        if (now < heldUntilMicros()) {
            return Starts.NONE;
        }
        boolean hasLasted =
                uptimes.ranMicros(suspect, latestMicros, now).orElse(0) >= Math.min(5 * MINUTE, probationMicros());
        return hasLasted || !mayDelay() || (!hasRepeated && !isAtStart) ? Starts.ALL : Starts.FIRST;
    }

    private Sharing sharing(long now) {
        if (isBlamed || (isAtStart && now - latestMicros < RECOVERY_MICROS)) {
            return Sharing.NOBODY;
        }
        return runsGroupsInSequence && mayDelay() ? Sharing.NO_OTHER_GROUP : Sharing.ANYONE;
    }

    private Standing standing() {
        if (isBlamed) {
            return Standing.BLAMED;
        }
        if (isAtStart && evidence().isEmpty() && soleLosses() > STRIKES_TO_BLAME) {
            return Standing.NEVER_STARTS;
        }
        return soleCrashes() > 0 || soleLosses() >= STRIKES_TO_BLAME ? Standing.LIKELY : Standing.SUSPECTED;
    }

    private String finding() {
        boolean isOne = strikes.size() == 1;
        String facts = (isOne ? "1 node was" : strikes.size() + " nodes were") + " lost while it "
                + (isAtStart ? "started" : "ran") + " (" + (evidence().isEmpty() ? "cause unknown" : evidence()) + ")";
        return (isBlamed ? "crashes nodes: " : "suspected of crashing nodes: ")
                + facts
                + (suspects.size() == 1 ? "" : "; the suspects are " + names());
    }

    private String measure(Starts starts, long now) {
        if (starts == Starts.NONE && soleLosses() >= STRIKES_TO_BLAME) {
            return "no replica starts for " + ((heldUntilMicros() - now - 1) / MINUTE + 1)
                    + " min, or until swell resume";
        }
        return starts == Starts.ALL ? "its new replicas run apart" : "it is tried apart, with one replica";
    }

    private String names() {
        return suspects.keySet().stream()
                        .limit(MOST_NAMED)
                        .map(version -> version.deployment().name())
                        .distinct()
                        .collect(Collectors.joining(", "))
                + (suspects.size() > MOST_NAMED ? " and " + (suspects.size() - MOST_NAMED) + " more" : "");
    }
}
