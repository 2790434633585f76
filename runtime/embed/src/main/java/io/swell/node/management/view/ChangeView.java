package io.swell.node.management.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ChangeAnswer.Storage;
import io.swell.shared.protocol.ChangeAnswer.UnableNode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a configuration change, or of its dry run.
 *
 * @param outcome {@code added}, {@code changed}, {@code removed} or {@code unchanged}
 * @param version of the present configuration; 0 if it comes from a file
 * @param differences keys whose values change
 * @param replacesReplicas whether running replicas are replaced by new ones
 * @param unable nodes where no replica of the new configuration can start, and why
 * @param present the previous configuration as JSON, without defaults; empty for none. Its {@code handler-config} is encrypted, and a
 *     {@code PUT} to the same node accepts it
 * @param storage the room that the change takes; null if it needs none
 */
public record ChangeView(
        String deployment,
        String outcome,
        long version,
        List<Difference> differences,
        boolean replacesReplicas,
        List<UnableNode> unable,
        String present,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Storage storage) {

    public ChangeView {
        Objects.requireNonNull(deployment); // absent if other software answers at that port
    }

    public static final String ADDED = "added";
    public static final String CHANGED = "changed";
    public static final String REMOVED = "removed";
    public static final String UNCHANGED = "unchanged";

    /**
     * Converts the controller's answer.
     *
     * @param sealed the answer's previous configuration, as a client may see it
     */
    public static ChangeView of(ChangeAnswer answer, String sealed) {
        return new ChangeView(
                answer.deployment().name(),
                answer.outcome().name().toLowerCase(Locale.ROOT),
                answer.version(),
                answer.differences(),
                answer.replacesReplicas(),
                answer.unable(),
                sealed,
                answer.storage().stream().findFirst().orElse(null));
    }
}
