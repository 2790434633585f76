package io.swell.controller.saved;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus.Trial;
import io.swell.shared.protocol.Term;
import io.swell.shared.text.Json;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration last applied to one deployment, as controllers save it: a line of JSON such as
 * {@code {"term":3,"holder":-17,"version":4,"at":1900000000000,"configuration":{…},"before":{…}}}.
 *
 * @param term of the controller that took it
 * @param version grows by one with every change
 * @param atMillis when, in milliseconds since 1970
 * @param configuration as {@link io.swell.shared.config.DeploymentText} has it; empty if the deployment was removed
 * @param before the configuration it replaced, which the answer to an outdated change compares; empty if the deployment was added
 *     or removed
 * @param canary the configuration that is tried; empty for none
 * @param trial state of the latest trial
 * @param why the trial has this state, in a sentence; empty for none
 */
public record AppliedDeployment(
        Term term,
        long version,
        long atMillis,
        Optional<String> configuration,
        Optional<String> before,
        Optional<Canary> canary,
        Trial trial,
        String why) {

    /**
     * A configuration that is tried.
     *
     * @param share of the calls that its replicas get
     * @param untilMillis when the trial ends, in milliseconds since 1970
     */
    public record Canary(String configuration, double share, long untilMillis) {}

    private static final String CONFIGURATION = "configuration";
    private static final String BEFORE = "before";
    private static final String CANARY = "canary";
    private static final String SHARE = "share";
    private static final String UNTIL = "until";
    private static final String TRIAL = "trial";
    private static final String WHY = "why";

    /**
     * The inverse of {@link #text()}.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    public static AppliedDeployment parse(String text) {
        try {
            JsonNode entry = Json.MAPPER.readTree(text);
            return new AppliedDeployment(
                    new Term(number(entry, "term"), number(entry, "holder")),
                    number(entry, "version"),
                    number(entry, "at"),
                    section(entry, CONFIGURATION),
                    section(entry, BEFORE),
                    canary(entry.path(CANARY)),
                    trial(entry.path(TRIAL).asText()),
                    entry.path(WHY).asText());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("what was applied must be JSON, was: " + text, e);
        }
    }

    /** The same for operators. */
    public AppliedStatus status() {
        return new AppliedStatus(version, atMillis, trial, why);
    }

    public String text() {
        ObjectNode entry = Json.MAPPER
                .createObjectNode()
                .put("term", term.number())
                .put("holder", term.holder())
                .put("version", version)
                .put("at", atMillis);
        try {
            if (configuration.isPresent()) {
                entry.set(CONFIGURATION, Json.MAPPER.readTree(configuration.get()));
            }
            if (before.isPresent()) {
                entry.set(BEFORE, Json.MAPPER.readTree(before.get()));
            }
            if (canary.isPresent()) {
                ObjectNode plan = entry.putObject(CANARY);
                plan.set(CONFIGURATION, Json.MAPPER.readTree(canary.get().configuration()));
                plan.put(SHARE, canary.get().share()).put(UNTIL, canary.get().untilMillis());
            }
            if (trial != Trial.NONE) {
                entry.put(TRIAL, trial.name()).put(WHY, why);
            }
            return Json.MAPPER.writeValueAsString(entry);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a configuration is always JSON", e);
        }
    }

    private static long number(JsonNode entry, String key) {
        JsonNode value = entry.path(key);
        if (!value.canConvertToLong()) {
            throw new IllegalArgumentException(key + " must be a number, was: " + value);
        }
        return value.longValue();
    }

    /** A later version may know other states. */
    private static Trial trial(String name) {
        return Stream.of(Trial.values())
                .filter(trial -> trial.name().equals(name))
                .findFirst()
                .orElse(Trial.NONE);
    }

    private static Optional<Canary> canary(JsonNode plan) {
        return section(plan, CONFIGURATION)
                .map(text -> new Canary(text, plan.path(SHARE).asDouble(), number(plan, UNTIL)));
    }

    private static Optional<String> section(JsonNode entry, String key) {
        return Optional.ofNullable(entry.get(key)).map(JsonNode::toString);
    }
}
