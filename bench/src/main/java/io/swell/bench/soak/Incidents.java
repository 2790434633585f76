package io.swell.bench.soak;

import io.swell.bench.soak.SoakLoad.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The disturbances that may make a call fail, and when they happened. A pause, a roll or a missing controller may not. */
final class Incidents {

    /** Callers notice a dead node by probes of one second, and the next probe may begin a second after its death. */
    private static final Duration UNTIL_NOTICED = Duration.ofSeconds(2);

    /** HikariCP's, for a connection. A call's own timeout is longer. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(30);

    private record Delay(Instant from, Instant until, Predicate<String> affectsKind) {}

    private final Map<Long, Instant> kills = new HashMap<>();
    private final List<Delay> delays = new ArrayList<>();

    void killed(long pid, Instant at) {
        kills.put(pid, at);
    }

    /** Notes a stall, a spike or a leak of connections. */
    void delayed(Instant from, Instant until, Predicate<String> affectsKind) {
        delays.add(new Delay(from, until, affectsKind));
    }

    /** The ids of the killed processes. */
    Set<Long> killed() {
        return kills.keySet();
    }

    /** Whether the call may have been sent to this process before its caller could know that it was killed. */
    boolean wasOnItsWayTo(long pid, Failure failure) {
        Instant at = kills.get(pid);
        return at != null && failure.began().isBefore(at.plus(UNTIL_NOTICED));
    }

    /** Whether a message was sent before its router could know that this process was killed, and was given up after the kill. */
    boolean wasOpenAtKillOf(long pid, Instant sent, Instant givenUp) {
        Instant at = kills.get(pid);
        return at != null && sent.isBefore(at.plus(UNTIL_NOTICED)) && givenUp.isAfter(at);
    }

    /** Whether the call was ongoing during such a delay, and failed only when it had used up a timeout. */
    boolean outlasted(Failure failure) {
        return !failure.ended().isBefore(failure.began().plus(SHORTEST_TIMEOUT))
                && delays.stream()
                        .anyMatch(delay -> delay.affectsKind().test(failure.kind())
                                && failure.began().isBefore(delay.until())
                                && failure.ended().isAfter(delay.from()));
    }
}
