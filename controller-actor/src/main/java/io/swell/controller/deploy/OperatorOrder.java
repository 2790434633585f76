package io.swell.controller.deploy;

import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.decision.ScalingOrder.Kind;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.PauseScaling;
import io.swell.shared.protocol.ControllerCommand.ResumeScaling;
import io.swell.shared.protocol.ControllerCommand.ScaleByHand;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An operator's command: pause, resume or scale.
 *
 * @param kind empty to resume
 * @param replicas empty for the present target
 * @param duration how long it holds; 0 until scaling is resumed
 */
public record OperatorOrder(DeploymentId deployment, Optional<Kind> kind, OptionalInt replicas, Duration duration) {

    public static OperatorOrder of(PauseScaling order) {
        return new OperatorOrder(order.deployment(), Optional.of(Kind.PAUSE), OptionalInt.empty(), order.duration());
    }

    public static OperatorOrder of(ResumeScaling order) {
        return new OperatorOrder(order.deployment(), Optional.empty(), OptionalInt.empty(), Duration.ZERO);
    }

    public static OperatorOrder of(ScaleByHand order) {
        return new OperatorOrder(
                order.deployment(), Optional.of(Kind.SCALE), OptionalInt.of(order.replicas()), order.duration());
    }

    /**
     * The order as given at that time; null to resume.
     *
     * @param epochMillis milliseconds since 1970
     * @param target present target
     */
    @Nullable
    ScalingOrder at(long epochMillis, int target) {
        long until = duration.isZero() ? ScalingOrder.UNLIMITED : epochMillis + duration.toMillis();
        return kind.map(its -> new ScalingOrder(its, replicas.orElse(target), until))
                .orElse(null);
    }
}
