package io.swell.node.requests;

import io.swell.handle.RequestFailure;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.NotableRequests.Notable;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.text.ShortText;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Remembers requests of one deployment: for each of the last minutes the {@value #MOST_SLOW} slowest, for each kind of
 * failure the latest {@value #MOST_FAILED}, how long all requests waited, and how many were retried, hedged or refused.
 */
final class DeploymentRequests {

    static final int MINUTES = 5;
    static final int MOST_SLOW = 10;
    static final int MOST_FAILED = 5;

    private static final int LONGEST_ERROR = 300;
    private static final long MEMORY_MILLIS = MINUTES * 60_000L;
    private static final Comparator<Notable> BY_TIME_TAKEN = Comparator.comparingLong(Notable::tookMicros);

    /** Newest first; in each the least slow request comes first. */
    private final Deque<Queue<Notable>> minutes = new ArrayDeque<>();

    private final Map<RequestFailure.Kind, Deque<Notable>> failures = new EnumMap<>(RequestFailure.Kind.class);

    /**
     * Duration of the fastest remembered request of this minute, once there are {@value #MOST_SLOW}; slower ones are
     * remembered.
     */
    private volatile long slowNanos;

    private final DeploymentWaits waits;

    /** By minute, newest first. */
    private final Deque<Map<CallEvent, Long>> events = new ArrayDeque<>();

    DeploymentRequests(long nowMillis) {
        waits = new DeploymentWaits(nowMillis);
        events.addFirst(new EnumMap<>(CallEvent.class));
        minutes.addFirst(new PriorityQueue<>(BY_TIME_TAKEN));
    }

    void waited(long nanos, int requests) {
        waits.count(nanos, requests);
    }

    synchronized void happened(CallEvent event) {
        events.getFirst().merge(event, 1L, Long::sum);
    }

    boolean isSlow(long tookNanos) {
        return tookNanos > slowNanos;
    }

    synchronized void slow(AnsweredRequest request, long nowMillis) {
        Queue<Notable> minute = minutes.getFirst();
        minute.add(notable(request, nowMillis, "", ""));
        if (minute.size() > MOST_SLOW) {
            minute.remove();
        }
        if (minute.size() == MOST_SLOW) {
            slowNanos = minute.element().tookMicros() * 1_000;
        }
    }

    synchronized void failed(AnsweredRequest request, RequestOutcome.Failure failure, long nowMillis) {
        RequestFailure.Kind kind = RequestFailure.Kind.of(failure);
        Deque<Notable> latest = failures.computeIfAbsent(kind, first -> new ArrayDeque<>());
        if (latest.size() == MOST_FAILED) {
            latest.removeLast();
        }
        latest.addFirst(notable(request, nowMillis, kind.name(), ShortText.of(failure.message(), LONGEST_ERROR)));
    }

    /** Begins another minute. Returns whether nothing is left to remember. */
    synchronized boolean turnMinute(long nowMillis) {
        minutes.addFirst(new PriorityQueue<>(BY_TIME_TAKEN));
        events.addFirst(new EnumMap<>(CallEvent.class));
        if (minutes.size() > MINUTES) {
            events.removeLast();
            minutes.removeLast();
        }
        slowNanos = 0;
        failures.values().forEach(latest -> latest.removeIf(request -> nowMillis - request.at() > MEMORY_MILLIS));
        failures.values().removeIf(Collection::isEmpty);
        return failures.isEmpty()
                && counts().isEmpty()
                && minutes.stream().allMatch(Collection::isEmpty)
                && waits.all().isEmpty();
    }

    synchronized void turnStep(long nowMillis) {
        waits.turnStep(nowMillis);
    }

    synchronized NotableRequests all() {
        return new NotableRequests(
                minutes.stream()
                        .flatMap(Collection::stream)
                        .sorted(BY_TIME_TAKEN.reversed())
                        .limit(MOST_SLOW)
                        .toList(),
                failures.values().stream()
                        .flatMap(Collection::stream)
                        .sorted(Comparator.comparingLong(Notable::at).reversed())
                        .toList(),
                waits.all(),
                counts());
    }

    private List<NotableRequests.Count> counts() {
        Map<CallEvent, Long> sums = new EnumMap<>(CallEvent.class);
        events.forEach(minute -> minute.forEach((event, count) -> sums.merge(event, count, Long::sum)));
        return sums.entrySet().stream()
                .map(sum -> new NotableRequests.Count(
                        sum.getKey().kind(), sum.getKey().reason(), sum.getValue()))
                .toList();
    }

    private static Notable notable(AnsweredRequest request, long nowMillis, String failure, String error) {
        return new Notable(
                request.context().requestId(),
                request.context().traceId(),
                nowMillis,
                request.waitedNanos() / 1_000,
                request.tookNanos() / 1_000,
                failure,
                error,
                request.context().method());
    }
}
