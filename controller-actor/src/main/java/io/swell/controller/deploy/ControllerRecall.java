package io.swell.controller.deploy;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.deploy.applied.ChangeJudge;
import io.swell.controller.saved.Recall;
import io.swell.controller.saved.SavedTexts;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Reads what earlier controllers saved, before a new one decides: targets, applied configurations, pools, and the states of policies. */
public final class ControllerRecall {

    private ControllerRecall() {}

    /**
     * The behavior that reads, and then becomes the controller.
     *
     * @param isRepeated whether this actor has been the controller before, with a lower term
     */
    public static Behavior<ControllerCommand> then(
            ActorContext<ControllerCommand> context,
            SavedTexts saved,
            SwellSettings settings,
            boolean isRepeated,
            Function<AppliedDeployments, Behavior<ControllerCommand>> controller) {
        Recall recall = new Recall(context, saved, isRepeated);
        Supplier<Behavior<ControllerCommand>> deploy = () -> {
            Duration interval = saved.reportInterval()
                    .filter(kept ->
                            !ChangeJudge.isTooLong(kept, settings.controller().reportExpiry()))
                    .orElse(settings.metricsPusher().interval());
            AppliedDeployments deployments = new AppliedDeployments(settings.deployments(), saved.applied(), interval);
            log(deployments, context.getLog());
            if (!settings.nodePools().isEmpty()) {
                recall.nodePools();
            }
            recall.crashes();
            recall.verdicts();
            return recall.policies(deployments.deployed(), () -> controller.apply(deployments));
        };
        return recall.shards(Kind.TARGET, () -> recall.shards(Kind.APPLIED, deploy));
    }

    private static void log(AppliedDeployments deployments, Logger log) {
        List<DeploymentId> overFile = deployments.overFile();
        if (!overFile.isEmpty()) {
            log.info(
                    "Applied configurations replace those in this node's file. deployments={} first={}",
                    overFile.size(),
                    firstTen(overFile));
        }
        List<DeploymentId> unusable = deployments.unusable();
        if (!unusable.isEmpty()) {
            log.warn(
                    "Cannot read some applied configurations; using this node's file. Apply them again. deployments={} first={}",
                    unusable.size(),
                    firstTen(unusable));
        }
    }

    public static List<?> firstTen(List<?> names) {
        return names.subList(0, Math.min(10, names.size()));
    }
}
