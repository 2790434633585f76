package io.swell.node.management.view;

import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.protocol.PoolAnswer;
import java.util.List;
import java.util.Objects;

/**
 * The result of a change of a pool's settings, or of its dry run.
 *
 * @param outcome {@code changed} or {@code unchanged}
 * @param revision of the present settings; 0 if they come from a file
 * @param differences keys whose values change
 * @param present the previous settings as JSON
 * @param providerHash tells a client whether its file has the same provider as the controller's
 */
public record PoolChangeView(
        String pool, String outcome, long revision, List<Difference> differences, String present, int providerHash) {

    public PoolChangeView {
        Objects.requireNonNull(pool); // absent if other software answers at that port
    }

    /** Converts the controller's answer. */
    public static PoolChangeView of(String pool, PoolAnswer answer) {
        return new PoolChangeView(
                pool,
                answer.result() == PoolAnswer.Result.UNCHANGED ? ChangeView.UNCHANGED : ChangeView.CHANGED,
                answer.revision(),
                answer.differences(),
                answer.present(),
                answer.providerHash());
    }
}
