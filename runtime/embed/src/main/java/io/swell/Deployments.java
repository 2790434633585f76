package io.swell;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Adds, changes and removes deployments while the cluster runs, as {@code swell apply} does. An applied configuration replaces the
 * one in the files of nodes, also after a restart.
 *
 * <p>Every method returns the new version of the deployment's configuration. It fails with an {@link IllegalArgumentException} that
 * gives the reason if nothing was changed, and with a {@code TimeoutException} if the controller does not answer in time: the change
 * may have been carried out then, and can be repeated.
 *
 * <p>A method completes once its command is on the controller's disk. If the disk fails, the command is still in force, and this node logs a warning.
 */
public final class Deployments {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private final ControllerLine line;

    Deployments(ControllerLine line) {
        this.line = line;
    }

    /**
     * Adds a deployment or replaces its configuration.
     *
     * @param configuration with the keys of {@code swell.deployments.NAME}; other keys have Swell's defaults. {@code
     *     swell.deployment-defaults} of this process do not apply
     * @throws io.swell.shared.config.InvalidConfiguration if it is wrong; names all problems
     */
    public CompletionStage<Long> apply(String deployment, Config configuration) {
        return apply(deployment, configuration, ChangeDeployment.ANY);
    }

    /**
     * The same, but fails if the deployment's version is not {@code version}.
     *
     * @param version the latest version that the caller has seen; 0 if none was ever applied
     */
    public CompletionStage<Long> apply(String deployment, Config configuration, long version) {
        DeploymentId id = new DeploymentId(deployment);
        String json = configuration.resolve().root().render(ConfigRenderOptions.concise());
        return change(id, DeploymentText.of(DeploymentText.read(id, json)), version);
    }

    /** Removes a deployment; its replicas finish their requests. */
    public CompletionStage<Long> remove(String deployment) {
        return change(new DeploymentId(deployment), ChangeDeployment.NONE, ChangeDeployment.ANY);
    }

    private CompletionStage<Long> change(DeploymentId deployment, String configuration, long version) {
        return line.ask(
                        ANSWER_LIMIT,
                        controller -> controller.repeatWhile(
                                answer -> answer.outcome() == ChangeAnswer.Outcome.NOT_YET,
                                () -> controller.change(deployment, configuration, version, false, 0, Duration.ZERO)))
                .thenApply(Deployments::versionOf);
    }

    private static long versionOf(ChangeAnswer answer) {
        if (!answer.wasTaken()) {
            throw new IllegalArgumentException(answer.why());
        }
        ControllerLine.logWarning(answer.deployment().name(), answer.warning());
        return answer.version();
    }
}
