package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.util.List;
import java.util.Map;

/** The defaults and rules of a deployment with {@code server = true}, and what follows from it for nodes and pools. */
@InternalApi
public final class ServerDeployments {

    public static final String NOT_ZERO = "a server needs a node to notice a request";

    /** They take precedence over {@code deployment-defaults}, so that a limit that is meant for services never holds a request up. */
    static final ConfigObject OWN_DEFAULTS = ConfigFactory.parseString(
                    "max-ongoing-requests = auto, max-queued-requests = -1, resources { cpu = null, memory = null }")
            .root();

    static final String NEEDS_GOAL =
            "must have slo.wait for a server, such as 500ms, or else a policy or target-ongoing-requests";

    private static final String SERVES_CALLERS = "swell.replica-host.serves-callers";

    private ServerDeployments() {}

    static ConfigObject overDefaults(ConfigObject declared, ConfigObject defaults) {
        ConfigObject merged = declared.withFallback(defaults);
        return isTrue(merged, "server") ? declared.withFallback(OWN_DEFAULTS).withFallback(defaults) : merged;
    }

    /** The default policy would launch a node for every two concurrent requests. */
    static boolean lacksGoal(ConfigObject declared, ConfigObject merged) {
        return isTrue(merged, "server")
                && !isSet(merged, "autoscaling.slo.wait")
                && !isSet(merged, "autoscaling.policy")
                && !isSet(declared, "autoscaling.target-ongoing-requests");
    }

    static void check(Require rules, boolean hosted, RoutingConfig routing, AutoscalingConfig scaling) {
        rules.that(
                        scaling.minReplicas() >= 1,
                        "autoscaling.min-replicas",
                        "must be at least 1, since " + NOT_ZERO,
                        scaling.minReplicas(),
                        "server")
                .that(
                        !scaling.overlays().stopAtBottleneck(),
                        "autoscaling.stop-at-bottleneck",
                        "must be false for a server, since a node goes on serving while its replica is removed as a test",
                        true,
                        "server")
                .that(
                        !routing.http(),
                        "http",
                        "must be false for a server, which has a port of its own",
                        true,
                        "server")
                .that(hosted, "hosted", "must be true for a server", false, "server");
    }

    /** The most requests that a node runs concurrently: no limit, unless the user has written a number. */
    public static int limitOf(DeploymentConfig server) {
        return server.measuresSlots() ? Integer.MAX_VALUE : server.maxOngoingRequests();
    }

    /**
     * The defaults of a node whose configuration declares a server: callers enter through it. If Swell only watches, an error such as a
     * full heap in one of Akka's threads does not end the JVM.
     */
    public static Config nodeDefaults(Config resolved) {
        return areDeclared(withSprings(resolved))
                ? ConfigFactory.parseMap(
                        Map.of(SERVES_CALLERS, true, "akka.jvm-exit-on-fatal-error", !onlyWatches(resolved)),
                        "derived from a deployment with server = true")
                : ConfigFactory.empty();
    }

    /** Whether the node declares servers, and no other deployments. */
    public static boolean areAll(Config resolved) {
        return ConfigSection.find(withSprings(resolved).root(), DeploymentsReader.DEPLOYMENTS)
                .filter(all -> all instanceof ConfigObject deployments
                        && !deployments.isEmpty()
                        && deployments.values().stream().allMatch(each -> isTrue(each, "server")))
                .isPresent();
    }

    /** Whether Swell only measures and advises on this node: it has nothing but servers, and neither has a pool nor is in one. */
    public static boolean onlyWatches(Config resolved) {
        return areAll(resolved)
                && resolved.getAnyRef("swell.node-pools").equals(Map.of())
                && resolved.getAnyRef("swell.replica-host.pool").equals("");
    }

    /** Lets all pools offer {@link ResourceAmounts#SERVER}, unless they set it to null, and this node if callers reach it. */
    static Config withOffers(Config given) {
        Config resolved = withSprings(given);
        if (!areDeclared(resolved)) {
            return resolved;
        }
        Config one = ConfigFactory.parseMap(Map.of(ResourceAmounts.SERVER, 1));
        Config withPools = resolved.withFallback(one.atPath("swell.node-pool-defaults.resources"));
        return isTrue(resolved.root(), SERVES_CALLERS)
                ? withPools.withFallback(one.atPath("swell.replica-host.resources"))
                : withPools;
    }

    /** Declares the servers that the keys of the starter for Spring Boot name. It is here since the commands read those keys too. */
    public static Config withSprings(Config resolved) {
        Config all = resolved;
        for (String key : List.of("swell.spring.web.deployment", "swell.spring.grpc.deployment")) {
            if (isSet(resolved.root(), key) && resolved.getValue(key).unwrapped() instanceof String name) {
                all = all.withFallback(ConfigFactory.parseMap(Map.of("server", true), key)
                        .atKey(name)
                        .atPath(DeploymentsReader.DEPLOYMENTS));
            }
        }
        return all;
    }

    private static boolean areDeclared(Config resolved) {
        return ConfigSection.find(resolved.root(), DeploymentsReader.DEPLOYMENTS)
                .filter(all -> all instanceof ConfigObject deployments
                        && deployments.values().stream().anyMatch(each -> isTrue(each, "server")))
                .isPresent();
    }

    private static boolean isTrue(ConfigValue root, String path) {
        return ConfigSection.find(root, path).flatMap(ValueType.TRUTH::read).orElse(false);
    }

    private static boolean isSet(ConfigValue root, String path) {
        return ConfigSection.find(root, path)
                .filter(value -> value.valueType() != ConfigValueType.NULL)
                .isPresent();
    }
}
