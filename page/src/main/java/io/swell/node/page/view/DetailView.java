package io.swell.node.page.view;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.node.management.view.DeploymentView;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.input.DurationText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the page shows of one deployment.
 *
 * @param status null if nothing of that name is deployed
 * @param state as in its {@link RowView}; null if nothing of that name is deployed
 * @param settings the part of its configuration that charts need; null if this node does not have it
 */
public record DetailView(
        HeaderView header,
        @Nullable DeploymentView status,
        @Nullable String state,
        @Nullable Settings settings,
        HistoryView history) {

    /**
     * Settings of a deployment.
     *
     * @param slots requests a replica works on at a time
     * @param promisedWait {@code slo.wait} in seconds; null for none
     * @param autoscaling present values of the settings offered for <i>What if</i>, by key
     * @param policies names of the built-in policies
     */
    public record Settings(
            int slots, @Nullable Double promisedWait, Map<String, String> autoscaling, Set<String> policies) {

        public static Settings of(DeploymentConfig config) {
            AutoscalingConfig autoscaling = config.autoscaling();
            Map<String, String> values = new LinkedHashMap<>();
            autoscaling
                    .backlog()
                    .drainWithin()
                    .ifPresent(time -> values.put("backlog.drain-within", DurationText.of(time)));
            values.put("target-ongoing-requests", number(autoscaling.targetOngoingRequests()));
            values.put("upscale-delay", DurationText.of(autoscaling.upscaleDelay()));
            values.put("downscale-delay", DurationText.of(autoscaling.downscaleDelay()));
            values.put("look-back-period", DurationText.of(autoscaling.lookBackPeriod()));
            values.put("min-replicas", Integer.toString(autoscaling.minReplicas()));
            values.put("max-replicas", Integer.toString(autoscaling.maxReplicas()));
            values.put("slo.wait", autoscaling.sloWait().map(DurationText::of).orElse("null"));
            values.put("policy", autoscaling.policy());
            return new Settings(
                    config.maxOngoingRequests(),
                    autoscaling.sloWait().map(wait -> wait.toNanos() / 1e9).orElse(null),
                    values,
                    AutoscalingPolicy.names());
        }

        private static String number(double value) {
            return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
        }
    }
}
