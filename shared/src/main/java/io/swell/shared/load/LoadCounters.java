package io.swell.shared.load;

/**
 * The table of what handles count. Meters, sums, reports and the controller hold arrays with these indexes, which are
 * constants and no enum because every request and every reported entry uses them.
 *
 * <p>The first two are present values; the others are cumulative and never fall. Integrals are in request-microseconds: 3
 * requests waiting for 2 s are 6,000,000. A {@code long} holds 29 years of 10,000 ongoing requests.
 */
public final class LoadCounters {

    /** Requests waiting at the handle now. */
    public static final int QUEUED = 0;

    /** Requests assigned to a replica now. */
    public static final int RUNNING = 1;

    /** Integral of {@link #QUEUED} over the process's monotonic time. */
    public static final int QUEUED_MICROS = 2;

    /** The same for {@link #RUNNING}. */
    public static final int RUNNING_MICROS = 3;

    /** Requests that arrived, including refused ones. */
    public static final int ARRIVALS = 4;

    /** Requests answered by user code. */
    public static final int COMPLETIONS = 5;

    /** Accepted requests that failed, including expired ones. */
    public static final int FAILURES = 6;

    /** Requests refused because the queue was full or the deployment cannot run. */
    public static final int REJECTIONS = 7;

    /** Requests that waited longer than the deployment's {@code slo.wait} before they were assigned. */
    public static final int LATE_WAITS = 8;

    /** Those of {@link #FAILURES} that ended before a replica had them. */
    public static final int FAILURES_IN_QUEUE = 9;

    /** Load reports have the counters below this index. Their number and order are part of the format of reports. */
    public static final int REPORTED = 9;

    static final int ALL = 10;

    private LoadCounters() {}
}
