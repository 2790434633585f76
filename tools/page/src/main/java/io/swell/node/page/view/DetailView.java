package io.swell.node.page.view;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.node.management.view.DeploymentView;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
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
     * @param cpu processors that a replica reserves
     */
    public record Settings(
            int slots,
            @Nullable Double promisedWait,
            Map<String, String> autoscaling,
            Set<String> policies,
            double cpu) {

        public static Settings of(DeploymentConfig config) {
            AutoscalingConfig autoscaling = config.autoscaling();
            // With a fixed number, the keys of the policy change nothing, and only the maximum can be raised alone.
            Map<String, String> values = autoscaling.minReplicas() == autoscaling.maxReplicas()
                    ? new LinkedHashMap<>(Map.of("max-replicas", ""))
                    : ofPolicy(autoscaling);
            values.put("min-replicas", Integer.toString(autoscaling.minReplicas()));
            values.put("max-replicas", Integer.toString(autoscaling.maxReplicas()));
            values.putIfAbsent(
                    "slo.wait", autoscaling.sloWait().map(DurationText::of).orElse("null"));
            values.put(
                    "max-ongoing-requests",
                    config.measuresSlots() ? "auto" : Integer.toString(config.maxOngoingRequests()));
            values.put("policy", autoscaling.policy());
            return new Settings(
                    config.maxOngoingRequests(),
                    autoscaling.sloWait().map(wait -> wait.toNanos() / 1e9).orElse(null),
                    values,
                    AutoscalingPolicy.names(),
                    SlotConfig.of(config).cpu());
        }

        /** The main keys that the deployment's policy reads. A custom policy may read any. */
        private static Map<String, String> ofPolicy(AutoscalingConfig config) {
            Map<String, String> values = new LinkedHashMap<>();
            String target = number(config.targetOngoingRequests());
            switch (config.policy()) {
                case AutoscalingConfig.ADAPTIVE -> {
                    config.sloWait().ifPresent(wait -> values.put("slo.wait", DurationText.of(wait)));
                    values.put("slo.violations", number(config.slo().violations()));
                }
                case BacklogConfig.POLICY -> {
                    values.put(
                            "backlog.drain-within",
                            config.backlog().drainWithin().map(DurationText::of).orElse("null"));
                    putDelays(values, config);
                }
                case "panic-window" -> {
                    values.put("target-ongoing-requests", target);
                    values.put(
                            "panic-window.stable-window",
                            DurationText.of(config.panicWindow().stableWindow()));
                    values.put(
                            "panic-window.panic-threshold",
                            number(config.panicWindow().panicThreshold()));
                }
                case "target-tracking" -> {
                    values.put("target-ongoing-requests", target);
                    values.put(
                            "target-tracking.sync-period",
                            DurationText.of(config.targetTracking().syncPeriod()));
                }
                default -> {
                    values.put("target-ongoing-requests", target);
                    putDelays(values, config);
                }
            }
            return values;
        }

        private static void putDelays(Map<String, String> values, AutoscalingConfig config) {
            values.put("upscale-delay", DurationText.of(config.upscaleDelay()));
            values.put("downscale-delay", DurationText.of(config.downscaleDelay()));
            values.put("look-back-period", DurationText.of(config.lookBackPeriod()));
        }

        private static String number(double value) {
            return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
        }
    }
}
