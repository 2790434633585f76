package io.swell.cli.simulate.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.input.BadInput;
import io.swell.shared.text.Json;
import io.swell.simulator.Outcome;
import io.swell.simulator.TargetChange;
import io.swell.simulator.frontier.Frontier;
import io.swell.simulator.frontier.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Writes results as JSON: an array with one object for each, times in seconds, events as {@code [time, from, to]}. Each
 * object has the bound, if requested. With several set-points each has its {@code setPoint}, which is null for
 * defaults, and its standing in the frontier.
 */
public final class OutcomeJson {

    private final Report report;

    private OutcomeJson(Report report) {
        this.report = report;
    }

    /**
     * Writes them.
     *
     * @throws BadInput if the file cannot be written
     */
    public static void write(Path file, Report report) {
        try {
            Files.writeString(file, Json.MAPPER.writeValueAsString(new OutcomeJson(report).all()) + "\n");
        } catch (IOException e) {
            throw BadInput.of("--json", "must be a file that can be written", e);
        }
    }

    private ArrayNode all() {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Optional<Frontier> frontier = report.frontier();
        for (Outcome outcome : report.outcomes()) {
            ObjectNode json = json(outcome);
            frontier.ifPresent(swept -> put(json, OptionalDouble.empty(), swept.standing(outcome)));
            all.add(json);
        }
        frontier.ifPresent(swept -> swept.entries().stream()
                .filter(entry -> entry.point().setPoint().isPresent())
                .forEach(entry -> all.add(
                        put(json(entry.point().outcome()), entry.point().setPoint(), Optional.of(entry.standing())))));
        return all;
    }

    private static ObjectNode put(ObjectNode json, OptionalDouble setPoint, Optional<Standing> standing) {
        if (setPoint.isPresent()) {
            json.put("setPoint", setPoint.getAsDouble());
        } else {
            json.putNull("setPoint");
        }
        standing.ifPresent(value -> json.put("frontier", value.name().toLowerCase(Locale.ROOT)));
        return json;
    }

    private ObjectNode json(Outcome outcome) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("policy", outcome.policy())
                .put("requests", outcome.requests())
                .put("violationRate", outcome.violationRate())
                .put("timedOut", outcome.timedOut())
                .put("waitP50", nanos(outcome.waitP50()))
                .put("waitP99", nanos(outcome.waitP99()))
                .put("replicaSeconds", nanos(outcome.replicaSeconds()))
                .put("scaleEvents", outcome.scaleEvents())
                .put("starts", outcome.starts())
                .put("reversals", outcome.reversals())
                .put("peakReplicas", outcome.peakReplicas());
        ArrayNode events = json.putArray("events");
        for (TargetChange event : outcome.events()) {
            events.addArray().add(nanos(event.at())).add(event.from()).add(event.to());
        }
        report.bound()
                .ifPresent(bound -> json.put("lowerBound", nanos(bound.replicaSeconds()))
                        .put("lowerBoundWithoutWaiting", nanos(bound.withoutWaiting())));
        return json;
    }

    /** Rounds to nanoseconds, to hide rounding errors. */
    private static double nanos(double seconds) {
        return Math.rint(seconds * 1e9) / 1e9;
    }
}
