package io.swell.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.config.MetricsPusherSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.recording.LoadRow;
import io.swell.shared.recording.LoadRow.Hosted;
import io.swell.shared.recording.LoadSample;
import io.swell.shared.recording.LoadSampler;
import io.swell.shared.recording.RecordingWriter;
import io.swell.shared.report.ProcessReports;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.ServiceLaw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces that are read from recordings of one or more processes. */
class RecordingFilesTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final DeploymentId OTHER = new DeploymentId("other");
    private static final long START = 1_700_000_000_000L;

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    /** Requests of a deployment that arrive and end in one second, with this service time each. */
    private static LoadSample second(long second, DeploymentId deployment, long requests, double service) {
        return new LoadSample(second * 1_000, second * 1_000 + 1_000, List.of(row(deployment, requests, service)));
    }

    private static LoadRow row(DeploymentId deployment, long requests, double service) {
        return new LoadRow(deployment, requests, requests, 0, 0, Math.round(requests * service * 1e6), 0);
    }

    private Path record(String name, long startMillis, LoadSample... samples) throws IOException {
        Path file = folder.resolve(name);
        try (RecordingWriter writer = RecordingWriter.open(file, Long.MAX_VALUE)) {
            writer.begin(startMillis, name.hashCode(), 0);
            for (LoadSample sample : samples) {
                writer.add(sample);
                writer.flush();
            }
        }
        return file;
    }

    private Trace play(String law, Path... files) {
        Optional<ServiceLaw> service = law.isEmpty() ? Optional.empty() : Optional.of(ServiceLaw.parse(law));
        return TraceFiles.read(
                        List.of(files),
                        new TraceOptions(ECHO, service, Map.of()),
                        new SplittableRandom(1),
                        warnings::add)
                .trace();
    }

    private static long count(Trace trace, double from, double to) {
        long count = 0;
        for (int i = 0; i < trace.size(); i++) {
            count += trace.arrival(i) >= from && trace.arrival(i) < to ? 1 : 0;
        }
        return count;
    }

    private static double meanService(Trace trace, double from, double to) {
        double sum = 0;
        long count = 0;
        for (int i = 0; i < trace.size(); i++) {
            if (trace.arrival(i) >= from && trace.arrival(i) < to) {
                sum += trace.service(i);
                count++;
            }
        }
        return sum / count;
    }

    @Test
    void eachSecondHasTheRequestsThatWereRecorded() throws IOException {
        for (int seed = 0; seed < 50; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int[] requests = random.ints(300, -20, 60).map(i -> Math.max(0, i)).toArray();
            LoadSample[] samples = new LoadSample[requests.length];
            for (int i = 0; i < samples.length; i++) {
                samples[i] = second(i, ECHO, requests[i], 0.2);
            }

            Trace trace = play("", record("load" + seed + ".rec", START, samples));

            for (int i = 0; i < samples.length; i++) {
                assertThat(count(trace, i, i + 1))
                        .as("second %d, seed %d", i, seed)
                        .isEqualTo(requests[i]);
            }
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void recordingsOfSeveralProcessesAreMergedByWallClock() throws IOException {
        Path first = record("a.rec", START, second(0, ECHO, 10, 1), second(5, ECHO, 20, 1), second(7, OTHER, 5, 1));
        Path second = record("b.rec", START + 5_000, second(0, ECHO, 3, 1), second(1, ECHO, 4, 1));

        Trace trace = play("", second, first);

        assertThat(trace.size()).isEqualTo(37);
        assertThat(count(trace, 0, 1)).isEqualTo(10);
        assertThat(count(trace, 5, 6)).isEqualTo(23);
        assertThat(count(trace, 6, 7)).isEqualTo(4);
    }

    /** Processes with workers have no routes, and so record no replicas. */
    @Test
    void idleTimeUntilTheEndMarkIsPlayedAlsoWithoutRecordedReplicas() throws IOException {
        Trace trace = play("", record("a.rec", START, second(0, ECHO, 10, 1), second(59, OTHER, 1, 1)));

        assertThat(trace.horizon()).isEqualTo(60);
    }

    @Test
    void rejectedRequestsCountAsLoad() throws IOException {
        LoadSample sample = new LoadSample(0, 1_000, List.of(new LoadRow(ECHO, 10, 2, 1, 7, 600_000, 0)));

        Trace trace = play("lognormal:cv=0", record("a.rec", START, sample));

        assertThat(trace.size()).isEqualTo(10);
        assertThat(trace.service(0)).as("slots kept over requests that ended").isCloseTo(0.2, within(1e-9));
    }

    /** An overloaded deployment: five slots, 1 s of work, and 15 of 20 requests a second expire in the queue. */
    @Test
    void requestsThatExpireInTheQueueDoNotShortenServiceTimes() throws IOException {
        ProcessReports process = new ProcessReports(
                new ProcessId("10.0.0.1:25520", 1),
                new MetricsPusherSettings(
                        Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMillis(100), 2, 65_536),
                0);
        LoadMeter meter = new LoadMeter(0);
        process.register(new HandleId(ECHO, 1), meter);
        LoadSampler sampler = new LoadSampler(0);
        LoadSample[] samples = new LoadSample[100];
        for (int second = 0; second < samples.length; second++) {
            long now = second * 1_000_000_000L;
            long end = now + 1_000_000_000L;
            for (int i = 0; i < 20; i++) {
                meter.queued(now);
            }
            for (int i = 0; i < 5; i++) {
                meter.assigned(now, false);
            }
            for (int i = 0; i < 15; i++) {
                meter.failedInQueue(end);
            }
            for (int i = 0; i < 5; i++) {
                meter.completed(end);
            }
            samples[second] = sampler.sample(process.meters(), end);
        }

        Trace trace = play("lognormal:cv=0", record("a.rec", START, samples));

        assertThat(trace.size()).isEqualTo(2_000);
        assertThat(trace.service(1_000)).isCloseTo(1, within(1e-9));
    }

    /** Requests take 1 s for ten minutes, then 0.1 s. Service times are averaged over a minute. */
    @Test
    void serviceTimesFollowTheirRecordedMeanOverTime() throws IOException {
        List<LoadSample> samples = new ArrayList<>();
        for (int i = 0; i < 1_200; i++) {
            samples.add(second(i, ECHO, 40, i < 600 ? 1 : 0.1));
        }

        Trace trace = play("", record("a.rec", START, samples.toArray(LoadSample[]::new)));

        assertThat(meanService(trace, 0, 560)).isCloseTo(1, within(0.03));
        assertThat(meanService(trace, 640, 1_200)).isCloseTo(0.1, within(0.003));
        assertThat(trace.work()).isCloseTo(40 * 600 * 1.1, within(40 * 600 * 1.1 * 0.03));
    }

    /** Ten slots are always busy with requests of 90 s, so that no request ends in most seconds. */
    @Test
    void longRequestsAreMeasuredOverALongWindow() throws IOException {
        List<LoadSample> samples = new ArrayList<>();
        for (int i = 0; i < 7_200; i++) {
            long ends = i % 9 == 0 ? 1 : 0;
            samples.add(new LoadSample(
                    i * 1_000L, i * 1_000L + 1_000, List.of(new LoadRow(ECHO, ends, ends, 0, 0, 10_000_000, 0))));
        }

        Trace trace = play("lognormal:cv=0", record("a.rec", START, samples.toArray(LoadSample[]::new)));

        for (int i = 0; i < trace.size(); i++) {
            assertThat(trace.service(i)).isCloseTo(90, within(1.5));
        }
    }

    @Test
    void serviceTimesAreExponentialUnlessAnotherDistributionIsGiven() throws IOException {
        Path file = record("a.rec", START, second(0, ECHO, 100_000, 0.5));

        assertThat(variation(play("", file))).isCloseTo(1, within(0.02));
        assertThat(variation(play("lognormal:cv=0.3", file))).isCloseTo(0.3, within(0.01));
        Trace slower = play("lognormal:mean=2s,cv=0", file);
        assertThat(slower.service(0)).as("with the mean of the distribution").isCloseTo(2, within(1e-9));
    }

    private static double variation(Trace trace) {
        double mean = trace.work() / trace.size();
        double squares = 0;
        for (int i = 0; i < trace.size(); i++) {
            squares += Math.pow(trace.service(i) - mean, 2);
        }
        return Math.sqrt(squares / trace.size()) / mean;
    }

    @Test
    void playsTheUndamagedPartAndReportsTheDamage() throws IOException {
        Path file = record("a.rec", START, second(0, ECHO, 10, 1), second(1, ECHO, 20, 1));
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 20)); // the end mark and a part of the last block

        assertThat(play("", file).size()).isEqualTo(10);

        assertThat(warnings)
                .singleElement()
                .asString()
                .endsWith("a.rec is cut off; only its load until 2023-11-14T22:13:21Z is simulated");
    }

    @Test
    void refusesAFileWithoutAnyUndamagedPartAndNamesThePlace() throws IOException {
        Path file = record("a.rec", START, second(0, ECHO, 10, 1));
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 20));

        assertThatThrownBy(() -> play("", file))
                .isInstanceOf(BadInput.class)
                .hasMessageEndingWith(
                        "a.rec must be a recording, was: a frame must be complete, but the file ends within it, at byte 0");
    }

    @Test
    void refusesTheSameRecordingTwice() throws IOException {
        Path file = record("a.rec", START, second(0, ECHO, 10, 1));
        Path copy = Files.copy(file, folder.resolve("copy.rec"));

        assertThatThrownBy(() -> play("", file, copy))
                .isInstanceOf(BadInput.class)
                .hasMessageStartingWith("--trace must name each recording once, was: ");
    }

    @Test
    void anUnknownDeploymentIsRefusedWithTheRecordedOnes() throws IOException {
        Path file = record("a.rec", START, second(0, OTHER, 10, 1));

        assertThatThrownBy(() -> play("", file))
                .isInstanceOf(BadInput.class)
                .hasMessage("deployment must be one that is recorded, which are [other], was: echo");
    }

    @Test
    void withoutAnEndedRequestTheMeanMustBeGiven() throws IOException {
        LoadSample sample = new LoadSample(0, 1_000, List.of(new LoadRow(ECHO, 3, 0, 0, 0, 500_000, 0)));
        Path file = record("a.rec", START, sample);

        assertThatThrownBy(() -> play("lognormal:cv=1", file))
                .isInstanceOf(BadInput.class)
                .hasMessage("--service must have a mean where no request of echo ended, was: none");
        assertThat(play("lognormal:mean=1s,cv=1", file).size()).isEqualTo(3);
    }

    @Test
    void refusesRecordingsTogetherWithCsv() throws IOException {
        Path file = record("a.rec", START, second(0, ECHO, 10, 1));
        Path csv = Files.writeString(folder.resolve("t.csv"), "arrival_s,service_s\n1,1\n");

        assertThat(play("", csv).size()).isEqualTo(1);
        assertThatThrownBy(() -> play("", file, csv))
                .isInstanceOf(BadInput.class)
                .hasMessageStartingWith("--trace must be one table, or nothing but recordings, was: ");
    }

    @Test
    void csvWithoutServiceTimesNeedsADistributionWithAMean() throws IOException {
        Path csv = Files.writeString(folder.resolve("t.csv"), "second,requests\n1,1\n");

        assertThatThrownBy(() -> play("lognormal:cv=1", csv))
                .isInstanceOf(BadInput.class)
                .hasMessage("--service must have a mean for a trace without service times, was: none");
    }

    @Test
    void playsAndContinuesARecordingOfFormat1() throws IOException {
        String written = "U1dFTExSRUMBAAABi8/laAAAAAAAAAAABwAAAAAAAAAA1L5I40IVrK0VCRJjeMHOyMCSmpyRz8nKyHzgvIoGAA==";
        Path file = Files.write(folder.resolve("old.rec"), Base64.getDecoder().decode(written));
        assertThat(play("lognormal:cv=0", file).work()).isCloseTo(9 * 0.1, within(1e-9));

        record("old.rec", START, second(5, ECHO, 4, 0.1));

        assertThat(play("", file).size()).isEqualTo(13);
        assertThat(warnings).isEmpty();
    }

    @Test
    void playsAndContinuesARecordingOfFormat3() throws IOException {
        String written =
                "U1dFTExSRUMDAAABi8/laAAAAAAAAAAABwAAAAAAAAAARNhuvkIdxM+q0hpjeMHOyMCSmpyRz8nJwLDguxkDAxNDC/shZgYARQjg3ubgAAAAAAAAA+g=";
        Path file = Files.write(folder.resolve("old.rec"), Base64.getDecoder().decode(written));
        assertThat(play("lognormal:cv=0", file).cpuWork()).isCloseTo(0.45, within(1e-9));

        record("old.rec", START, second(5, ECHO, 4, 0.1));

        assertThat(play("", file).size()).isEqualTo(13);
        assertThat(warnings).isEmpty();
    }

    /** The bytes are those that version 0.12 wrote. */
    @Test
    void playsARecordingOfFormat4() throws IOException {
        String written =
                "U1dFTExSRUMEAAABi8/laAEAAAAAAAAABwAAAAAAAAAADS5ZVUIfvzGAJSBjeMHOyMCSmpyRzwABTAwL5L8wMzQcuq7PwszICABFCODe5uAAAAAAAAAD6A==";
        Path host = Files.write(folder.resolve("old.rec"), Base64.getDecoder().decode(written));

        var trace = play("lognormal:cv=0", record("caller.rec", START, second(0, ECHO, 10, 0.4)), host);

        assertThat(trace.actor()).isEqualTo(new ActorUse(ActorUse.Kind.INNER_QUEUE, 3, 0.1, true, 1));
        assertThat(trace.cpuWork()).isCloseTo(0.5, within(1e-9));
    }

    @Test
    void takesAnActorsTimeFromItsHostSinceTheCallersIncludesTheStash() throws IOException {
        ActorUse actor = new ActorUse(ActorUse.Kind.INNER_QUEUE, 3, 0.1, true, 1);
        LoadRow hosted = new LoadRow(ECHO, 0, 0, 0, 0, 0, 0, 0, 1, List.of(), new LoadRow.Hosted(4_000, 500, 0, actor));
        Path host = record("host.rec", START + 1, new LoadSample(0, 1_000, List.of(hosted)));

        var trace = play("lognormal:cv=0", record("caller.rec", START, second(0, ECHO, 10, 0.4)), host);

        assertThat(trace.actor()).isEqualTo(actor);
        assertThat(trace.work()).isCloseTo(1, within(1e-9));
        assertThat(trace.cpuWork()).isCloseTo(0.5, within(1e-9));
    }

    @Test
    void warnsOfARecordingThatWasCutOffBetweenTwoBlocks() throws IOException {
        Path file = folder.resolve("load.rec");
        Path copy = folder.resolve("copy.rec");
        try (RecordingWriter writer = RecordingWriter.open(file, Long.MAX_VALUE)) {
            writer.begin(START, 1, 0);
            writer.add(second(0, ECHO, 4, 0.1));
            writer.flush();
            Files.copy(file, copy);
        }

        assertThat(play("", copy).size()).isEqualTo(4);
        assertThat(warnings).singleElement().asString().contains("has no end mark after 2023-11-14T22:13:21Z");
    }

    @Test
    void readsWhatRanAndHowServiceTimesVary() throws IOException {
        Path file = record(
                "load.rec",
                START,
                new LoadSample(
                        0,
                        1_000,
                        List.of(new LoadRow(ECHO, 100, 100, 0, 0, 112_500, 0, 5, 2, List.of(0, 100), Hosted.NONE))),
                new LoadSample(
                        3_000, 4_000, List.of(new LoadRow(ECHO, 0, 0, 0, 0, 0, 0, 0, 5, List.of(), Hosted.NONE))),
                new LoadSample(9_000, 10_000, List.of()));

        LoadedTrace loaded = TraceFiles.read(
                List.of(file),
                new TraceOptions(ECHO, Optional.empty(), Map.of()),
                new SplittableRandom(1),
                warnings::add);

        assertThat(loaded.ran()).contains(new RealRun(2, 2 * 4 + 5 * 6, 0.05, 3));
        assertThat(loaded.trace().horizon()).isEqualTo(10);
        assertThat(IntStream.range(0, 100).mapToDouble(loaded.trace()::service))
                .allMatch(seconds -> seconds >= 0.001 && seconds <= 0.00125);
    }
}
