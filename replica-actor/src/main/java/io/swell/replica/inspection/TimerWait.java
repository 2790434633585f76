package io.swell.replica.inspection;

import akka.actor.ActorRef;
import io.swell.replica.inspection.RunningTimer.Identity;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which timers an actor must still have before it is stopped. Each fires at least once, since it may flush a buffer.
 *
 * <p>Once is enough for a {@link Routine} timer, which never ends. Any other that runs again may be a retry or a poll, so it is followed
 * until it ends, for up to {@link #LONGEST_REPEATS_NANOS}. A flush may pass rows to a child, so the timers below it count anew. Reads no clock.
 */
public final class TimerWait {

    /** A timer that still repeats after so long is taken for one that never ends. It counts from when each has fired once. */
    static final long LONGEST_REPEATS_NANOS = Duration.ofMinutes(10).toNanos();

    /** The actors and timers that an actor had before its first message, so that no message has caused them. */
    public record Routine(Set<ActorRef> actors, Set<Identity> timers) {

        public static Routine of(ActorTree tree) {
            return new Routine(
                    tree.actors(),
                    tree.timers().orElse(List.of()).stream()
                            .map(RunningTimer::id)
                            .collect(Collectors.toUnmodifiableSet()));
        }

        boolean has(RunningTimer timer) {
            return timer.repeats() ? actors.contains(timer.id().actor()) : timers.contains(timer.id());
        }
    }

    private final Routine routine;
    private final Map<Identity, RunningTimer> awaited = new LinkedHashMap<>();
    private final Set<Identity> done = new HashSet<>();

    /** The timers of the first look that have neither fired nor ended; null before that look. */
    private @Nullable Set<Identity> first;

    private long repeatsSinceNanos;

    public TimerWait(Routine routine) {
        this.routine = routine;
    }

    /** Takes the timers of an actor that is idle, and returns one that must still fire. */
    public Optional<Identity> look(List<RunningTimer> running, long nowNanos) {
        if (first == null) {
            first = running.stream().map(RunningTimer::id).collect(Collectors.toCollection(HashSet::new));
            repeatsSinceNanos = nowNanos;
        }
        repeatsSinceNanos = first.isEmpty() ? repeatsSinceNanos : nowNanos;

        Set<RunningTimer> present = new HashSet<>(running);
        List<RunningTimer> over =
                awaited.values().stream().filter(it -> !present.contains(it)).toList();
        for (RunningTimer timer : over) {
            awaited.remove(timer.id());
            first.remove(timer.id());
        }
        List<RunningTimer> fired =
                over.stream().filter(it -> !it.task().isCancelled()).toList();
        fired.stream().filter(routine::has).map(RunningTimer::id).forEach(done::add);
        fired.forEach(timer -> done.removeIf(id -> id.isBelow(timer.id())));

        if (nowNanos - repeatsSinceNanos < LONGEST_REPEATS_NANOS) {
            running.stream()
                    .filter(it -> !(done.contains(it.id()) && routine.has(it)))
                    .forEach(it -> awaited.putIfAbsent(it.id(), it));
        }
        return awaited.keySet().stream().findFirst();
    }
}
