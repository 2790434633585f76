package io.swell.bench.soak;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.bench.BenchReport;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GrowthCheckTest {

    @Test
    void passesIfTheThreadsOfReplicasHaveEnded() {
        assertThatCode(() -> judge(20, 0)).doesNotThrowAnyException();
    }

    @Test
    void failsIfTheyStay() {
        assertThatThrownBy(() -> judge(20, 5)).hasMessageContaining("at rest");
    }

    @Test
    void failsIfItHasNeverSeenOne() {
        assertThatThrownBy(() -> judge(0, 0)).hasMessageContaining("seen under load");
    }

    private static void judge(int underLoad, int atRest) {
        GrowthCheck growth = new GrowthCheck();
        BenchReport report = new BenchReport("soak");
        growth.add(nodeWith(underLoad));
        growth.reportRest(report, nodeWith(atRest));
        report.requirePromisesKept();
    }

    private static Map<String, JsonNode> nodeWith(int threads) {
        Map<String, Integer> kinds = threads == 0 ? Map.of() : Map.of("user-code-dispatcher-N", threads);
        return Map.of(
                "first",
                new ObjectMapper().valueToTree(Map.of("replica threads", threads, "kinds of replica threads", kinds)));
    }
}
