package io.swell.simulator.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A calm day lets {@code adaptive} shrink its reserve. Then the load changes its character, and the reserve must come back and stay. */
class ChangingLoadTest {

    private static final int SEEDS = Integer.getInteger("seeds", 1);
    private static final int HOUR = 3_600;
    private static final int CALM_HOURS = 24;
    private static final int CHANGED_HOURS = 8;
    private static final double CALM_RATE = 10;
    private static final double CALM_SERVICE_SECONDS = 4;
    private static final Conditions CONDITIONS =
            new Conditions(5, Duration.ofSeconds(60), Duration.ofSeconds(1), 1, 200, 12);

    /** Both factors are functions of the seconds since the change. */
    record Change(String name, DoubleUnaryOperator rateFactor, DoubleUnaryOperator serviceFactor) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Change> changes() {
        return Stream.of(
                new Change("short bursts begin", t -> t % 600 < 60 ? 1.5 : 1, t -> 1),
                new Change("high bursts begin", t -> t % 1_200 < 120 ? 2.5 : 1, t -> 1),
                new Change("all requests get heavier", t -> 1, t -> 2.5),
                new Change("requests get heavier in waves", t -> 1, t -> t % 900 < 180 ? 2 : 1));
    }

    /** Three hours are judged together: single hours are above 1 % on the calm day too, and while a cheaper candidate is tried. */
    @ParameterizedTest
    @MethodSource("changes")
    void keepsThePromiseAgainAfterAnHour(Change change) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            double[] late = latePercentByHour(trace(change, new SplittableRandom(seed)));
            double[] changed = Arrays.copyOfRange(late, CALM_HOURS, late.length);
            String hours = "%s, seed %d, %% late by hour: %s".formatted(change, seed, Arrays.toString(changed));
            System.out.println(hours);

            assertThat(changed[0])
                    .as("the change surprises the policy; %s", hours)
                    .isGreaterThan(1);
            for (int from = 1; from + 3 <= CHANGED_HOURS; from++) {
                assertThat(Arrays.stream(changed, from, from + 3).sum() / 3)
                        .as(hours)
                        .isLessThanOrEqualTo(1);
            }
        }
    }

    private static Trace trace(Change change, SplittableRandom random) {
        Trace.Builder trace = new Trace.Builder();
        for (double at = 0; at < (CALM_HOURS + CHANGED_HOURS) * HOUR; ) {
            double since = at - CALM_HOURS * HOUR;
            double service = since < 0 ? 1 : change.serviceFactor().applyAsDouble(since);
            double rate = since < 0 ? 1 : change.rateFactor().applyAsDouble(since);
            trace.add(at, CALM_SERVICE_SECONDS * service * random.nextExponential());
            at += random.nextExponential() / (CALM_RATE * rate);
        }
        return trace.build();
    }

    private static double[] latePercentByHour(Trace trace) {
        double[] requests = new double[CALM_HOURS + CHANGED_HOURS];
        double[] late = new double[requests.length];
        adaptive().play(trace, CONDITIONS, new Witness() {
            @Override
            public void ended(double now, double[] waits) {
                for (int i = 0; i < trace.size(); i++) {
                    int hour = (int) (trace.arrival(i) / HOUR);
                    requests[hour]++;
                    late[hour] += waits[i] > CONDITIONS.sloSeconds() ? 1 : 0;
                }
            }
        });
        return IntStream.range(0, late.length)
                .mapToDouble(hour -> Math.round(10_000 * late[hour] / requests[hour]) / 100.0)
                .toArray();
    }

    private static SwellPolicy adaptive() {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell.deployments.it.autoscaling { max-replicas = 200, slo.wait = 1s }")
                        .withFallback(ConfigFactory.defaultReference()));
        return new SwellPolicy("it", settings.deployments().get(0), settings.controller(), settings.metricsPusher(), 0);
    }
}
