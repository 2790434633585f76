package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.status.DecisionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of docs/scaling/autoscaling.md show what each policy decides. */
class DocumentedTimelineTest {

    private static final Path PAGE = Path.of("..", "docs", "scaling", "autoscaling.md");

    @Test
    void ongoingRequestsDecidesAtEachLine() throws IOException {
        DecisionDryRun dryRun = dryRun(Declared.deployment().bounds(0, 50).delayToZero(60), "ongoing-requests");
        for (String row : rows("ongoing-requests", 7)) {
            Decision answer = decide(dryRun, second(row), load(row));
            double desired = Math.round(answer.desired() * 100) / 100.0;
            assertThat("| %d | %s | %s | %d | %s |"
                            .formatted(second(row), load(row), desired, answer.target(), DecisionText.of(answer)))
                    .isEqualTo(row);
        }
    }

    /** Between the lines of a table, the policies decide every second. */
    @ParameterizedTest
    @CsvSource({"panic-window, 4", "target-tracking, 5", "adaptive, 4"})
    void policiesWithAMemoryDecideEverySecond(String policy, int least) throws IOException {
        DecisionDryRun dryRun = dryRun(Declared.deployment().bounds(1, 50).slo(0.5, 0.01), policy);
        int next = 0;
        String load = "0";
        for (String row : rows(policy, least)) {
            for (; next < second(row); next++) {
                decide(dryRun, next, load);
            }
            load = load(row);
            Decision answer = decide(dryRun, next++, load);
            assertThat("| %d | %s | %d |%s |"
                            .formatted(
                                    second(row),
                                    load,
                                    answer.target(),
                                    followed(DecisionText.of(answer)).replaceFirst("; a replica .*", "; …")))
                    .isEqualTo(row);
        }
    }

    private static DecisionDryRun dryRun(Declared declared, String policy) {
        return new DecisionDryRun(
                Timeline.ID, declared.policy(policy).config(), Declared.SLOTS, AutoscalingPolicy.named(policy));
    }

    /** Lines of the table below the heading of a policy. */
    private static List<String> rows(String policy, int least) throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.matches("#+ `" + policy + "`"))
                .skip(1)
                .takeWhile(line -> !line.matches("##+ .*"))
                .filter(line -> line.matches("\\| \\d+ \\| \\d.*"))
                .toList();
        assertThat(rows).hasSizeGreaterThanOrEqualTo(least);
        return rows;
    }

    private static int second(String row) {
        return Integer.parseInt(row.split("\\|", -1)[1].strip());
    }

    private static String load(String row) {
        return row.split("\\|", -1)[2].strip();
    }

    /** The policy's own part of the reason, after a space; empty if there is none. */
    private static String followed(String reason) {
        if (reason.contains("; sum: ")) {
            return reason.substring(reason.indexOf(':') + 1);
        }
        int begin = reason.indexOf(" (");
        return begin < 0 ? "" : " " + reason.substring(begin + 2, reason.length() - 1);
    }

    private static Decision decide(DecisionDryRun dryRun, int second, String load) {
        return dryRun.decide(new DecisionDryRun.Step(
                second,
                OptionalDouble.empty(),
                OptionalDouble.of(Double.parseDouble(load)),
                0,
                OptionalInt.empty(),
                OptionalInt.empty()));
    }
}
