package io.swell.cli.decide;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.controller.decision.DecisionDryRun.Step;
import io.swell.shared.input.InputLines;
import io.swell.shared.text.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes steps to a dry run, line by line, and writes its answers. Each answer is written before the next line is read,
 * so that it can be used interactively. Empty lines are ignored.
 */
public final class DecisionLines {

    private static final int LONGEST_LINE = 10_000;

    private final Function<Step, Answer> dryRun;
    private final PrintStream out;
    private double lastSeconds;

    /**
     * One line of output.
     *
     * @param desired replicas the policy wants, before factors, delay and bounds; the target if it was not asked
     * @param reason a sentence
     */
    public record Answer(double desired, int target, String reason) {}

    public DecisionLines(Function<Step, Answer> dryRun, PrintStream out) {
        this.dryRun = dryRun;
        this.out = out;
    }

    /**
     * Answers every line until the input ends.
     *
     * @throws io.swell.shared.input.BadInput at the first line that breaks a rule; those before it have been answered
     */
    public void answerAll(InputStream in) throws IOException {
        try (InputLines lines =
                new InputLines("stdin", new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()), LONGEST_LINE)) {
            for (@Nullable String line = lines.next(); line != null; line = lines.next()) {
                if (!line.isBlank()) {
                    answer(lines, StepJson.parse(lines, line));
                }
            }
        }
    }

    private void answer(InputLines lines, StepJson line) throws IOException {
        Step step = line.step();
        if (step.at() < lastSeconds) {
            throw lines.refuse("at", "must not go backwards (last: " + lastSeconds + ")", line.at());
        }
        lastSeconds = step.at();
        Answer answer = dryRun.apply(step);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("at", line.at());
        if (Double.isFinite(answer.desired())) {
            json.put("desired", answer.desired());
        } else {
            json.putNull("desired");
        }
        json.put("target", answer.target()).put("reason", answer.reason());
        out.println(Json.MAPPER.writeValueAsString(json));
        out.flush();
    }
}
