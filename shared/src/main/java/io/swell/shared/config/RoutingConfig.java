package io.swell.shared.config;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ValueType;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How calls reach a deployment, and how handles deal with replicas that are lost, fail or are slow.
 *
 * @param idempotent whether a request may run more than once
 * @param retryBudget ({@code retries.budget}) retries and hedges of a process as a share of its calls; 0 for none
 * @param hedgePercentile ({@code retries.hedge-after}) percentile of the response times after which an idempotent request is
 *     also sent to a second replica; empty for never
 * @param avoidOutliers whether replicas that do much worse than the others get fewer calls
 * @param batch handles send the requests of a batch to the same replica
 * @param http whether nodes with {@code swell.http.enabled} serve the deployment
 * @param statelessBroadcasts whether an actor may miss a broadcast, so that broadcasts do not hold the deployment's actors
 */
public record RoutingConfig(
        boolean idempotent,
        @JsonIgnore double retryBudget,
        @JsonIgnore OptionalInt hedgePercentile,
        boolean avoidOutliers,
        BatchConfig batch,
        boolean http,
        boolean statelessBroadcasts) {

    /** As in {@code reference.conf}. */
    public static final RoutingConfig DEFAULT =
            new RoutingConfig(false, 0.2, OptionalInt.empty(), true, BatchConfig.DEFAULT, false, false);

    private static final ValueType<Integer> PERCENTILE =
            new ValueType<>("must be a percentile from p50 to p99", 95, RoutingConfig::percentile);

    /** The section as configurations write it. */
    @JsonProperty
    Map<String, Object> retries() {
        return Map.of(
                "budget",
                retryBudget,
                "hedge-after",
                hedgePercentile.stream().mapToObj(it -> "p" + it).findAny());
    }

    /** Reads its keys from the content of a deployment. */
    static Optional<RoutingConfig> read(ConfigSection deployment) {
        boolean idempotent = deployment.read("idempotent", ValueType.TRUTH);
        boolean avoidOutliers = deployment.read("avoid-outliers", ValueType.TRUTH);
        boolean http = deployment.read("http", ValueType.TRUTH);
        boolean statelessBroadcasts = deployment.read("stateless-broadcasts", ValueType.TRUTH);
        ConfigSection retries = deployment.section("retries");
        double budget = retries.read("budget", ValueType.SHARE);
        retries.require(budget >= 0 && budget <= 1, "budget", "must be from 0 to 100 %");
        OptionalInt hedge =
                retries.optional("hedge-after", PERCENTILE).map(OptionalInt::of).orElse(OptionalInt.empty());
        BatchConfig batch = deployment.part(BatchConfig.read(deployment.section("batch")), BatchConfig.DEFAULT);
        return retries.build(
                () -> new RoutingConfig(idempotent, budget, hedge, avoidOutliers, batch, http, statelessBroadcasts));
    }

    private static int percentile(ConfigValue value) {
        String text = ValueType.text(value);
        if (!text.matches("p[5-9][0-9]")) {
            throw new IllegalArgumentException("no percentile");
        }
        return Integer.parseInt(text.substring(1));
    }
}
