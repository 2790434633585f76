package io.swell.replica.serving;

import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.CheckedValue;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.runs.MessageRun;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.text.Failures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects messages, arguments and results that work within one JVM but could not be sent to another node. A router's messages are judged
 * by their classes alone: their sender does not wait, and may share their parts with other threads. A few calls of each method are
 * {@linkplain io.swell.shared.codec.Inspection inspected}, and so are a few elements of its streams. Guarded by its {@link ServedCalls}.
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
    private final BiConsumer<String, String> found;
    private final Map<String, Schedule> byMethod = new HashMap<>();
    private final Map<String, Schedule> elementsByMethod = new HashMap<>();
    private final Set<Class<?>> judged = new HashSet<>();
    private final IdentityHashMap<Execute, Check> running = new IdentityHashMap<>();

    /** Reports a method with its finding at most once for its calls and once for its elements, on any thread. */
    LocalChecks(PayloadFormat format, BiConsumer<String, String> found) {
        this.format = format;
        this.found = found;
    }

    /** Before the handler gets the request. Returns whether it is checked. */
    boolean begins(Execute execute, long nowNanos) {
        Object request = execute.request().local();
        if (request == null || byMethod.size() > MOST_METHODS) {
            return false;
        }
        Schedule schedule = byMethod.computeIfAbsent(execute.method(), Schedule::new);
        if (!schedule.begins(nowNanos)) {
            return false;
        }
        if (request instanceof MessageRun run) {
            judgeAll(run, schedule);
        } else if (execute.routed().isPresent()) {
            judge(request.getClass(), schedule);
        } else {
            running.put(execute, new Check(schedule, inspect(request, "the request", schedule)));
        }
        schedule.spent(nowNanos);
        return true;
    }

    private void judgeAll(MessageRun run, Schedule schedule) {
        try {
            for (int i = 0; i < run.size(); i++) {
                judge(run.message(i).getClass(), schedule);
            }
        } catch (UnreadableRequest failsAnyway) {
            // Its delivery reports that.
        }
    }

    private void judge(Class<?> message, Schedule schedule) {
        try {
            if (judged.add(message)) {
                format.problemOfMessages(message, message.getSimpleName()).ifPresent(why -> report(schedule, why));
            }
        } catch (RuntimeException | LinkageError e) {
            report(schedule, Failures.message(e));
        }
    }

    /** Before the caller gets the response, which is null if the call has failed. */
    void ends(Execute execute, @Nullable Object response) {
        Check check = running.isEmpty() ? null : running.remove(execute);
        if (check == null) {
            return;
        }
        long sinceNanos = System.nanoTime();
        for (CheckedValue argument : check.arguments) {
            if (argument.hasChanged()) {
                reportChange(argument, execute, response, check.schedule);
            }
        }
        if (response != null) {
            inspect(response, "the response", check.schedule);
        }
        check.schedule.spent(sinceNanos);
    }

    /** A method's answer takes its changes back, if they can be sent. The start of a stream does not, nor does a handler's response. */
    private void reportChange(CheckedValue argument, Execute execute, @Nullable Object response, Schedule schedule) {
        if (execute.request().local() instanceof ServiceCall && !(response instanceof StreamCall.Opened)) {
            argument.again().problem().ifPresent(why -> report(schedule, "the changed " + why));
        } else {
            report(
                    schedule,
                    argument.name() + " changes during the call, which a caller on another node would not see;"
                            + " return the changed value");
        }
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
                inspect(new StreamCall.Part(List.of(element), false), "an element", schedule);
                schedule.spent(nowNanos);
            }
        };
    }

    private List<CheckedValue> inspect(Object message, String name, Schedule schedule) {
        try {
            List<CheckedValue> values = CheckedValue.allIn(message, name, format);
            values.forEach(value -> value.problem().ifPresent(why -> report(schedule, why)));
            return values;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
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
