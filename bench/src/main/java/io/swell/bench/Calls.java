package io.swell.bench;

import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Measures the CPU time of a call within a JVM and to another one, beside the ask of an actor and of a sharded entity,
 * which answer with as little work. With {@code --beside}, another version's calls are measured too, in JVMs of their
 * own.
 *
 * <p>All alternate, in an order that is reversed in every other round, so that a drift of the machine's speed cancels
 * out. CPU time that the nodes use without calls is subtracted.
 */
final class Calls implements Bench {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final double MOST_TIMES_ASK = 3;
    private static final double MOST_TIMES_ASK_ALONE = 2.5;
    private static final double MOST_TIMES_HANDLE = 1.2;
    private static final double MOST_TIMES_OTHER_VERSION = 1.1;

    /** Calls of one kind, measured in each round. */
    private record Kind(
            String title, CallNodes nodes, String name, String to, int inFlight, Samples micros, Samples perSecond) {

        Kind(String title, CallNodes nodes, String name, String to, int inFlight) {
            this(title, nodes, name, to, inFlight, new Samples(), new Samples());
        }

        void measure() {
            CallNodes.Cost cost = cost(STEP);
            micros.add(cost.microsPerCall());
            perSecond.add(cost.callsPerSecond());
        }

        CallNodes.Cost cost(Duration length) {
            return nodes.cost(name, to, inFlight, length);
        }
    }

    /**
     * Calls of all kinds to the same node, with as many in flight.
     *
     * @param otherVersion its calls of a handle and of a service, or none
     */
    private record Group(Kind swell, Kind service, Kind behavior, Kind ask, Kind entity, List<Kind> otherVersion) {

        /** Those that are compared follow each other. */
        List<Kind> kinds() {
            return otherVersion.isEmpty()
                    ? List.of(swell, service, behavior, ask, entity)
                    : List.of(otherVersion.get(0), swell, service, otherVersion.get(1), behavior, ask, entity);
        }
    }

    @Override
    public String question() {
        return "what does a call cost? CPU time within a JVM and between two, beside an actor's ask";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try (CallNodes nodes = CallNodes.ofThisVersion();
                @Nullable
                        CallNodes others =
                                call.file("--beside").map(CallNodes::of).orElse(null)) {
            List<Group> groups = new ArrayList<>();
            for (String to : List.of("caller", "peer")) {
                for (int inFlight : List.of(64, 1)) {
                    groups.add(new Group(
                            new Kind("call", nodes, "swell", to, inFlight),
                            new Kind("call of a service", nodes, "service", to, inFlight),
                            new Kind("call of a behavior", nodes, "behavior", to, inFlight),
                            new Kind("ask of an actor", nodes, "ask", to, inFlight),
                            new Kind("ask of a sharded entity", nodes, "entity", to, inFlight),
                            others == null
                                    ? List.of()
                                    : List.of(
                                            new Kind("call of the other version", others, "swell", to, inFlight),
                                            new Kind(
                                                    "call of the other version's service",
                                                    others,
                                                    "service",
                                                    to,
                                                    inFlight))));
                }
            }
            measure(groups, call.quick());
            return report(groups);
        }
    }

    private static void measure(List<Group> groups, boolean quick) {
        List<Kind> kinds = new ArrayList<>(
                groups.stream().flatMap(group -> group.kinds().stream()).toList());
        kinds.forEach(kind -> Rig.await(kind.name() + " of the " + kind.to() + " to be answered", () -> kind.nodes()
                .isReady(kind.name(), kind.to())));
        // Until the JVMs have compiled what both kinds run, with one call in flight and with many.
        kinds.stream()
                .filter(kind -> kind.inFlight() > 1)
                .forEach(kind -> kind.cost(Duration.ofSeconds(quick ? 3 : 10)));
        kinds.stream().map(Kind::nodes).distinct().forEach(nodes -> nodes.measureIdle(Duration.ofSeconds(5)));
        for (int round = 0; round < (quick ? 6 : 24); round++) {
            kinds.forEach(Kind::measure);
            Collections.reverse(kinds);
        }
    }

    private static BenchReport report(List<Group> groups) {
        BenchReport report = new BenchReport("calls");
        TextTable table = new TextTable("", "to", ">in flight", ">CPU µs", ">calls/s", ">times an ask");
        for (Group group : groups) {
            boolean isLocal = group.swell().to().equals("caller");
            String where = (isLocal ? "within a JVM, " : "between JVMs, ")
                    + group.swell().inFlight() + " in flight";
            for (Kind kind : group.kinds()) {
                Samples timesAsk = kind.micros().dividedBy(group.ask().micros());
                table.row(
                        kind.title(),
                        isLocal ? "same JVM" : "other JVM",
                        kind.inFlight(),
                        kind.micros().text("%.1f"),
                        String.format(Locale.ROOT, "%,.0f", kind.perSecond().median()),
                        timesAsk.text("%.1f"));
                Map<String, Object> figures = report.variant(kind.title() + " " + where);
                figures.put("cpuMicros", kind.micros().median());
                figures.put("callsPerSecond", kind.perSecond().median());
                figures.put("timesAsk", timesAsk.median());
            }
            report.must(Must.atMost(
                    "call of a service " + where,
                    "times a handle's",
                    MOST_TIMES_HANDLE,
                    group.service().micros().dividedBy(group.swell().micros()).median()));
            if (isLocal) {
                report.must(Must.atMost(
                        "call " + where,
                        "times an ask",
                        group.swell().inFlight() == 1 ? MOST_TIMES_ASK_ALONE : MOST_TIMES_ASK,
                        group.swell().micros().dividedBy(group.ask().micros()).median()));
            }
            for (Kind other : group.otherVersion()) {
                Kind own = other.name().equals("service") ? group.service() : group.swell();
                report.must(Must.atMost(
                        own.title() + " " + where,
                        "times the other version",
                        MOST_TIMES_OTHER_VERSION,
                        own.micros().dividedBy(other.micros()).median()));
            }
        }
        return report.table(table);
    }
}
