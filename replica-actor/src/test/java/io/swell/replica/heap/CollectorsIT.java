package io.swell.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The estimates in JVMs with each collector: a model of 20 % of the heap, a cache that brings it to 60 %, and then a leak. */
class CollectorsIT {

    @ParameterizedTest
    @CsvSource({"128, Serial, -", "128, G1, -", "256, Z, -", "128, Parallel, +", "512, Serial, -", "512, G1, -"})
    void measuresAModelToleratesACacheAndFindsALeak(int mib, String collector, String ignoresRequests) {
        try (ForkedJvm jvm = ForkedJvm.of(Program.class)
                .jvmFlags(
                        "-XX:-UseSerialGC",
                        "-XX:+Use" + collector + "GC",
                        "-Xms" + mib + "m",
                        "-Xmx" + mib + "m",
                        "-XX:" + ignoresRequests + "DisableExplicitGC")
                .start(collector)) {
            assertThat(percent(jvm, "model")).isBetween(17, 25);
            assertThat(percent(jvm, "leak"))
                    .as("what was live when a leak was first reported")
                    .isBetween(65, 92);
        }
    }

    private static int percent(ForkedJvm jvm, String what) {
        return Integer.parseInt(jvm.awaitLine(what + "=", Duration.ofMinutes(2)).substring(what.length() + 1));
    }

    /** Each call of {@link #leaks} stands for a second. */
    static final class Program {

        private static final long MAX = Runtime.getRuntime().maxMemory();
        private static final HeapGauge GAUGE = HeapGauge.ofThisJvm().orElseThrow();
        private static final HeapBook BOOK = new HeapBook(MAX, GAUGE.collect().bytes());

        /** In parts of a thousandth of the heap. */
        private static final List<byte[][]> KEPT = new ArrayList<>();

        private Program() {}

        public static void main(String[] arguments) {
            DeploymentId model = new DeploymentId("model");
            HeapGauge.Allocations allocations = new HeapGauge.Allocations();
            allocations.sinceLastReading();
            keep(200);
            BOOK.starting(Map.of(model, 0L), allocations.sinceLastReading());
            BOOK.measured(GAUGE.collect());
            System.out.println(
                    "model=" + Math.round(100 * BOOK.report(any -> 1, false, "").bytesOf(model) / MAX));
            keep(400);
            for (int second = 0; second < 100 && !leaks(); second++) {
                for (int i = 0; i < 20; i++) {
                    KEPT.set(200 + (20 * second + i) % 400, part());
                }
            }
            while (!leaks()) {
                keep(3);
            }
            System.out.println("leak=" + KEPT.size() / 10);
        }

        private static boolean leaks() {
            for (int garbage = 0; garbage < 50; garbage++) {
                KEPT.set(0, part());
            }
            GAUGE.news().ifPresent(BOOK::observe);
            if (BOOK.isCollectionDue(GAUGE.canCollectCompletely())) {
                BOOK.measured(GAUGE.collect());
            }
            return !BOOK.report(any -> 1, false, "").leak().isEmpty();
        }

        private static void keep(int parts) {
            Stream.generate(Program::part).limit(parts).forEach(KEPT::add);
        }

        private static byte[][] part() {
            return new byte[(int) (MAX / 1_000 / 2_048)][2_032];
        }
    }
}
