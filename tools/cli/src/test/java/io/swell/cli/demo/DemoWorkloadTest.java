package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoWorkloadTest {

    @Test
    void theSeedDeterminesAllRequests() {
        assertThat(arrivals(60, 7)).isEqualTo(arrivals(60, 7)).isNotEqualTo(arrivals(60, 8));
    }

    private static List<Double> arrivals(int seconds, long seed) {
        Trace schedule = DemoWorkload.wave(seconds, seed).schedule();
        return IntStream.range(0, schedule.size()).mapToObj(schedule::arrival).toList();
    }

    @Test
    void theWaveIsWhatItsIntroductionSays() {
        Trace schedule = DemoWorkload.wave(4_000, 1).schedule();
        List<Double> arrivals = arrivals(4_000, 1);

        assertThat(Wave.introduction().get(0))
                .contains("from 2 to 30 messages a second", "0.2 s, but one in 20 takes 0.8 s");
        assertThat(arrivals).filteredOn(at -> at >= 1_250 && at < 1_350).hasSizeBetween(2_800, 3_200);
        assertThat(arrivals).filteredOn(at -> at >= 3_000).hasSizeBetween(1_850, 2_150);
        assertThat(schedule.work() / schedule.size()).isCloseTo(0.23, within(0.005));
    }

    /** The first process reads the trace, which may be a pipe, and writes it to a file for the others. */
    @Test
    void allProcessesReplayTheSameRequests(@TempDir Path folder) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "second,requests\n7,200\n9,300\n");
        Trace first = replay(trace, 3);
        Path table = folder.resolve("members.csv");

        new DemoWorkload("", new DeploymentId("replay"), first).write(table);

        Trace other = replay(table, 1);
        assertThat(other.size()).isEqualTo(500);
        for (int i = 0; i < other.size(); i++) {
            assertThat(other.service(i)).isCloseTo(first.service(i), within(1e-6));
            assertThat(other.arrival(i)).isCloseTo(first.arrival(i), within(1e-6));
        }
    }

    private static Trace replay(Path trace, double speed) {
        return DemoWorkload.replay(trace, Map.of(), speed, 60, 1, warning -> {}).schedule();
    }

    @Test
    void replaysATraceOnOneDeploymentThatIsConfigured(@TempDir Path folder) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "arrival_s,took\n0,1000\n10,2000\n300,1\n");
        List<String> said = new ArrayList<>();

        DemoWorkload workload = DemoWorkload.replay(trace, Map.of("service_ms", "took"), 5, 60, 1, said::add);

        assertThat(said).containsExactly(trace + ": 3 requests in 300 s; one request a line");
        assertThat(workload.schedule().size())
                .as("requests within the time that is replayed")
                .isEqualTo(2);
        assertThat(workload.schedule().service(1)).isEqualTo(0.4);
        assertThat(workload.schedule().arrival(1)).isEqualTo(2.0);
        Config config = ConfigFactory.parseResources(workload.configuration());
        assertThat(config.getConfig("swell.deployments").root().keySet())
                .containsExactly(workload.deployment().name());
    }
}
