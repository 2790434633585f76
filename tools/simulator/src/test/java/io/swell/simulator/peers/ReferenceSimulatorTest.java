package io.swell.simulator.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the peers on recorded loads with another simulator that plays the same requests. */
class ReferenceSimulatorTest {

    private static final Path FOLDER = Path.of("..", "..", "..", "shared", "refsim");
    private static final Path SCRIPT = Path.of("src", "test", "resources", "play-refsim.py");
    private static final String SKIPPED = "skipped: %s beside the reference simulator, for %s";

    @ParameterizedTest(name = "{0}, cold starts of {1} s")
    @CsvSource({"azure_conv, 10", "azure_conv, 60", "bursty, 10", "bursty, 60", "twitter9h, 10"})
    void hasTheSameCostAndLateRequestsAsTheReferenceSimulator(String recording, int coldStart) throws IOException {
        JsonNode played = played(recording, coldStart);
        Trace trace = Trace.of(numbers(played.get("arrivals")), numbers(played.get("services")));
        Conditions conditions = conditions(played.get("conditions"));
        for (Map.Entry<String, String> peer : BaselineVectorsTest.NAMES.entrySet()) {
            String name = peer.getValue();
            JsonNode expected = played.get("outcomes").get(peer.getKey());
            double cost = expected.get("cost").asDouble();
            double late = expected.get("viol").asDouble();

            Outcome outcome = BaselineVectorsTest.play(name, trace, conditions);

            System.out.printf(
                    "%s, cold starts of %d s, under %s: %.1f replica-seconds, %.1f there; %.4f %% late, %.4f %% there%n",
                    recording,
                    coldStart,
                    name,
                    outcome.replicaSeconds(),
                    cost,
                    100 * outcome.violationRate(),
                    100 * late);
            assertThat(outcome.replicaSeconds()).as("cost of %s", name).isCloseTo(cost, within(1e-6 * cost));
            assertThat(outcome.violationRate()).as("late under %s", name).isCloseTo(late, within(1e-6));
            assertThat(outcome.scaleEvents())
                    .as("events under %s", name)
                    .isEqualTo(expected.get("events").asInt());
        }
    }

    private static JsonNode played(String recording, int coldStart) throws IOException {
        if (!Files.exists(FOLDER)) {
            Assumptions.abort(SKIPPED.formatted(recording, FOLDER + " is not there"));
        }
        List<String> command = new ArrayList<>(
                List.of("python3", "-B", SCRIPT.toString(), FOLDER.toString(), recording, "" + coldStart));
        command.addAll(BaselineVectorsTest.NAMES.keySet());
        JsonNode played =
                new ObjectMapper().readTree(started(command, recording).getInputStream());
        assertThat(played.has("outcomes")).as("what %s printed", command).isTrue();
        return played;
    }

    private static Process started(List<String> command, String recording) {
        try {
            return new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException noPython) {
            return Assumptions.abort(SKIPPED.formatted(recording, noPython.getMessage()));
        }
    }

    private static double[] numbers(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false)
                .mapToDouble(JsonNode::asDouble)
                .toArray();
    }

    private static Conditions conditions(JsonNode at) {
        return new Conditions(
                at.get("slots").asInt(),
                Duration.ofMillis((long) (1_000 * at.get("cold").asDouble())),
                Duration.ofMillis((long) (1_000 * at.get("slo").asDouble())),
                1,
                300,
                at.get("n0").asInt());
    }
}
