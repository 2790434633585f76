package io.swell.cli.demo;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;

/**
 * The results that the demo prints at its end.
 *
 * @param seconds the load lasted, without start and stop of the cluster
 * @param processes JVMs that took part
 * @param handles of all processes together
 * @param controllerMessages load reports that the controller received
 * @param heartbeats reports without load
 * @param urgentReports reports that were sent before the interval was over
 * @param perHandleMessages number of messages with one per handle and interval
 * @param deployments in order of name
 * @param routers the group router and Swell; empty for a trace
 */
@JsonPropertyOrder({
    "seconds",
    "processes",
    "handles",
    "requests",
    "controllerMessages",
    "heartbeats",
    "urgentReports",
    "perHandleMessages",
    "deployments",
    "routers"
})
public record DemoSummary(
        double seconds,
        int processes,
        int handles,
        @JsonUnwrapped @JsonIgnoreProperties("open") OutcomeCounts requests,
        long controllerMessages,
        long heartbeats,
        long urgentReports,
        long perHandleMessages,
        List<DeploymentSummary> deployments,
        List<RouterSummary> routers) {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    public DemoSummary {
        deployments = List.copyOf(deployments);
        routers = List.copyOf(routers);
    }

    /**
     * The results of one deployment.
     *
     * @param minRunning fewest running replicas after the start
     * @param hosts addresses of all processes its replicas ran on
     */
    public record DeploymentSummary(
            String name, int scaleUps, int scaleDowns, int minRunning, int maxRunning, List<String> hosts) {}

    /**
     * The results of one kind of router.
     *
     * @param late messages, by the sender's clock
     * @param actorSeconds also of actors that start or drain
     */
    public record RouterSummary(String name, long messages, long late, long actorSeconds) {}

    /** The summary as a JSON object. */
    public String toJson() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a summary can always be written", e);
        }
    }
}
