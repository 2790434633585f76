package io.swell.controller.autoscaling.panic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.controller.decision.PeerVectors;
import java.util.Iterator;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares decisions with those of Knative. The vectors also hold spare capacity for bursts, which is not compared, as
 * Swell has no proxy.
 */
class PanicVectorsTest {

    private static final long SECOND = 1_000_000;

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"decider", "decider_oracle"})
    void decidesLikeKnative(String kind) {
        assertThat(PeerVectors.each("kpa", kind, PanicVectorsTest::decide)).isPositive();
    }

    private static Optional<String> decide(JsonNode vector) {
        if (vector.get("initial_ready").isNull()) {
            return Optional.of("starts without a number of ready replicas, for which Swell decides nothing");
        }
        if (!vector.has("expect_initial") && !vector.findValuesAsText("valid").contains("true")) {
            return Optional.of("has no data in any step, so that the decider is never called");
        }
        if (!vector.findValues("update_config").isEmpty()) {
            return Optional.of("changes its settings, for which Swell creates a new decider");
        }
        JsonNode config = vector.get("config");
        PanicDecider decider = new PanicDecider(
                settings(config), 0, vector.get("initial_ready").asInt());
        if (vector.has("expect_initial")) {
            assertThat(decider.isPanicking())
                    .isEqualTo(vector.at("/expect_initial/in_panic").asBoolean());
            assertThat(decider.highest())
                    .isEqualTo(vector.at("/expect_initial/max_panic_pods").asInt());
        }
        for (JsonNode step : vector.get("steps")) {
            if (step.at("/expect/valid").asBoolean()) {
                step(decider, step, config.get("reachable").asBoolean(), vector);
            }
        }
        return Optional.empty();
    }

    private static void step(PanicDecider decider, JsonNode step, boolean reachable, JsonNode vector) {
        long now = micros(step.get("t_ms"));
        assertThat(decider.decide(
                        now,
                        step.get("ready").asInt(),
                        step.get("stable").asDouble(),
                        step.get("panic").asDouble(),
                        reachable))
                .as("%s of %s", step, vector.get("id"))
                .isEqualTo(step.at("/expect/desired").asInt());
        if (step.has("expect_panic_since_ms")) {
            checkPanic(decider, step.get("expect_panic_since_ms"), step);
        }
        if (step.has("expect_max_panic_pods")) {
            assertThat(decider.highest())
                    .as("%s of %s", step, vector.get("id"))
                    .isEqualTo(step.get("expect_max_panic_pods").asInt());
        }
    }

    private static void checkPanic(PanicDecider decider, JsonNode since, JsonNode step) {
        assertThat(decider.isPanicking()).as("%s", step).isEqualTo(!since.isNull());
        if (!since.isNull()) {
            assertThat(decider.panickedMicros()).as("%s", step).isEqualTo(micros(since));
        }
    }

    @Test
    void decidesLikeKnativeFromRecordedLoad() {
        assertThat(PeerVectors.each("kpa", "pipeline", vector -> {
                    JsonNode config = vector.get("config");
                    if (config.get("aggregation").asText().startsWith("weighted")) {
                        return Optional.of("needs weighted windows, which Swell does not have");
                    }
                    BucketWindow stable = new BucketWindow(seconds(config, "stable_window_s"), SECOND);
                    BucketWindow panic = new BucketWindow(seconds(config, "panic_window_s"), SECOND);
                    int ready = vector.get("initial_ready").asInt();
                    PanicDecider decider = new PanicDecider(settings(config), 0, ready);
                    Iterator<JsonNode> expected = vector.get("expect").iterator();
                    for (JsonNode event : vector.get("events")) {
                        long now = micros(event.get("t_ms"));
                        switch (event.get("op").asText()) {
                            case "record" -> {
                                stable.record(now, event.get("value").asDouble());
                                panic.record(now, event.get("value").asDouble());
                            }
                            case "ready" -> ready = event.get("value").asInt();
                            default -> tick(decider, ready, now, stable, panic, expected.next());
                        }
                    }
                    return Optional.empty();
                }))
                .isPositive();
    }

    private static void tick(
            PanicDecider decider, int ready, long now, BucketWindow stable, BucketWindow panic, JsonNode expected) {
        assertThat(!stable.isEmpty(now))
                .as("%s", expected)
                .isEqualTo(expected.get("valid").asBoolean());
        if (!expected.get("valid").asBoolean()) {
            return;
        }
        double stableLoad = stable.mean(now);
        double panicLoad = panic.mean(now);
        assertThat(stableLoad).isCloseTo(expected.get("stable").asDouble(), within(1e-6));
        assertThat(panicLoad).isCloseTo(expected.get("panic").asDouble(), within(1e-6));
        assertThat(decider.decide(now, ready, stableLoad, panicLoad, true))
                .as("%s", expected)
                .isEqualTo(expected.get("desired").asInt());
        checkPanic(decider, expected.get("panic_since_ms"), expected);
    }

    @Test
    void averagesWindowsLikeKnative() {
        assertThat(PeerVectors.each("kpa", "window", vector -> {
                    if (vector.get("impl").asText().equals("weighted")
                            || vector.findValuesAsText("op").contains("resize")) {
                        return Optional.of("needs a weighted or resized window, which Swell does not have");
                    }
                    BucketWindow window =
                            new BucketWindow(seconds(vector, "window_s"), seconds(vector, "granularity_s"));
                    for (JsonNode op : vector.get("ops")) {
                        check(window, op, vector);
                    }
                    return Optional.empty();
                }))
                .isPositive();
    }

    private static void check(BucketWindow window, JsonNode op, JsonNode vector) {
        long now = micros(op.path(op.has("now_ms") ? "now_ms" : "t_ms"));
        String what = op + " of " + vector.get("id");
        JsonNode expected = op.path("expect");
        switch (op.get("op").asText()) {
            case "record" -> window.record(now, op.get("value").asDouble());
            case "buckets", "sum" -> {} // parts of the mean
            case "empty" -> assertThat(window.isEmpty(now)).as(what).isEqualTo(expected.asBoolean());
            default ->
                assertThat(window.mean(now))
                        .as(what)
                        .isCloseTo(
                                expected.asDouble(),
                                within(Math.pow(10, -op.path("round_digits").asInt(6))));
        }
    }

    @Test
    void findsTheMaximumWithinTheScaleDownDelayLikeKnative() {
        assertThat(PeerVectors.each("kpa", "delay_max_by_time", vector -> {
                    long slot = seconds(vector, "granularity_s");
                    SlidingMaximum maximum =
                            new SlidingMaximum((int) ((seconds(vector, "window_s") + slot - 1) / slot));
                    int last = -1;
                    int index = 0;
                    for (JsonNode record : vector.get("records")) {
                        last = maximum.record(
                                micros(record.get("t_ms")) / slot,
                                record.get("value").asInt());
                        if (vector.has("expect_current")) {
                            assertThat(last)
                                    .as("record %s of %s", index, vector.get("id"))
                                    .isEqualTo(vector.get("expect_current")
                                            .get(index)
                                            .asInt());
                        }
                        index++;
                    }
                    assertThat(last).isEqualTo(vector.path("expect_last").asInt(last));
                    return Optional.empty();
                }))
                .isPositive();
    }

    @Test
    void findsTheMaximumOfAWindowOfSlotsLikeKnative() {
        assertThat(PeerVectors.each("kpa", "delay_max_by_slot", vector -> {
                    SlidingMaximum maximum =
                            new SlidingMaximum(vector.get("slots").asInt());
                    for (int i = 0; i < vector.get("index").size(); i++) {
                        assertThat(maximum.record(
                                        vector.get("index").get(i).asLong(),
                                        vector.get("value").get(i).asInt()))
                                .as("record %s of %s", i, vector.get("id"))
                                .isEqualTo(vector.get("expect_current").get(i).asInt());
                    }
                    return Optional.empty();
                }))
                .isPositive();
    }

    private static PanicSettings settings(JsonNode config) {
        return new PanicSettings(
                config.get("target").asDouble(),
                config.get("panic_threshold").asDouble(),
                config.get("max_scale_up_rate").asDouble(),
                config.get("max_scale_down_rate").asDouble(),
                seconds(config, "stable_window_s"),
                seconds(config, "scale_down_delay_s"),
                config.get("activation_scale").asInt());
    }

    private static long seconds(JsonNode node, String key) {
        return Math.round(node.get(key).asDouble() * SECOND);
    }

    private static long micros(JsonNode millis) {
        return millis.asLong() * 1_000;
    }
}
