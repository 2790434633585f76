package io.swell.cli.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the columns of a trace mean, by their names. Letter case, spaces and underscores do not matter, and a unit may follow
 * a name, as in {@code service_ms}, {@code Duration (s)} or {@code requests per minute}. A dashboard may add words such as
 * {@code avg} and {@code sum}.
 */
final class TraceColumns {

    /** What a column holds, and names it may have. If a table has several of them, the first counts. */
    enum Meaning {
        START("arrival arrivaltime start starttime started startedat timestamp ts datetime time date"
                + " createdat offset t timegenerated timebucket"),
        END("end endtime endtimestamp finish finished finishedat completed completedat"),
        /** When a server wrote its log, as nginx does after the response. */
        LOGGED("msec timelocal timeiso8601"),
        SERVICE("service servicetime duration elapsed requesttime timetaken responsetime processingtime took latency"),

        /** The mean service time of a row's requests. The names are what remains without the words of a dashboard. */
        MEAN("time rt response resptime requestduration requestlatency durationtime"),
        /** Counts only with a unit of time, since monitoring has percentages under these names. */
        CPU("cpu cputime"),

        REQUESTS(
                "requests requestcount numrequests count requestscount reqcount calls hits invocations queries reqs req"),
        RATE("rate requestrate rps qps reqps throughput"),
        VALUE("value valuea"),
        /** A running total of requests. */
        TOTAL("requeststotal httprequeststotal nginxhttprequeststotal cumulativerequests"),
        CONTEXT("contexttokens inputtokens prompttokens requesttokens inputlength"),
        GENERATED("generatedtokens outputtokens completiontokens responsetokens outputlength");

        @SuppressWarnings("ImmutableEnumChecker") // the map is unmodifiable
        private final Map<String, Integer> ranks;

        Meaning(String names) {
            List<String> all = List.of(names.split(" "));
            this.ranks = all.stream().collect(Collectors.toUnmodifiableMap(name -> name, all::indexOf));
        }

        /** Place of a name among the meaning's, from 0, or -1. */
        private int rank(String name) {
            return ranks.getOrDefault(name, -1);
        }
    }

    /**
     * A column.
     *
     * @param index from 0
     * @param name as it is written
     * @param unit as the name says it, or empty
     * @param rank of its name among those of the same meaning
     */
    record Column(int index, String name, Meaning meaning, String unit, int rank) {

        /** With another meaning, for which other names are preferred. */
        private Column as(Meaning other) {
            return new Column(index, name, other, unit, LOGGED_RANK + rank);
        }

        /** For a column whose cells say that they are rates. */
        Column asRate() {
            return new Column(index, name, Meaning.RATE, unit, rank);
        }

        private boolean countsRequests() {
            return meaning == Meaning.REQUESTS || meaning == Meaning.RATE;
        }

        /** Unit in seconds, or 0 where the name does not say it. */
        double seconds() {
            return secondsOf(unit);
        }
    }

    /** Rank of a column whose name is only a unit, such as "second" or "minute": any other name is preferred. */
    private static final int PERIOD = 100;

    private static final int LOGGED_RANK = 50;

    /** Rank of a name that is known only without the words of a dashboard. */
    private static final int DASHBOARD_RANK = 200;

    private static final Set<String> MEAN_WORDS = Set.of("avg", "average", "mean");
    private static final Set<String> SUM_WORDS = Set.of("sum", "total", "number", "records");
    private static final Set<String> FILLERS =
            Set.of("of", "in", "http", "web", "server", "target", "backend", "upstream");

    private final List<Column> columns;

    /** Whether there is no other column, known or not. */
    private final boolean isAlone;

    private TraceColumns(List<Column> columns, boolean isAlone) {
        this.columns = columns;
        this.isAlone = isAlone;
    }

    /** The columns whose names are known. */
    static TraceColumns of(List<String> header) {
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            column(i, header.get(i)).ifPresent(columns::add);
        }
        boolean hasTime = columns.stream()
                .map(Column::meaning)
                .anyMatch(EnumSet.of(Meaning.START, Meaning.END, Meaning.LOGGED)::contains);
        if (!hasTime
                && header.getFirst()
                        .equals("Label")) { // CloudWatch names the row of labels, not the column of times below it
            columns.add(new Column(0, "Label", Meaning.START, "", DASHBOARD_RANK));
        }
        Meaning logged = isListOfDurations(columns) ? Meaning.END : Meaning.START;
        columns.replaceAll(column -> column.meaning == Meaning.LOGGED ? column.as(logged) : column);
        return new TraceColumns(columns, header.size() == 1);
    }

    /** Whether a request's arrival follows from its end. Where it does not, the end must do. */
    private static boolean isListOfDurations(List<Column> columns) {
        Set<Meaning> meanings = columns.stream().map(Column::meaning).collect(Collectors.toSet());
        return meanings.contains(Meaning.SERVICE)
                && !meanings.contains(Meaning.REQUESTS)
                && !meanings.contains(Meaning.RATE);
    }

    private static Optional<Column> column(int index, String name) {
        List<String> words = Arrays.stream(name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ")
                        .toLowerCase(Locale.ROOT)
                        .split("[^\\p{L}\\p{N}]+"))
                .filter(word -> !word.isEmpty() && !word.equals("utc"))
                .toList();
        if (words.size() > 2 && words.get(1).equals("per") && words.getFirst().equals("timestamp")) {
            return Optional.of(
                    new Column(index, name, Meaning.START, "", DASHBOARD_RANK)); // "@timestamp per 30 seconds"
        }
        Optional<Column> exact = column(index, name, words);
        return exact.isPresent() ? exact : ofDashboard(index, name, words);
    }

    /** Reads names such as {@code avg(duration_ms)} and {@code Requests (Sum)}. A sum of durations or a percentile stays unknown. */
    private static Optional<Column> ofDashboard(int index, String name, List<String> all) {
        List<String> words = new ArrayList<>(all);
        words.removeAll(FILLERS);
        boolean isMean = words.removeAll(MEAN_WORDS);
        boolean isSum = words.removeAll(SUM_WORDS);
        String last = words.isEmpty() ? "" : words.getLast();
        if ((last.equals("rpm") || last.equals("rps"))
                && (words.size() == 1
                        || column(index, name, words.subList(0, words.size() - 1))
                                .filter(Column::countsRequests)
                                .isPresent())) {
            return Optional.of(new Column(index, name, Meaning.RATE, last.substring(2), DASHBOARD_RANK));
        }
        Optional<Column> rest = column(index, name, words);
        String unit = secondsOf(last) > 0 ? last : "";
        String stem = String.join("", words.subList(0, words.size() - (unit.isEmpty() ? 0 : 1)));
        boolean isDuration = Meaning.SERVICE.rank(stem) >= 0
                || (isMean && (Meaning.MEAN.rank(stem) >= 0 || (stem.isEmpty() && !unit.isEmpty())));
        if (isDuration && !isSum) {
            return Optional.of(new Column(index, name, Meaning.MEAN, unit, isMean ? 0 : DASHBOARD_RANK));
        }
        return rest.filter(known -> known.countsRequests() || (known.meaning == Meaning.CPU && !isSum))
                .map(known -> new Column(index, name, known.meaning, known.unit, DASHBOARD_RANK + known.rank));
    }

    private static Optional<Column> column(int index, String name, List<String> all) {
        List<String> words = new ArrayList<>(all);
        String last = words.isEmpty() ? "" : words.getLast();
        if (words.size() == 1 && secondsOf(last) > 0) {
            return Optional.of(new Column(index, name, Meaning.START, last, PERIOD)); // "second", "minute"
        }
        String unit = secondsOf(last) > 0 || DateStyle.isOrder(last) ? words.remove(words.size() - 1) : "";
        String joined = String.join("", words);
        boolean isRate = !unit.isEmpty() && Meaning.REQUESTS.rank(joined.replaceAll("per$", "")) >= 0;
        if (isRate) {
            return Optional.of(new Column(index, name, Meaning.RATE, unit, 0));
        }
        return Arrays.stream(Meaning.values())
                .filter(meaning -> meaning != Meaning.MEAN && meaning.rank(joined) >= 0)
                .findFirst()
                .map(meaning -> new Column(index, name, meaning, unit, meaning.rank(joined)));
    }

    /** A unit of time in seconds; 0 if it is none. */
    static double secondsOf(String unit) {
        return switch (unit) {
            case "ns", "nanos", "nanoseconds" -> 1e-9;
            case "us", "µs", "μs", "micros", "microseconds" -> 1e-6;
            case "ms", "millis", "milliseconds" -> 1e-3;
            case "s", "sec", "secs", "second", "seconds" -> 1;
            case "m", "min", "mins", "minute", "minutes" -> 60;
            case "h", "hr", "hour", "hours" -> 3_600;
            case "day", "days" -> 86_400;
            default -> 0;
        };
    }

    List<Column> all() {
        return columns;
    }

    /** The column of this meaning whose name is preferred. */
    Optional<Column> find(Meaning meaning) {
        return columns.stream().filter(each -> each.meaning == meaning).min(Comparator.comparingInt(Column::rank));
    }

    private boolean has(Meaning meaning) {
        return find(meaning).isPresent();
    }

    /** The column of times; of their ends where there are no others. */
    Column time() {
        return find(Meaning.START).or(() -> find(Meaning.END)).orElseThrow();
    }

    /** The column with the number of requests, or their rate. */
    Optional<Column> counts() {
        return Stream.of(Meaning.RATE, Meaning.REQUESTS, Meaning.VALUE, Meaning.TOTAL)
                .flatMap(meaning -> find(meaning).stream())
                .min(Comparator.comparing(column -> column.rank >= DASHBOARD_RANK));
    }

    /** The columns that may have the mean service time of a row's requests, the likeliest first. "Service" may also have names. */
    List<Column> means() {
        return columns.stream()
                .filter(each -> each.meaning == Meaning.SERVICE || each.meaning == Meaning.MEAN)
                .sorted(Comparator.comparingInt(Column::rank).thenComparing(Column::meaning))
                .toList();
    }

    /** Whether a row has a number of requests, and not a single one. */
    boolean areCounts() {
        return has(Meaning.START)
                && (has(Meaning.REQUESTS)
                        || has(Meaning.RATE)
                        || has(Meaning.TOTAL)
                        || (has(Meaning.VALUE) && !hasService()));
    }

    /** Whether service times are given, or follow from other columns. */
    boolean hasService() {
        return has(Meaning.SERVICE)
                || (has(Meaning.START) && has(Meaning.END))
                || (has(Meaning.CONTEXT) && has(Meaning.GENERATED));
    }

    /** Whether the columns suffice for a trace. A column of times alone does if its name means arrivals. */
    boolean isTrace() {
        boolean hasTime = has(Meaning.START) || (has(Meaning.END) && has(Meaning.SERVICE));
        boolean isArrival = find(Meaning.START)
                .filter(start -> start.rank == 0 || (isAlone && start.rank < PERIOD))
                .isPresent();
        return hasTime && (areCounts() || hasService() || isArrival);
    }
}
