package io.swell.controller.deploy.applied;

import io.swell.controller.deploy.applied.ChangeJudge.Verdict;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.controller.saved.AppliedDeployment.Canary;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus.Trial;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configured deployments: those in the file of the controller's node, replaced by those that operators applied. An applied
 * configuration counts until another one is applied, even if files change.
 *
 * <p>It replaces the file's deployment completely, and a removal is an entry too. Taking the newer of the two would
 * depend on the clocks of different nodes. Merging them key by key would spread a deployment's settings over two
 * places. Only keys that differ from Swell's defaults are kept, so that new defaults take effect. They are kept
 * as JSON, since HOCON could include files of the node that reads it.
 */
public final class AppliedDeployments {

    /** Removed deployments that are remembered although the file does not have them, for other nodes' files. */
    static final int MOST_REMOVED = 1_000;

    private static final String STARTING = "its replicas are starting";

    private final Map<DeploymentId, DeploymentConfig> deployed = new TreeMap<>();
    /** Configurations on trial, of which calls get a share. */
    private final Map<DeploymentId, DeploymentConfig> tried = new TreeMap<>();

    private final Map<DeploymentId, AppliedDeployment> applied;
    private final Set<DeploymentId> ofFile;
    /** Deployments whose latest change has not reached a majority of the nodes, or the disk. */
    private final Set<DeploymentId> unsaved = new HashSet<>();

    private final List<DeploymentId> unusable;
    private final List<DeploymentId> overFile;
    private Duration reportInterval;

    /**
     * For a new controller.
     *
     * @param ofFile deployments in the file of its node
     * @param kept deployments saved by earlier controllers
     * @param reportInterval how often processes report; a look-back period is twice as long at least
     */
    public AppliedDeployments(
            Collection<DeploymentConfig> ofFile, Map<DeploymentId, AppliedDeployment> kept, Duration reportInterval) {
        this.reportInterval = reportInterval;
        this.applied = new HashMap<>(kept);
        ofFile.forEach(config -> deployed.put(config.id(), config));
        this.ofFile = Set.copyOf(deployed.keySet());
        Map<DeploymentId, String> texts = new HashMap<>();
        Map<DeploymentId, String> canaries = new HashMap<>();
        kept.forEach((id, entry) -> {
            entry.canary().ifPresent(canary -> canaries.put(id, canary.configuration()));
            if (entry.configuration().isPresent()) {
                texts.put(id, entry.configuration().get());
            } else {
                deployed.remove(id);
            }
        });
        Set<DeploymentId> unread = new TreeSet<>(texts.keySet());
        for (DeploymentConfig config : DeploymentText.readSound(texts)) {
            deployed.put(config.id(), config);
            unread.remove(config.id());
        }
        this.unusable = List.copyOf(unread);
        DeploymentText.readSound(canaries).stream()
                .filter(config -> deployed.containsKey(config.id()))
                .forEach(config -> tried.put(config.id(), config));
        this.overFile = ofFile.stream()
                .filter(config -> differs(config, deployed.get(config.id())))
                .map(DeploymentConfig::id)
                .sorted()
                .toList();
    }

    private static boolean differs(DeploymentConfig ofFile, @Nullable DeploymentConfig present) {
        return present == null
                || (!ofFile.equals(present)
                        && !DeploymentText.differences(ofFile, present).isEmpty());
    }

    /** Deployments saved by another version of Swell that this one cannot read; the file counts. */
    public List<DeploymentId> unusable() {
        return unusable;
    }

    /** Deployments whose file has another configuration, or that were removed although the file has them. */
    public List<DeploymentId> overFile() {
        return overFile;
    }

    /** All deployments, by name. */
    public Collection<DeploymentConfig> deployed() {
        return deployed.values();
    }

    /** All applied configurations, and those on trial: nodes may lack their handlers. */
    public List<DeploymentConfig> changed() {
        return Stream.concat(
                        deployed.values().stream().filter(config -> applied.containsKey(config.id())),
                        tried.values().stream())
                .toList();
    }

    /** The status of these deployments. */
    public Map<DeploymentId, AppliedStatus> statuses() {
        Map<DeploymentId, AppliedStatus> statuses = new HashMap<>();
        applied.forEach((id, entry) -> {
            if (entry.configuration().isPresent() && !unusable.contains(id)) {
                statuses.put(id, entry.status());
            }
        });
        return statuses;
    }

    /** The trial of a new configuration; empty without one, or if this version of Swell cannot read the configuration. */
    public Optional<Canary> trial(DeploymentId id) {
        return Optional.ofNullable(applied.get(id))
                .filter(entry -> tried.containsKey(id))
                .flatMap(AppliedDeployment::canary);
    }

    /** The configuration on trial. */
    public DeploymentConfig tried(DeploymentId id) {
        return Objects.requireNonNull(tried.get(id));
    }

    /** Configuration of an existing deployment. */
    public DeploymentConfig config(DeploymentId id) {
        return find(id).orElseThrow();
    }

    /** Empty if there is no such deployment. */
    Optional<DeploymentConfig> find(DeploymentId id) {
        return Optional.ofNullable(deployed.get(id));
    }

    /** The configuration on trial or, without a trial, that of the deployment; null if there is none. */
    @Nullable
    DeploymentConfig latestConfig(DeploymentId id) {
        return tried.getOrDefault(id, deployed.get(id));
    }

    /** Configurations of all deployments, and those on trial. */
    public Stream<DeploymentConfig> inUse() {
        return Stream.concat(deployed.values().stream(), tried.values().stream());
    }

    /** Status of a changed deployment. */
    public AppliedStatus status(DeploymentId id) {
        return Objects.requireNonNull(applied.get(id)).status();
    }

    /** Deployments with a trial. */
    public List<DeploymentId> onTrial() {
        return List.copyOf(tried.keySet());
    }

    /**
     * The entry to save for a checked change. Nothing changes before {@link #make}.
     *
     * @param share of the calls that new replicas get in a trial, during which the deployment keeps its configuration; 0 for no trial
     */
    public AppliedDeployment entry(Verdict verdict, double share, long untilMillis, Term term, long atMillis) {
        DeploymentId id = verdict.answer().deployment();
        long version = version(id) + 1;
        Optional<String> present = text(id);
        Optional<String> changed = verdict.configuration().map(DeploymentText::of);
        if (share > 0) {
            Optional<Canary> canary = changed.map(text -> new Canary(text, share, untilMillis));
            return new AppliedDeployment(term, version, atMillis, present, present, canary, Trial.RUNS, STARTING);
        }
        Optional<String> before = changed.flatMap(_ -> present);
        return new AppliedDeployment(term, version, atMillis, changed, before, Optional.empty(), Trial.NONE, "");
    }

    /** Makes a checked change, or begins its trial. */
    public void make(Verdict verdict, AppliedDeployment entry) {
        DeploymentId id = verdict.answer().deployment();
        applied.put(id, entry);
        tried.remove(id);
        Map<DeploymentId, DeploymentConfig> changed = entry.canary().isPresent() ? tried : deployed;
        verdict.configuration().ifPresentOrElse(config -> changed.put(id, config), () -> changed.remove(id));
    }

    /**
     * Ends a trial.
     *
     * @param passed whether the deployment gets the new configuration
     */
    public AppliedDeployment endTrial(DeploymentId id, boolean passed, String why, Term term, long atMillis) {
        Optional<String> before = text(id);
        DeploymentConfig config = tried.remove(id);
        if (passed && config != null) {
            deployed.put(id, config);
        }
        Trial end = passed ? Trial.PASSED : Trial.FAILED;
        AppliedDeployment entry =
                new AppliedDeployment(term, version(id) + 1, atMillis, text(id), before, Optional.empty(), end, why);
        applied.put(id, entry);
        return entry;
    }

    /** The configuration that a change since then has replaced; empty if there was none, or the change is on trial or was taken back. */
    public Optional<DeploymentConfig> replacedSince(DeploymentId id, long millis) {
        return Optional.ofNullable(applied.get(id))
                .filter(entry ->
                        entry.atMillis() >= millis && (entry.trial() == Trial.NONE || entry.trial() == Trial.PASSED))
                .flatMap(AppliedDeployment::before)
                .flatMap(text ->
                        DeploymentText.readSound(Map.of(id, text)).stream().findFirst());
    }

    /** Takes back a change, like one whose trial has failed. */
    public AppliedDeployment undo(DeploymentConfig replaced, String why, Term term, long atMillis) {
        deployed.put(replaced.id(), replaced);
        return endTrial(replaced.id(), false, why, term, atMillis);
    }

    /** The latest change of a deployment; null if there was none. */
    @Nullable
    AppliedDeployment latest(DeploymentId id) {
        return applied.get(id);
    }

    /** The configuration as text; empty if there is no such deployment. */
    Optional<String> text(DeploymentId id) {
        return find(id).map(DeploymentText::of);
    }

    /** Forgets the deployment removed longest ago if there are too many, and returns it, so that it is not kept either. */
    public Optional<DeploymentId> forgetRemoved() {
        List<DeploymentId> removed = applied.keySet().stream()
                .filter(id -> !deployed.containsKey(id) && !ofFile.contains(id))
                .toList();
        if (removed.size() <= MOST_REMOVED) {
            return Optional.empty();
        }
        Optional<DeploymentId> oldest = removed.stream()
                .min(Comparator.comparingLong(
                        id -> Objects.requireNonNull(applied.get(id)).atMillis()));
        oldest.ifPresent(applied::remove);
        return oldest;
    }

    /** Notes whether a majority of the nodes has saved the latest change of a deployment. */
    public void saved(DeploymentId id, boolean isSaved) {
        if (isSaved) {
            unsaved.remove(id);
        } else {
            unsaved.add(id);
        }
    }

    /** Whether the next controller would have the deployment as it is now. */
    boolean isSaved(DeploymentId id) {
        return !unsaved.contains(id);
    }

    /** Size of some saved entries, in characters. */
    public int characters(Predicate<DeploymentId> which) {
        return applied.entrySet().stream()
                .filter(entry -> which.test(entry.getKey()))
                .mapToInt(entry -> entry.getValue().text().length())
                .sum();
    }

    /** Version of the latest change; 0 if there was none. */
    public long version(DeploymentId id) {
        AppliedDeployment latest = applied.get(id);
        return latest == null ? 0 : latest.version();
    }

    /** How often processes report while the controller keeps up. */
    public Duration reportInterval() {
        return reportInterval;
    }

    /** Changes that interval. */
    public void reportEvery(Duration interval) {
        reportInterval = interval;
    }
}
