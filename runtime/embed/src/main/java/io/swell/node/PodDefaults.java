package io.swell.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.membership.Ipv6;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.input.BadInput;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The defaults with which the identical pods of a Deployment form a cluster, from their label selector and certificates. */
@InternalApi
public final class PodDefaults {

    static final String SELECTOR = "swell.kubernetes.pods";
    private static final String APPLIED = "akka.discovery.swell-pods.label-selector";

    /** Only Spring reads it as the selector. */
    private static final String VARIABLE = "SWELL_KUBERNETES_PODS";

    private PodDefaults() {}

    /** Unresolved. Empty without the selector, and outside a pod, so that the same settings work on a laptop. */
    static Config of(Config resolved, Map<String, String> environment) {
        refuseUnknownKeys(resolved);
        if (!resolved.hasPath(SELECTOR)) {
            return ConfigFactory.empty();
        }
        Object selector = resolved.getAnyRef(SELECTOR);
        if (!(selector instanceof String text) || text.isBlank()) {
            throw BadInput.of(SELECTOR, "must be a label selector such as swell.io/cluster=shop", selector);
        }
        if (!resolved.hasPath("akka.discovery.swell-pods.class")) {
            throw BadInput.of(SELECTOR, "needs the dependency swell-kubernetes", selector);
        }
        if (!environment.containsKey("KUBERNETES_SERVICE_HOST")) {
            return ConfigFactory.empty();
        }
        Map<String, Object> derived = new HashMap<>();
        derived.put("akka.remote.artery.canonical.hostname", address(environment));
        if (!resolved.getString("swell.replica-host.pool").isEmpty()) {
            derived.put("akka.cluster.roles", List.of("replica", "handle")); // its controllers are other pods
        }
        if (ServerDeployments.areAll(resolved)) {
            // The Deployment's own strategy provides a successor, which may run without Swell.
            derived.put("swell.replica-host.replacement-timeout", "0s");
        }
        Config pod = ConfigFactory.parseMap(derived, "derived from " + SELECTOR)
                .withFallback(ConfigFactory.parseResources("swell-pods.conf"));
        // Another transport is one that the user has set up, perhaps with a key store.
        if (resolved.getString("akka.remote.artery.transport").equals("tcp")
                && !ClusterSettings.fromConfig(resolved).isPrivateNetwork()) {
            pod = pod.withFallback(ConfigFactory.parseResources("swell-tls.conf"));
        }
        return ServerDeployments.onlyWatches(resolved)
                ? pod.withFallback(ConfigFactory.parseResources("swell-advising.conf"))
                : pod;
    }

    /** Says that a running pod has the selector without its effect; otherwise empty. */
    static Optional<String> problem(Config node, Map<String, String> environment) {
        if (!environment.containsKey("KUBERNETES_SERVICE_HOST")) {
            return Optional.empty();
        }
        if (!node.hasPath(SELECTOR)) {
            return environment.containsKey(VARIABLE)
                    ? Optional.of(
                            "This actor system ignores %s. Set %s = ${?%s}".formatted(VARIABLE, SELECTOR, VARIABLE))
                    : Optional.empty();
        }
        return node.hasPath(APPLIED) && node.getValue(APPLIED).equals(node.getValue(SELECTOR))
                ? Optional.empty()
                : Optional.of("This actor system ignores " + SELECTOR + ". " + PlatformFile.CURE);
    }

    /** Kubernetes gives a pod its address of IPv6 without the brackets that Akka needs, and HOCON cannot add them only then. */
    static Config withBrackets(Config resolved) {
        Config config = resolved;
        for (String key : List.of("akka.remote.artery.canonical.hostname", "akka.management.http.hostname")) {
            if (config.hasPath(key) && config.getAnyRef(key) instanceof String host && host.matches(".*:.*:.*")) {
                config = config.withValue(key, ConfigValueFactory.fromAnyRef(Ipv6.bracketed(host)));
            }
        }
        return config;
    }

    /** With a misspelt key, each pod would silently be a cluster of its own. */
    private static void refuseUnknownKeys(Config resolved) {
        resolved.withOnlyPath("swell.kubernetes").withoutPath(SELECTOR).entrySet().stream()
                .findFirst()
                .ifPresent(entry -> {
                    throw BadInput.of(
                            entry.getKey(),
                            "is not known: the key is " + SELECTOR,
                            entry.getValue().unwrapped());
                });
    }

    /** Whether a node with this configuration is a pod that only advises. */
    public static boolean isAdvising(Config node) {
        return node.hasPath(SELECTOR) && !Joining.isToJoinItself(node) && ServerDeployments.onlyWatches(node);
    }

    /** The kubelet writes the pod's address into its hosts file. */
    private static String address(Map<String, String> environment) {
        try {
            String given = environment.getOrDefault("POD_IP", "");
            String address = given.isEmpty() ? InetAddress.getLocalHost().getHostAddress() : given;
            return Ipv6.bracketed(Ipv6.canonical(address));
        } catch (UnknownHostException _) {
            throw new BadInput(List.of(
                    "this pod cannot resolve its own name: set the variable POD_IP from the field status.podIP"));
        }
    }
}
