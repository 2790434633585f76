package io.swell.controller.deploy;

import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.deploy.applied.ChangeJudge;
import io.swell.controller.fleet.Quarantine;
import io.swell.controller.fleet.crashes.DeploymentVersion;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.controller.saved.SavedTexts;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/** Acts on what the search for crashes finds: saves it for the next controller, logs it, and takes back an update that is blamed. */
public final class CrashFindings {

    /** After this time, other changes may have come to rely on an update. */
    private static final Duration UNDONE_WITHIN = Duration.ofHours(1);

    private final Quarantine quarantine;
    private final AppliedDeployments deployments;
    private final SavedTexts memory;
    private final Deployer deployer;
    private final long wallOffsetMicros;
    private final Logger log;
    private byte[] saved = new byte[0];
    private Set<String> logged = Set.of();

    /** @param wallOffsetMicros wall time less monotonic time */
    public CrashFindings(
            Quarantine quarantine,
            AppliedDeployments deployments,
            SavedTexts memory,
            Deployer deployer,
            long wallOffsetMicros,
            Logger log) {
        this.quarantine = quarantine;
        this.deployments = deployments;
        this.memory = memory;
        this.deployer = deployer;
        this.wallOffsetMicros = wallOffsetMicros;
        this.log = log;
    }

    /** Continues the search of the last controller. */
    public void restore(long nowMicros) {
        memory.crashes().ifPresent(earlier -> {
            saved = earlier;
            quarantine.restore(earlier, wallOffsetMicros, nowMicros);
        });
    }

    /** To be called after each cycle. */
    public void settle(long nowMicros) {
        if (!quarantine.takeNews()) {
            return;
        }
        byte[] cases = quarantine.save(wallOffsetMicros);
        if (!Arrays.equals(cases, saved)) {
            saved = cases;
            memory.saveCrashes(cases);
        }
        Set<String> findings = new HashSet<>();
        quarantine.restraints().forEach((suspect, restraint) -> {
            if (findings.add(restraint.finding()) && !logged.contains(restraint.finding())) {
                log.warn(
                        "Keeping a deployment apart from the others; see swell status. If it is sound, run swell resume. deployment={} why={}",
                        suspect.deployment(),
                        restraint.finding());
            }
            if (restraint.standing().isUnhealthy()) {
                undo(suspect, restraint.finding(), nowMicros);
            }
        });
        logged = findings;
    }

    private void undo(DeploymentVersion blamed, String finding, long nowMicros) {
        long nowMillis = (nowMicros + wallOffsetMicros) / 1_000;
        deployments
                .replacedSince(blamed.deployment(), nowMillis - UNDONE_WITHIN.toMillis())
                .filter(before -> HandlerQuestions.versionOf(deployments.config(before.id()))
                                .equals(blamed.version())
                        && !HandlerQuestions.versionOf(before).equals(blamed.version())
                        && ChangeJudge.policyTrouble(before).isEmpty())
                .ifPresent(before -> {
                    AppliedDeployment applied = deployments.undo(
                            before,
                            (finding.startsWith("suspected") ? "it is " : "it ") + finding,
                            memory.term(),
                            nowMillis);
                    log.warn("Took back an update that crashes nodes. deployment={}", before.id());
                    deployer.deploy(before, applied.status(), nowMicros);
                    memory.save(before.id(), applied);
                });
    }
}
