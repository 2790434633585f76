package io.swell.spring.listeners;

import java.util.Locale;
import java.util.Map;

/** What happens to a listener with 1 to 20 replicas, each with one slot. Unless it has a rate, 100 jobs of 1 s arrive together. */
enum Incident {
    /** One message fails for 2 s, well before the jobs. */
    OUTAGE,
    /** All jobs fail for their first 4 s. */
    OUTAGE_WITH_BACKLOG,
    POISON,
    TTL,
    MAX_LENGTH,
    /** The limit is below the burst, which only the plain listener's prefetch saves. */
    SHORT_QUEUE,
    OWN_PREFETCH,
    /** Every tenth job has the lower priority. */
    PRIORITY,
    /** The timestamps are a day old. */
    REPLAY,
    /** The application does not know the limits of this and the next two. */
    OUTSIDE_LENGTH,
    OUTSIDE_TTL,
    /** The jobs update one of two rows in PostgreSQL. */
    FULL_DATABASE;

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean hasOutsideLimit() {
        return compareTo(OUTSIDE_LENGTH) >= 0;
    }

    /** Whether Swell can know of each job in time, and 20 replicas can get them. */
    boolean mustMeetGoal() {
        return !hasOutsideLimit() && this != SHORT_QUEUE && this != OWN_PREFETCH;
    }

    /** Whether the plain listener runs beside it, to compare the lost jobs. Other rows must lose none. */
    boolean hasControl() {
        return this == SHORT_QUEUE || this == OUTSIDE_LENGTH || this == OUTSIDE_TTL;
    }

    /** 0 for a burst. */
    int perSecond() {
        return hasOutsideLimit() ? 40 : this == PRIORITY || this == REPLAY ? 6 : 0;
    }

    int jobs() {
        return perSecond() == 0 ? 100 : 75 * perSecond();
    }

    int jobMillis() {
        return hasOutsideLimit() ? 100 : 1_000;
    }

    int goalSeconds() {
        return hasOutsideLimit() ? 40 : 30;
    }

    Map<String, Object> queueArguments() {
        return switch (this) {
            case TTL -> Map.of("x-message-ttl", 1_800_000);
            case MAX_LENGTH -> Map.of("x-max-length", 10_000);
            case SHORT_QUEUE -> Map.of("x-max-length", 50);
            case PRIORITY -> Map.of("x-max-priority", 5);
            case OUTSIDE_LENGTH, FULL_DATABASE -> Map.of("x-max-length", 150);
            case OUTSIDE_TTL -> Map.of("x-message-ttl", 10_000);
            default -> Map.of();
        };
    }
}
