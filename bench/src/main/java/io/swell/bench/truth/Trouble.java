package io.swell.bench.truth;

import java.util.List;

/** A load, and what it runs into. Each overload is a fifth beyond the limit. They run in this order, since the heap stays full. */
enum Trouble {
    /** Two pages differ a hundredfold, and their mix changes. */
    HEALTHY,
    POLLS,
    PARTNER,
    THREADS,
    /** The pool of a {@code WebClient}. */
    CLIENT_POOL,
    CONNECTIONS,
    CPU,
    LOCK,
    HEAP;

    /** A little more than the time that a status covers. */
    static final int SECONDS = 22;

    /** Requests to one page, at random times. {@code usualMillis} is what its callers expect. */
    record Requests(String page, int millis, int usualMillis, double perSecond, int fromSecond, int toSecond) {

        static Requests steady(String page, int millis, double perSecond) {
            return new Requests(page, millis, millis, perSecond, 0, SECONDS);
        }
    }

    /** From this, Swell learns what is usual. */
    static final List<Requests> ORDINARY = List.of(
            Requests.steady("quick", 10, 3),
            Requests.steady("export", 800, 2),
            Requests.steady("query", 200, 3),
            Requests.steady("compute", 25, 3),
            Requests.steady("render", 0, 3),
            Requests.steady("locked", 50, 3),
            Requests.steady("partner", 20, 3));

    List<Requests> load(WayIn way) {
        return switch (this) {
            case HEALTHY ->
                List.of(
                        new Requests("quick", 10, 10, 30, 0, SECONDS / 2),
                        Requests.steady("report", 1_000, 1),
                        new Requests("report", 1_000, 1_000, 4, SECONDS / 2, SECONDS));
            case POLLS -> List.of(new Requests("poll", 25_000, 25_000, 60, 0, 5));
            case PARTNER ->
                List.of(
                        new Requests("partner", 1_000, 20, way.hasJobs() ? 19 : 8, 0, SECONDS),
                        Requests.steady("quick", 10, 8));
            case THREADS, CLIENT_POOL -> List.of(Requests.steady("export", 800, 24));
            case CONNECTIONS -> List.of(Requests.steady("query", 200, 24));
            case CPU -> List.of(Requests.steady("compute", 25, 24));
            case LOCK -> List.of(Requests.steady("locked", 50, 24));
            case HEAP -> List.of(Requests.steady("render", 0, 20));
        };
    }

    boolean appliesTo(WayIn way) {
        return switch (this) {
            case POLLS -> way.isServer() && way != WayIn.MVC_H2C && way != WayIn.MVC_CLOSE;
            case THREADS -> way != WayIn.VIRTUAL && way != WayIn.WEBFLUX;
            case CLIENT_POOL -> way == WayIn.WEBFLUX;
            default -> true;
        };
    }

    /** What the status must name; empty if nothing is wrong. A job may take any time, so slow jobs only fill their slots. */
    String cause(WayIn way) {
        return switch (this) {
            case HEALTHY, POLLS -> "";
            case PARTNER -> way.hasJobs() ? "limit" : "unknown";
            // Behind a lock, an actor answers one request after the other, like one that stashes.
            case LOCK -> way == WayIn.ACTOR ? "actor" : PARTNER.cause(way);
            case THREADS -> way.isServer() ? "threads" : "limit";
            case CLIENT_POOL, CONNECTIONS -> "connections";
            case CPU -> "cpu";
            case HEAP -> "heap";
        };
    }
}
