package io.swell.replica.running;

import akka.Done;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.CheckedValue;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.text.Failures;
import io.swell.shared.transport.PayloadChannel;
import java.io.NotSerializableException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects arguments and results that work within one JVM but could not be sent to another node. A few calls of each method are copied
 * as for another process; the method and its caller still get the objects themselves. So are a few elements of its streams. Used by
 * the replica's thread.
 */
final class LocalChecks {

    /** So many calls of a method are checked in a row, unless that takes longer than {@link #FIRST_NANOS}. */
    private static final int FIRST_CALLS = 32;

    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LEAST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Later checks take at most 1 % of the time. */
    private static final int PAUSE_PER_CHECK = 100;

    /** Callers choose the names. */
    private static final int MOST_METHODS = 1_000;

    /** Thread-safe, since the senders of several streams share one. */
    private static final class Schedule {
        private final String method;
        private int checked;
        private long spentNanos;
        private long nextNanos;
        private boolean hasFinding;

        Schedule(String method) {
            this.method = method;
        }

        /** Whether to check now; if so, {@link #spent} must follow. */
        synchronized boolean begins(long nowNanos) {
            boolean isDue =
                    !hasFinding && ((checked < FIRST_CALLS && spentNanos < FIRST_NANOS) || nowNanos - nextNanos >= 0);
            if (isDue) {
                checked++;
                nextNanos = nowNanos + LEAST_PAUSE_NANOS;
            }
            return isDue;
        }

        /** Whether this is its first finding. */
        synchronized boolean finds() {
            boolean isFirst = !hasFinding;
            hasFinding = true;
            return isFirst;
        }

        synchronized void spent(long sinceNanos) {
            long nowNanos = System.nanoTime();
            spentNanos += nowNanos - sinceNanos;
            nextNanos = nowNanos + Math.max(LEAST_PAUSE_NANOS, PAUSE_PER_CHECK * (nowNanos - sinceNanos));
        }
    }

    private record Check(Schedule schedule, List<CheckedValue> arguments) {}

    private final PayloadFormat format;
    private final PayloadChannel channel;
    private final BiConsumer<String, String> found;
    private final Map<String, Schedule> byMethod = new HashMap<>();
    private final Map<String, Schedule> elementsByMethod = new HashMap<>();
    private final IdentityHashMap<Execute, Check> running = new IdentityHashMap<>();

    /** Reports a method with its finding at most once for its calls and once for its elements, on any thread. */
    LocalChecks(PayloadFormat format, PayloadChannel channel, BiConsumer<String, String> found) {
        this.format = format;
        this.channel = channel;
        this.found = found;
    }

    /** Before the handler gets the request. Returns whether it is checked. */
    boolean begins(Execute execute, long nowNanos) {
        Object request = execute.request().local();
        if (request == null || byMethod.size() > MOST_METHODS) {
            return false;
        }
        Schedule schedule = byMethod.computeIfAbsent(execute.method(), Schedule::new);
        if (schedule.begins(nowNanos)) {
            running.put(execute, new Check(schedule, copy(oneOf(request), "the request", schedule)));
            schedule.spent(nowNanos);
            return true;
        }
        return false;
    }

    /** Of a run, any message stands for all. */
    private static Object oneOf(Object request) {
        try {
            return request instanceof MessageRun run
                    ? run.message(ThreadLocalRandom.current().nextInt(run.size()))
                    : request;
        } catch (UnreadableRequest failsAnyway) {
            return Done.done();
        }
    }

    /** Before the caller gets the response, which is null if the call has failed. */
    void ends(Execute execute, @Nullable Object response) {
        Check check = running.isEmpty() ? null : running.remove(execute);
        if (check == null) {
            return;
        }
        long sinceNanos = System.nanoTime();
        check.arguments.stream()
                .filter(CheckedValue::hasChanged)
                .findFirst()
                .ifPresent(argument -> report(
                        check.schedule,
                        argument.name() + " changes during the call, which a caller on another node would not see;"
                                + " return the changed value"));
        if (response != null) {
            copy(response, "the response", check.schedule);
        }
        check.schedule.spent(sinceNanos);
    }

    /** Checks the elements of this call's stream, on any thread, before its reader gets them. */
    Consumer<TypedValue> ofElements(Execute execute) {
        if (execute.request().local() == null || elementsByMethod.size() > MOST_METHODS) {
            return element -> {};
        }
        Schedule schedule = elementsByMethod.computeIfAbsent(execute.method(), Schedule::new);
        return element -> {
            long nowNanos = System.nanoTime();
            if (schedule.begins(nowNanos)) {
                copy(new StreamCall.Part(List.of(element), false), "an element", schedule);
                schedule.spent(nowNanos);
            }
        };
    }

    private List<CheckedValue> copy(Object message, String name, Schedule schedule) {
        try {
            List<CheckedValue> values = CheckedValue.allIn(message, name, format);
            if (!values.isEmpty()) {
                channel.whyTooLarge(
                                "message with " + values.get(0).name(),
                                values.stream().mapToInt(CheckedValue::bytes).sum())
                        .ifPresent(why -> report(schedule, why));
            }
            return values;
        } catch (NotSerializableException | RuntimeException | LinkageError e) {
            report(schedule, Failures.message(e));
            return List.of();
        }
    }

    private void report(Schedule schedule, String finding) {
        if (schedule.finds()) {
            found.accept(schedule.method, finding);
        }
    }
}
