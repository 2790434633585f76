package io.swell.shared.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;

/**
 * A window of time that opens at the times of a cron expression in a time zone, and stays open for a duration. Windows
 * that overlap are one. When clocks are changed:
 *
 * <pre>
 * begins in the hour that is skipped     it begins at the moment the clocks are set, once
 * begins in the hour that comes twice    it begins the first time, and not again
 * is open meanwhile                      it lasts as long as ever: its duration is elapsed time
 * </pre>
 */
public final class RecurringWindow {

    public static final String CRON_RULE = CronTimes.RULE;

    /** Time of a window that never opens again. */
    public static final long NEVER = Long.MAX_VALUE;

    private final CronTimes starts;
    private final long durationMillis;
    private final ZoneId zone;

    /**
     * A window.
     *
     * @throws IllegalArgumentException if the cron expression is invalid, or has no times
     */
    public RecurringWindow(String cron, Duration duration, ZoneId zone) {
        this.starts = CronTimes.parse(cron);
        this.durationMillis = duration.toMillis();
        this.zone = zone;
    }

    /** Whether it is open, including its first instant and excluding its end. */
    public boolean isOpen(long epochMillis) {
        return latestEnd(epochMillis) > epochMillis;
    }

    /** When it may open or close next, or {@link #NEVER}. It may also stay open then. */
    public long nextEdge(long epochMillis) {
        long end = latestEnd(epochMillis);
        return end > epochMillis ? end : nextStart(epochMillis);
    }

    private long latestEnd(long epochMillis) {
        return starts.latestUntil(latestBegun(epochMillis))
                .map(local -> instantOf(local).toEpochMilli() + durationMillis)
                .orElse(Long.MIN_VALUE);
    }

    private long nextStart(long epochMillis) {
        Optional<LocalDateTime> next = starts.firstAfter(latestBegun(epochMillis));
        return next.map(local -> instantOf(local).toEpochMilli()).orElse(NEVER);
    }

    /**
     * The latest minute of the zone's calendar that has begun. When an hour is repeated, all its minutes have begun
     * before.
     */
    private LocalDateTime latestBegun(long epochMillis) {
        Instant instant = Instant.ofEpochMilli(epochMillis);
        LocalDateTime local = LocalDateTime.ofInstant(instant, zone);
        ZoneOffsetTransition doubled = zone.getRules().getTransition(local);
        if (doubled != null && doubled.isOverlap() && !instant.isBefore(doubled.getInstant())) {
            return doubled.getDateTimeBefore().minusMinutes(1);
        }
        return local.truncatedTo(ChronoUnit.MINUTES);
    }

    /** The first instant at which the zone's clocks have reached that time. */
    private Instant instantOf(LocalDateTime local) {
        ZoneOffsetTransition skipping = zone.getRules().getTransition(local);
        return skipping != null && skipping.isGap()
                ? skipping.getInstant()
                : local.atZone(zone).toInstant(); // the earlier of two
    }

    /**
     * The minutes of a cron expression with five fields, such as {@code 0 8 * * MON-FRI}, without a time zone. {@link
     * RecurringWindow} handles time zones; the cron library is used with UTC, where no hour is skipped or doubled.
     */
    private static final class CronTimes {

        static final String RULE =
                "must be a cron expression of five fields that names times to come, such as 0 8 * * MON-FRI";

        /** Start of the search that checks whether an expression has any times. */
        private static final LocalDateTime ANY = LocalDateTime.of(2000, 1, 1, 0, 0);

        private final ExecutionTime times;

        private CronTimes(ExecutionTime times) {
            this.times = times;
        }

        /**
         * Reads an expression.
         *
         * @throws IllegalArgumentException if it is invalid, or names only days that do not exist
         */
        static CronTimes parse(String cron) {
            CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
            CronTimes times = new CronTimes(ExecutionTime.forCron(parser.parse(CronRanges.writtenOut(cron))));
            if (times.firstAfter(ANY).isEmpty()) {
                throw new IllegalArgumentException("names no day of any calendar: " + cron);
            }
            return times;
        }

        /** The latest not after {@code minute}, a whole minute. */
        Optional<LocalDateTime> latestUntil(LocalDateTime minute) {
            return times.lastExecution(inUtc(minute.plusMinutes(1))).map(ZonedDateTime::toLocalDateTime);
        }

        /** The first after {@code minute}, a whole minute. */
        Optional<LocalDateTime> firstAfter(LocalDateTime minute) {
            return times.nextExecution(inUtc(minute)).map(ZonedDateTime::toLocalDateTime);
        }

        private static ZonedDateTime inUtc(LocalDateTime time) {
            return time.atZone(ZoneOffset.UTC);
        }
    }
}
