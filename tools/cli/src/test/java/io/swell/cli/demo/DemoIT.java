package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.cli.command.RootCommand;
import io.swell.testsupport.ForkedJvm;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoIT {

    @Test
    void bothRoutersAnswerTheWholeWaveWhileSwellsActorsComeAndGo(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("summary.json");
        try (ForkedJvm demo = ForkedJvm.of(RootCommand.class, "demo", "--json", file.toString())
                .start("demo")) {
            assertThat(demo.awaitExit(Duration.ofMinutes(10))).as(demo::tail).isZero();
        }

        JsonNode summary = new ObjectMapper().readTree(file.toFile());
        assertThat(summary.get("routers"))
                .extracting(it -> it.get("messages"))
                .containsExactly(summary.get("sent"), summary.get("completed"));
        assertThat(summary.at("/routers/0/late").asInt())
                .as("behind the long messages")
                .isPositive();
        assertThat(summary.at("/routers/1/actorSeconds").asInt())
                .isPositive()
                .isLessThan(summary.at("/routers/0/actorSeconds").asInt());
        assertThat(summary.at("/deployments/0/scaleUps").asInt()).isPositive();
        assertThat(summary.at("/deployments/0/scaleDowns").asInt()).isPositive();
    }
}
