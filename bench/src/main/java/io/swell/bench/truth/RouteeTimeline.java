package io.swell.bench.truth;

import static io.swell.bench.truth.RouteeLoad.LEAD_SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A deployment's status at the end of each second of a {@link RouteeLoad}, until its last call has ended. */
record RouteeTimeline(List<JsonNode> statuses) {

    int replicaSeconds() {
        return statuses.stream()
                .skip(LEAD_SECONDS)
                .limit(RouteeLoad.JUDGED_SECONDS)
                .mapToInt(RouteeTimeline::replicas)
                .sum();
    }

    /** Sentences that differ only in their figures count once. The controller's log has no other advice than the status. */
    List<RouteeRow.Advice> advice() {
        Map<String, RouteeRow.Advice> latest = new LinkedHashMap<>();
        for (JsonNode status : statuses) {
            advice(status)
                    .forEach(sentence -> latest.put(
                            sentence.replaceAll("(?<!= )\\b[\\d.,]+", "") + slots(status),
                            new RouteeRow.Advice(sentence, slots(status))));
        }
        return List.copyOf(latest.values());
    }

    /** Second 0 is that of the step. */
    List<String> lines() {
        return IntStream.range(0, statuses.size()).mapToObj(this::line).toList();
    }

    List<String> excerpt() {
        return IntStream.of(0, 3, 10, 25, RouteeLoad.JUDGED_SECONDS)
                .mapToObj(second -> line(LEAD_SECONDS + second - 1))
                .toList();
    }

    private String line(int index) {
        JsonNode status = statuses.get(index);
        String sentences = Stream.concat(
                        Stream.of("/reason", "/detail", "/performance/diagnosis", "/performance/sizing/reason")
                                .map(field -> status.at(field).asText()),
                        advice(status))
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" | "));
        return String.format(
                Locale.ROOT,
                "%3d s: %2d replicas (%d warming), %3d slots, %3d ongoing, %3d queued, %s | %s",
                index + 1 - LEAD_SECONDS,
                replicas(status),
                status.at("/observed/warming").asInt(),
                slots(status),
                status.path("ongoing").asInt(),
                status.path("queued").asInt(),
                status.path("health").asText(),
                sentences);
    }

    private static Stream<String> advice(JsonNode status) {
        List<String> sentences = new ArrayList<>(status.at("/remedies/cures").findValuesAsText("sentence"));
        sentences.add(status.at("/performance/sizing/advice").asText());
        sentences.add(status.at("/performance/cpuAdvice").asText());
        return sentences.stream().filter(sentence -> !sentence.isEmpty());
    }

    private static int replicas(JsonNode status) {
        return Stream.of("running", "starting", "draining")
                .mapToInt(state -> status.path("observed").path(state).asInt())
                .sum();
    }

    private static int slots(JsonNode status) {
        return status.at("/performance/sizing/slots").asInt();
    }
}
