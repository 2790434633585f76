package io.swell.bench;

import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a call within a JVM and to another one, beside a group router, and the asks of an actor and a sharded entity,
 * which answer with as little work.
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
    private static final double MOST_TIMES_GROUP_ROUTER = 1.3;
    private static final double MOST_TIMES_GROUP_ROUTER_WITH_SLOTS = 1.1;

    /** Those that are compared follow each other. */
    private enum Way {
        SERVICE("call of a service"),
        SWELL("call"),
        BEHAVIOR("call of a behavior"),
        ASK("ask of an actor"),
        ENTITY("ask of a sharded entity"),
        SPAWNED("call of a spawned handle"),
        GROUP("message of a group router"),
        ROUTER("message of Swell's router"),
        LIMITED("message of Swell's router with written slots");

        final String title;

        Way(String title) {
            this.title = title;
        }
    }

    private static final List<Way> OF_ACTORS = List.of(Way.SPAWNED, Way.GROUP, Way.ROUTER, Way.LIMITED);

    /** Calls of one kind, measured in each round. */
    private record Kind(
            String title, CallNodes nodes, String name, String to, int inFlight, Samples micros, Samples perSecond) {

        Kind(Way way, CallNodes nodes, String to, int inFlight) {
            this(way.title, nodes, way.name().toLowerCase(Locale.ROOT), to, inFlight, new Samples(), new Samples());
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
    private record Group(Map<Way, Kind> kinds) {

        Kind of(Way way) {
            return Objects.requireNonNull(kinds.get(way));
        }

        Samples times(Way way, Way peer) {
            return of(way).micros().dividedBy(of(peer).micros());
        }
    }

    @Override
    public String question() {
        return "what does a call cost? CPU time within a JVM and between two, beside an ask and a group router";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        String only = call.options().get("--only");
        BenchFailure.unless(only == null || only.equals("routers"), "calls takes only --only routers, was: " + only);
        try (CallNodes nodes = new CallNodes()) {
            return only == null
                    ? report(measureGroups(nodes, List.of(Way.values()), call.quick()))
                    : addRouters(new BenchReport("calls"), measureGroups(nodes, OF_ACTORS, call.quick()));
        }
    }

    private static List<Group> measureGroups(CallNodes nodes, List<Way> ways, boolean quick) {
        List<Group> groups = new ArrayList<>();
        for (String to : RECEIVERS) {
            for (int inFlight : IN_FLIGHT) {
                Map<Way, Kind> kinds = new EnumMap<>(Way.class);
                ways.forEach(way -> kinds.put(way, new Kind(way, nodes, to, inFlight)));
                if (to.equals("caller")) {
                    kinds.remove(Way.ROUTER); // the bench "guest" measures it
                }
                groups.add(new Group(kinds));
            }
        }
        measure(nodes, groups.stream().flatMap(group -> group.kinds().values().stream()), quick);
        return groups;
    }

    private static void measure(CallNodes nodes, Stream<Kind> inOrder, boolean quick) {
        List<Kind> kinds = new ArrayList<>(inOrder.toList());
        kinds.forEach(kind -> Rig.await(
                kind.name() + " of the " + kind.to() + " to be answered", () -> nodes.isReady(kind.name(), kind.to())));
        // Until the JVMs have compiled what both kinds run, with one call in flight and with many.
        kinds.stream()
                .filter(kind -> kind.inFlight() > 1)
                .forEach(kind -> kind.cost(Duration.ofSeconds(quick ? 3 : 10)));
        nodes.measureIdle(Duration.ofSeconds(5));
        for (int round = 0; round < (quick ? 6 : 24); round++) {
            kinds.forEach(Kind::measure);
            Collections.reverse(kinds);
        }
    }

    private static BenchReport report(List<Group> groups) {
        BenchReport report = new BenchReport("calls");
        TextTable table = new TextTable("", "to", ">in flight", ">CPU µs", ">calls/s", ">times an ask");
        for (Group group : groups) {
            boolean isLocal = group.of(Way.SWELL).isLocal();
            boolean isAlone = group.of(Way.SWELL).inFlight() == 1;
            String where = group.of(Way.SWELL).where();
            for (Way way : group.kinds().keySet()) {
                Kind kind = group.of(way);
                Samples timesAsk = group.times(way, Way.ASK);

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
                    group.times(Way.SERVICE, Way.SWELL).median()));
            if (isLocal) {
                report.must(Must.atMost(
                        "call " + where,
                        "times an ask",
                        isAlone ? MOST_TIMES_ASK_ALONE : MOST_TIMES_ASK,
                        group.times(Way.SWELL, Way.ASK).median()));
            }
        }
        return addRouters(report.table(table), groups);
    }

    private static BenchReport addRouters(BenchReport report, List<Group> groups) {
        TextTable table = new TextTable("", ">CPU µs", ">times a group router");
        for (Group group : groups) {
            for (Way way : OF_ACTORS.stream().filter(group.kinds()::containsKey).toList()) {
                Kind kind = group.of(way);
                String what = kind.title() + " " + kind.where();
                Samples times = group.times(way, Way.GROUP);
                table.row(what, kind.micros().text("%.1f"), times.text("%.2f"));
                report.variant(what + ", beside a group router").put("timesGroupRouter", times.median());
                if (way != Way.GROUP && !kind.isLocal() && kind.inFlight() > 1) {
                    double most = way == Way.LIMITED ? MOST_TIMES_GROUP_ROUTER_WITH_SLOTS : MOST_TIMES_GROUP_ROUTER;
                    report.must(Must.atMost(what, "times a group router", most, times.median()));
                }
            }
        }
        return report.table(table);
    }
}
