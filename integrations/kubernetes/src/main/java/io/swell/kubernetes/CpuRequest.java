package io.swell.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.stream.StreamSupport;

/** Finds a node's CPU request in a list of pods. */
final class CpuRequest {

    private CpuRequest() {}

    /**
     * In processors; 0 for none.
     *
     * @param container its name; may be empty
     * @throws IllegalStateException if the list does not have the pod yet
     */
    static double of(JsonNode podList, String host, String container) {
        for (JsonNode pod : podList.path("items")) {
            if (pod.at("/status/phase").asText().equals("Running") && isAt(pod, host)) {
                double own = ofNode(pod.at("/spec/containers"), container);
                return own > 0 ? own : requestOf(pod.path("spec"));
            }
        }
        throw new IllegalStateException("no running pod has the address " + host);
    }

    /** An IPv6 address has several spellings. */
    private static boolean isAt(JsonNode pod, String host) {
        String address = pod.at("/status/podIP").asText();
        try {
            return !address.isEmpty() && InetAddress.getByName(address).equals(InetAddress.getByName(host));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /** The node is the named container, or else one with a variable for Swell, or else the largest. A sidecar may come first. */
    private static double ofNode(JsonNode containers, String name) {
        return StreamSupport.stream(containers.spliterator(), false)
                .max(Comparator.comparing(
                                (JsonNode each) -> each.path("name").asText().equals(name))
                        .thenComparing(CpuRequest::configuresSwell)
                        .thenComparingDouble(CpuRequest::requestOf))
                .map(CpuRequest::requestOf)
                .orElse(0.0);
    }

    private static boolean configuresSwell(JsonNode container) {
        return container.path("env").findValuesAsText("name").stream().anyMatch(name -> name.startsWith("SWELL_"));
    }

    private static double requestOf(JsonNode owner) {
        String quantity = owner.at("/resources/requests/cpu").asText("0");
        return Double.parseDouble(quantity.replace("m", "e-3"));
    }
}
