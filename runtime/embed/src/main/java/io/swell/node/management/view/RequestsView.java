package io.swell.node.management.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swell.shared.load.WaitHistogram;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.NotableRequests.Count;
import io.swell.shared.protocol.NotableRequests.Notable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The slowest and the failed requests of a deployment in the last five minutes, and the waits of all requests in the
 * last hour.
 *
 * @param slowest answered requests, slowest first
 * @param failed failed requests, latest first
 * @param missing nodes that did not answer
 * @param waits oldest first; steps without requests are left out
 * @param counts retries, hedges, refusals and outliers of the last five minutes by reason, most frequent first
 */
public record RequestsView(
        String deployment,
        List<Request> slowest,
        List<Request> failed,
        List<String> missing,
        List<Waits> waits,
        List<Count> counts) {

    private static final int MOST = 20;

    /**
     * One request, as its caller saw it.
     *
     * @param id the one that the caller set, or else a random one
     * @param at when the caller was answered, as ISO-8601 in UTC
     * @param tookSeconds from the call to the answer
     * @param waitedSeconds part of that time spent waiting for a replica
     * @param caller address of the caller's node
     * @param method of a service; absent for a handler
     * @param traceId absent without tracing
     * @param kind of failure, such as {@code TIMEOUT}; absent for answered requests
     * @param error why it failed, in a sentence
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Request(
            String id,
            String at,
            double tookSeconds,
            double waitedSeconds,
            String caller,
            @Nullable String method,
            @Nullable String traceId,
            @Nullable String kind,
            @Nullable String error) {

        private static Request of(String caller, Notable request) {
            return new Request(
                    request.requestId(),
                    Instant.ofEpochMilli(request.at()).toString(),
                    request.tookMicros() / 1e6,
                    request.waitedMicros() / 1e6,
                    caller,
                    orNull(request.method()),
                    orNull(request.traceId()),
                    orNull(request.failure()),
                    orNull(request.error()));
        }

        private static @Nullable String orNull(String text) {
            return text.isEmpty() ? null : text;
        }
    }

    /**
     * How long requests waited for a replica, or until their callers gave up. Requests that were refused at once do not count.
     *
     * @param at start of the step in which they ended, as ISO-8601 in UTC
     * @param seconds length of the step
     * @param p50Seconds 0 for less than a millisecond, as in the next one
     */
    public record Waits(String at, int seconds, long requests, double p50Seconds, double p99Seconds) {}

    /**
     * Joins the answers of all nodes.
     *
     * @param answers by address of the node; empty for nodes that did not answer
     */
    public static RequestsView of(String deployment, Map<String, Optional<NotableRequests>> answers) {
        List<Request> slowest = new ArrayList<>();
        List<Request> failed = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        answers.forEach((node, answer) -> answer.ifPresentOrElse(
                requests -> {
                    requests.slowest().forEach(request -> slowest.add(Request.of(node, request)));
                    requests.failed().forEach(request -> failed.add(Request.of(node, request)));
                },
                () -> missing.add(node)));
        return new RequestsView(
                deployment,
                first(slowest, Comparator.comparingDouble(Request::tookSeconds)),
                first(failed, Comparator.comparing(Request::at)),
                missing,
                merged(answers.values().stream()
                        .flatMap(Optional::stream)
                        .flatMap(requests -> requests.waits().stream())
                        .toList()),
                counts(answers.values()));
    }

    private static List<Count> counts(Collection<Optional<NotableRequests>> answers) {
        Map<String, Count> sums = new TreeMap<>();
        answers.stream()
                .flatMap(Optional::stream)
                .flatMap(requests -> requests.counts().stream())
                .forEach(count -> sums.merge(
                        count.kind() + " " + count.reason(),
                        count,
                        (one, other) -> new Count(one.kind(), one.reason(), one.count() + other.count())));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(Count::count).reversed())
                .toList();
    }

    /**
     * Nodes may have steps of different lengths for the same time; a shorter one is added to the longer one that
     * contains it.
     */
    private static List<Waits> merged(List<NotableRequests.Waits> steps) {
        record Merged(int stepMillis, WaitHistogram waits) {}
        NavigableMap<Long, Merged> merged = new TreeMap<>();
        for (NotableRequests.Waits step : steps.stream()
                .sorted(Comparator.comparingInt(NotableRequests.Waits::stepMillis)
                        .reversed())
                .toList()) {
            Map.@Nullable Entry<Long, Merged> before = merged.floorEntry(step.startMillis());
            boolean isPart = before != null
                    && step.startMillis() < before.getKey() + before.getValue().stepMillis();
            Merged into = isPart ? before.getValue() : new Merged(step.stepMillis(), new WaitHistogram());
            into.waits().add(step.counts());
            if (!isPart) {
                merged.put(step.startMillis(), into);
            }
        }
        return merged.entrySet().stream()
                .map(step -> {
                    WaitHistogram waits = step.getValue().waits();
                    return new Waits(
                            Instant.ofEpochMilli(step.getKey()).toString(),
                            step.getValue().stepMillis() / 1_000,
                            waits.requests(),
                            rounded(waits.quantile(0.5)),
                            rounded(waits.quantile(0.99)));
                })
                .toList();
    }

    private static double rounded(double seconds) {
        return Math.round(seconds * 1e4) / 1e4;
    }

    private static List<Request> first(List<Request> requests, Comparator<Request> order) {
        return requests.stream().sorted(order.reversed()).limit(MOST).toList();
    }
}
