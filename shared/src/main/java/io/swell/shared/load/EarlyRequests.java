package io.swell.shared.load;

/** The requests that a server had before a controller got its first load report. They count for the verdict, but are no load any more. */
public record EarlyRequests(long arrived, long late) {

    public static final EarlyRequests NONE = new EarlyRequests(0, 0);

    public EarlyRequests plus(EarlyRequests other) {
        return new EarlyRequests(arrived + other.arrived, late + other.late);
    }
}
