package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.crashes.Restraint;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.ResourceAmounts;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What this controller has seen of one deployment's code: which versions have run or are suspects, and how much heap a replica takes. */
public final class TrackRecord {

    /** For so long after its first start, a version is a likelier cause of a crash than its neighbours. */
    private static final long NEW_MICROS = 600_000_000;

    /** By version, until when it is new. Immutable, to save memory. */
    private Map<String, Long> newUntilMicros = Map.of();

    private Map<String, Restraint> restraints = Map.of();
    private double measuredBytes;
    private double guessedBytes;

    /** Notes that a version runs. One that is adopted from an earlier controller is not new. */
    public void ran(String version, boolean isAdopted, long now) {
        if (!hasRun(version)) {
            Map<String, Long> all = new HashMap<>(newUntilMicros);
            all.put(version, isAdopted ? now : Micros.after(now, NEW_MICROS));
            newUntilMicros = Map.copyOf(all);
        }
    }

    void retain(Predicate<String> versions) {
        newUntilMicros = newUntilMicros.entrySet().stream()
                .filter(each -> versions.test(each.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public boolean hasRun(String version) {
        return newUntilMicros.containsKey(version);
    }

    /** Whether any of its present versions has. */
    public boolean hasEverRun() {
        return !newUntilMicros.isEmpty();
    }

    public boolean isNew(String version, long now) {
        return now < newUntilMicros.getOrDefault(version, Micros.NEVER);
    }

    public Restraint restraint(String version) {
        return restraints.getOrDefault(version, Restraint.NONE);
    }

    public void restrain(String version, Restraint restraint) {
        Map<String, Restraint> all = new HashMap<>(restraints);
        all.put(version, restraint);
        all.values().remove(Restraint.NONE);
        restraints = Map.copyOf(all);
    }

    /** Returns whether that is a change. */
    boolean measured(double reported, boolean isFinal) {
        double bytes = isFinal ? reported : Math.max(reported, measuredBytes);
        boolean isChange = bytes != measuredBytes || isGuessed();
        measuredBytes = bytes;
        guessedBytes = 0;
        return isChange;
    }

    /** Assumes at least this size if no version has run yet, and returns whether that is a change. */
    public boolean guess(double bytes) {
        boolean isChange = !hasEverRun() && bytes > guessedBytes;
        guessedBytes = isChange ? bytes : guessedBytes;
        return isChange;
    }

    public boolean isGuessed() {
        return guessedBytes > 0;
    }

    /** These resources with the heap that a replica takes, unless they name memory. A replica that declares nothing is not packed at all. */
    public ResourceAmounts withHeap(ResourceAmounts declared) {
        double bytes = Math.max(measuredBytes, guessedBytes);
        if (bytes == 0 || declared.amounts().isEmpty() || Packing.memory(declared) > 0) {
            return declared;
        }
        Map<String, Double> amounts = new HashMap<>(declared.amounts());
        amounts.put(Packing.MEMORY, bytes);
        return new ResourceAmounts(amounts);
    }
}
