package io.swell.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.input.InputFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Public workloads, read from files outside the project. Tests are skipped if their file is missing. */
public final class RecordedLoads {

    private static final Path FOLDER = Path.of("..", "..", "..", "shared", "data");

    private RecordedLoads() {}

    /**
     * An hour of calls of a language model (Azure, 2023): a call takes 0.05 s, 0.2 ms for each token of context and 20 ms
     * for each token generated.
     */
    public static Trace languageModel() throws IOException {
        Trace.Builder trace = new Trace.Builder();
        for (double[] row : rows("azure_llm_conv_2023.csv.gz", "arrival_s,context_tokens,generated_tokens")) {
            double context = 0.0002 * row[1];
            trace.add(row[0], 0.05 + context + 0.02 * row[2]);
        }
        return trace.build();
    }

    /** An hour of bursts, a quarter of its requests, each of 1 s on average. */
    public static Trace bursts(RandomGenerator random) throws IOException {
        return counted("autothrottle_bursty.csv.gz", 0, 3_600, 0.25, 1, random);
    }

    /** Nine hours of a day of Twitter, 15 % of its requests, each of 4 s on average. */
    public static Trace twitter(RandomGenerator random) throws IOException {
        return counted("cilantro_twitter_24h.csv.gz", 43_200, 75_600, 0.15, 4, random);
    }

    /** Service times are log-normal with a coefficient of variation of 1, and at least 10 ms. */
    private static Trace counted(String file, int from, int to, double share, double mean, RandomGenerator random)
            throws IOException {
        Trace.Builder trace = new Trace.Builder();
        for (double[] row : rows(file, "second,requests")) {
            long second = (long) row[0];
            long requests = (long) row[1];
            if (second >= from && second < to) {
                double[] arrivals = random.doubles(requests)
                        .filter(chance -> chance < share)
                        .map(chance -> second - from + chance / share)
                        .toArray();
                Arrays.sort(arrivals);
                for (double arrival : arrivals) {
                    double law =
                            Math.exp(Math.log(mean) - Math.log(2) / 2 + Math.sqrt(Math.log(2)) * random.nextGaussian());
                    trace.add(arrival, Math.max(0.01, law));
                }
            }
        }
        return trace.build();
    }

    private static List<double[]> rows(String name, String header) throws IOException {
        Path file = FOLDER.resolve(name);
        if (!Files.exists(file)) {
            Assumptions.abort("skipped: a recorded load, for " + file + " is not there");
        }
        try (InputStream bytes = InputFiles.open(file)) {
            List<String> lines = new String(bytes.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(lines.get(0)).isEqualTo(header);
            return lines.stream()
                    .skip(1)
                    .map(line -> Stream.of(line.split(","))
                            .mapToDouble(Double::parseDouble)
                            .toArray())
                    .toList();
        }
    }
}
