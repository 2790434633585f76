package io.swell.controller.deploy.applied;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ChangeAnswer.Outcome;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates an operator's change of a deployment, and works out what it would do. It changes nothing itself. */
public final class ChangeJudge {

    /** Shortest interval between reports; shorter ones cost more than they are worth. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(10);

    /** With more in one change, the answer could exceed Artery's frame of 256 KiB. */
    static final int MOST_CHARACTERS = 16 * 1_024;

    private final AppliedDeployments deployments;

    /**
     * The result of a change.
     *
     * @param answer to the caller
     * @param configuration the new one; empty if the deployment is removed or does not change
     */
    public record Verdict(ChangeAnswer answer, Optional<DeploymentConfig> configuration) {

        /** Whether it replaces replicas, so that it can be tried with a share of the calls first. */
        public boolean canBeTried() {
            return answer.replacesReplicas() && configuration.isPresent();
        }

        /** Whether the deployment is added, or its replicas are replaced. */
        public boolean needsNewReplicas() {
            return answer.replacesReplicas() || answer.outcome() == Outcome.ADDED;
        }

        /** Whether something changes. */
        public boolean isChange() {
            return answer.wasTaken() && answer.outcome() != Outcome.UNCHANGED;
        }
    }

    /** @param deployments as they are before each change */
    public ChangeJudge(AppliedDeployments deployments) {
        this.deployments = deployments;
    }

    /**
     * Checks a change without making it. One that was carried out but not saved may be made again.
     *
     * @param text the new configuration; {@link ChangeDeployment#NONE} to remove the deployment
     * @param seen version that the caller has seen; {@link ChangeDeployment#ANY} to change any
     */
    public Verdict judge(DeploymentId id, String text, long seen) {
        DeploymentConfig before = deployments.find(id).orElse(null);
        DeploymentConfig after = null;
        if (!text.equals(ChangeDeployment.NONE)) {
            if (text.length() > MOST_CHARACTERS) {
                return refused(
                        id,
                        BadInput.describe(
                                "swell.deployments." + id,
                                "must have at most " + MOST_CHARACTERS
                                        + " characters; put large texts of handler-config into files",
                                Integer.toString(text.length())));
            }
            try {
                after = DeploymentText.read(id, text);
            } catch (InvalidConfiguration e) {
                return refused(id, String.valueOf(e.getMessage()));
            }
            String problem = after.isServer() == (before != null && before.isServer())
                    ? objection(after)
                    : "swell.deployments." + id + ".server must stay " + !after.isServer()
                            + ": only the nodes' own configuration can change it";
            if (!problem.isEmpty()) {
                return refused(id, problem);
            }
        }
        boolean isSaved = deployments.isSaved(id);
        if (after == null && before == null && isSaved) {
            return verdict(id, Outcome.NOT_DEPLOYED, List.of(), "no deployment has the name " + id);
        }
        if (after != null && after.equals(before) && deployments.trial(id).isEmpty() && isSaved) {
            return verdict(id, Outcome.UNCHANGED, List.of(), "");
        }
        return seen != ChangeDeployment.ANY && seen != deployments.version(id)
                ? outdated(id, seen)
                : changed(id, before, after);
    }

    private Verdict changed(DeploymentId id, @Nullable DeploymentConfig before, @Nullable DeploymentConfig after) {
        if (after == null) {
            return verdict(id, Outcome.REMOVED, List.of(), "");
        }
        if (before == null) {
            return new Verdict(
                    answer(id, Outcome.ADDED, DeploymentText.differencesFromDefaults(after), false, ""),
                    Optional.of(after));
        }
        boolean replaces = !DeployedSpecs.spec(before)
                .version()
                .equals(DeployedSpecs.spec(after).version());
        return new Verdict(
                answer(id, Outcome.CHANGED, DeploymentText.differences(before, after), replaces, ""),
                Optional.of(after));
    }

    /** Names the latest change, and how many there were. */
    private Verdict outdated(DeploymentId id, long seen) {
        AppliedDeployment latest = deployments.latest(id);
        long version = deployments.version(id);
        long missed = version - seen;
        String times = missed == 1 ? "once" : missed + " times";
        boolean isRemoved = latest != null && latest.configuration().isEmpty();
        String what = latest == null || missed < 1
                ? "its version is " + version + ", and not " + seen
                : "it was " + (isRemoved ? "removed" : "changed " + times) + " since you looked";
        return verdict(id, Outcome.OUTDATED, latest == null ? List.of() : latestDifferences(id, latest), what);
    }

    private List<Difference> latestDifferences(DeploymentId id, AppliedDeployment latest) {
        DeploymentConfig now = deployments.latestConfig(id);
        if (now == null) {
            return List.of();
        }
        try {
            return latest.before().isEmpty()
                    ? DeploymentText.differencesFromDefaults(now)
                    : DeploymentText.differences(
                            DeploymentText.read(id, latest.before().get()), now);
        } catch (InvalidConfiguration _) {
            return List.of(); // kept by another version of Swell
        }
    }

    private String objection(DeploymentConfig config) {
        Duration shortestLookBack = deployments.reportInterval().multipliedBy(2);
        String section = "swell.deployments." + config.id() + ".autoscaling.";
        Duration lookBack = config.autoscaling().lookBackPeriod();
        if (lookBack.compareTo(shortestLookBack) < 0) {
            return section + "look-back-period must be at least " + DurationText.of(shortestLookBack)
                    + " (2 x metrics-pusher.interval), was: " + DurationText.of(lookBack);
        }
        String trouble = policyTrouble(config);
        return trouble.isEmpty() ? "" : section + trouble;
    }

    /** Why the controller's node cannot use the configured policy; empty if it can. */
    public static String policyTrouble(DeploymentConfig config) {
        try {
            AutoscalingPolicy.named(config.autoscaling().policy());
            return "";
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Verdict refused(DeploymentId id, String why) {
        return verdict(id, Outcome.REFUSED, List.of(), why);
    }

    private Verdict verdict(DeploymentId id, Outcome outcome, List<Difference> differences, String objection) {
        return new Verdict(answer(id, outcome, differences, false, objection), Optional.empty());
    }

    private ChangeAnswer answer(
            DeploymentId id, Outcome outcome, List<Difference> differences, boolean replaces, String objection) {
        return new ChangeAnswer(
                id,
                outcome,
                deployments.version(id),
                differences,
                replaces,
                List.of(),
                deployments.text(id).orElse(""),
                objection,
                List.of());
    }

    /**
     * Why processes may not report at this interval; empty if they may.
     *
     * @param reportExpiry after which a process counts as silent
     */
    public String objection(Duration interval, Duration reportExpiry) {
        String key = "swell.metrics-pusher.interval must be ";
        if (interval.compareTo(SHORTEST_INTERVAL) < 0 || isTooLong(interval, reportExpiry)) {
            return key + "from 10ms to half of controller.report-expiry (" + DurationText.of(reportExpiry) + "), was: "
                    + DurationText.of(interval);
        }
        return deployments
                .inUse()
                .filter(config -> isTooLong(interval, config.autoscaling().lookBackPeriod()))
                .findFirst()
                .map(config -> key + "at most half of the look-back-period of " + config.id() + " ("
                        + DurationText.of(config.autoscaling().lookBackPeriod()) + "), was: "
                        + DurationText.of(interval))
                .orElse("");
    }

    /** Whether two reports do not fit into that time. */
    public static boolean isTooLong(Duration interval, Duration time) {
        return interval.multipliedBy(2).compareTo(time) > 0;
    }
}
