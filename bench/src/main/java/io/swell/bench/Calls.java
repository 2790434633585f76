package io.swell.bench;

import io.swell.bench.jvm.OtherVersion;
import io.swell.cli.text.TextTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a call within a JVM and to another one, beside the ask of an actor and of a sharded entity,
 * which answer with as little work. With {@code --beside}, it compares the calls of two versions instead. Both versions then run
 * the same kinds of calls, since the JIT compiler may make slower code in a JVM that runs more kinds.
 *
 * <p>All alternate, in an order that is reversed in every other round, so that a drift of the machine's speed cancels
 * out. CPU time that the nodes use without calls is subtracted.
 */
final class Calls implements Bench {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final List<String> RECEIVERS = List.of("caller", "peer");
    private static final List<Integer> IN_FLIGHT = List.of(64, 1);
    private static final double MOST_TIMES_ASK = 3;
    private static final double MOST_TIMES_ASK_ALONE = 2.5;
    private static final double MOST_TIMES_HANDLE = 1.2;

    /** Calls of one kind, measured in each round. */
    private record Kind(
            String title, CallNodes nodes, String name, String to, int inFlight, Samples micros, Samples perSecond) {

        Kind(String title, CallNodes nodes, String name, String to, int inFlight) {
            this(title, nodes, name, to, inFlight, new Samples(), new Samples());
        }

        boolean isLocal() {
            return to.equals("caller");
        }

        String where() {
            return (isLocal() ? "within a JVM, " : "between JVMs, ") + inFlight + " in flight";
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

    /** Calls of all kinds to the same node, with as many in flight. */
    private record Group(Kind swell, Kind service, Kind behavior, Kind ask, Kind entity) {

        /** Those that are compared follow each other. */
        List<Kind> kinds() {
            return List.of(swell, service, behavior, ask, entity);
        }
    }

    /** The same calls in this version and in another one. */
    private record Pair(Kind own, Kind other) {}

    @Override
    public String question() {
        return "what does a call cost? CPU time within a JVM and between two, beside an actor's ask";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        return call.file("--beside")
                .map(checkout -> besideVersion(checkout, call.quick()))
                .orElseGet(() -> besideAsks(call.quick()));
    }

    private static BenchReport besideAsks(boolean quick) {
        try (CallNodes nodes = CallNodes.withEntities()) {
            List<Group> groups = new ArrayList<>();
            for (String to : RECEIVERS) {
                for (int inFlight : IN_FLIGHT) {
                    groups.add(new Group(
                            new Kind("call", nodes, "swell", to, inFlight),
                            new Kind("call of a service", nodes, "service", to, inFlight),
                            new Kind("call of a behavior", nodes, "behavior", to, inFlight),
                            new Kind("ask of an actor", nodes, "ask", to, inFlight),
                            new Kind("ask of a sharded entity", nodes, "entity", to, inFlight)));
                }
            }
            measure(groups.stream().flatMap(group -> group.kinds().stream()), quick);
            return report(groups);
        }
    }

    private static BenchReport besideVersion(Path checkout, boolean quick) {
        try (CallNodes others = CallNodes.withOptions(OtherVersion.options(checkout));
                CallNodes own = CallNodes.withOptions(List.of())) {
            List<Pair> pairs = new ArrayList<>();
            for (String to : RECEIVERS) {
                for (int inFlight : IN_FLIGHT) {
                    for (String name : List.of("swell", "service")) {
                        String title = name.equals("swell") ? "call" : "call of a service";
                        pairs.add(new Pair(
                                new Kind(title, own, name, to, inFlight), new Kind(title, others, name, to, inFlight)));
                    }
                }
            }
            measure(pairs.stream().flatMap(pair -> Stream.of(pair.own(), pair.other())), quick);
            return reportPairs(pairs);
        }
    }

    private static void measure(Stream<Kind> inOrder, boolean quick) {
        List<Kind> kinds = new ArrayList<>(inOrder.toList());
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
            boolean isLocal = group.swell().isLocal();
            String where = group.swell().where();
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
        }
        return report.table(table);
    }

    private static BenchReport reportPairs(List<Pair> pairs) {
        BenchReport report = new BenchReport("calls");
        TextTable table = new TextTable("", ">CPU µs", ">in the other version", ">times the other");
        for (Pair pair : pairs) {
            String what = pair.own().title() + " " + pair.own().where();
            Samples times = pair.own().micros().dividedBy(pair.other().micros());
            table.row(
                    what,
                    pair.own().micros().text("%.1f"),
                    pair.other().micros().text("%.1f"),
                    times.text("%.2f"));
            report.variant(what).put("timesOtherVersion", times.median());
            report.must(Must.atMost(what, "times the other version", OtherVersion.TOLERANCE, times.median()));
        }
        return report.table(table);
    }
}
