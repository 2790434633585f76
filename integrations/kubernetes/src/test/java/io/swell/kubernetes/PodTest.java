package io.swell.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.provider.NodeListing;
import io.swell.shared.text.Json;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PodTest {

    @Test
    void reportsTheLastExitOfTheNodeAndNotThatOfASidecar() throws IOException {
        JsonNode pod = Json.MAPPER.readTree("""
        {"metadata": {"name": "p", "labels": {"pod-template-hash": "h"}, "ownerReferences": [{"name": "pool-h"}]},
         "spec": {"containers": [{"name": "proxy"}, {"name": "app", "env": [{"name": "SWELL_NODE_ID"}]}]},
         "status": {"phase": "Running", "containerStatuses": [
           {"name": "proxy", "state": {"terminated": {"exitCode": 1, "finishedAt": "2026-05-01T10:00:09Z"}}},
           {"name": "app", "state": {"running": {}},
            "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled", "finishedAt": "2026-05-01T10:00:00Z"}}}]}}
        """);

        assertThat(Pod.of(pod, "pool").flatMap(Pod::exit))
                .contains(new NodeListing.Exit("p", Instant.parse("2026-05-01T10:00:00Z"), 137, true));
    }
}
