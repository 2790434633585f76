package io.swell.cli.simulate.report;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.cli.text.CostText;
import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.NodesStatus.Bill;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.text.Json;
import io.swell.simulator.Outcome;
import io.swell.simulator.cost.CostComparison;
import io.swell.simulator.cost.FleetCost;
import io.swell.simulator.cost.FleetCost.Kind;
import io.swell.simulator.cost.Lateness;
import io.swell.simulator.swell.ClusterOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a simulation of all deployments on their node pools, and what the same load costs without Swell. */
public final class ClusterReport {

    /** A twelfth of a year, as cloud providers count it. */
    private static final int MONTH_HOURS = 730;

    private static final double DAY_SECONDS = 86_400;

    /** A trace ends with its last request, which may come some minutes before its day does. */
    private static final double NEARLY = 0.98;

    private final CostComparison costs;
    private final ClusterOutcome outcome;

    public ClusterReport(CostComparison costs) {
        this.costs = costs;
        this.outcome = costs.outcome();
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>(deployments().lines());
        lines.add("");
        lines.addAll(NodeChart.lines(outcome.nodes(), costs.workOverTime(), outcome.seconds()));
        lines.add("");
        lines.addAll(uses().lines());
        lines.addAll(pools());
        lines.add("");
        lines.addAll(comparison().lines());
        lines.add("");
        lines.addAll(conclusions());
        return lines;
    }

    /** Sentences on what each pool has cost, and on what kept it from its size. */
    public List<String> pools() {
        List<String> lines = new ArrayList<>();
        outcome.pools()
                .forEach((name, usage) -> lines.add("pool " + name + ": " + CostText.paid(usage) + ", at most "
                        + CostText.nodes(usage.peakNodes())));
        outcome.packedNodeSeconds().stream()
                .filter(packed -> packed > 0)
                .forEach(packed ->
                        lines.add(Figures.ratio(sum(usage -> usage.paid().nodeSeconds()), packed)
                                + " times the node-hours of the targets, perfectly packed"));
        outcome.troubles().forEach((name, trouble) -> lines.add("pool " + name + " was in trouble: " + trouble));
        return lines;
    }

    /** Sentences on which fleet is the cheapest, on the nodes that each launches, and on the price of a month. */
    public List<String> conclusions() {
        return Stream.of(verdict(), List.of(launches()), month())
                .flatMap(List::stream)
                .toList();
    }

    private String launches() {
        return fleets().stream()
                .filter(each -> each.kind() != Kind.FIXED)
                .map(each -> each.launched() + " (" + name(each.kind()) + ")")
                .collect(Collectors.joining(", ", "Nodes launched: ", "."));
    }

    /** Late requests, work and reserve of each deployment. */
    public TextTable deployments() {
        TextTable table = new TextTable(
                "deployment",
                ">requests",
                ">late",
                "goal",
                ">wait p99",
                ">longest",
                ">most replicas",
                ">work",
                ">reserve");
        for (Outcome each : outcome.deployments()) {
            String name = each.policy();
            table.row(
                    name,
                    Figures.whole(each.requests()),
                    Figures.percent(each.violationRate()),
                    promise(lateness(name)),
                    Figures.seconds(each.waitP99()),
                    Figures.seconds(each.waitMax()),
                    each.peakReplicas(),
                    hours(work(name)),
                    reserve(name).map(this::hours).orElse("-"));
        }
        if (outcome.deployments().size() > 1) {
            Lateness all = costs.swell().total();
            table.row(
                    "(all)",
                    Figures.whole((double) all.requests()),
                    Figures.percent(all.share()),
                    promise(all),
                    "",
                    "",
                    "",
                    hours(work()),
                    hours(reserve()));
        }
        return table;
    }

    private static String promise(Lateness lateness) {
        return lateness.keepsPromise() ? "met" : "MISSED";
    }

    private Lateness lateness(String deployment) {
        return requireNonNull(costs.swell().deployments().get(deployment));
    }

    private double work(String deployment) {
        return costs.work().getOrDefault(deployment, 0.0);
    }

    /** What is left of its replicas' node-seconds. Empty for the smallest deployments, if the pools have only their sum. */
    private Optional<Double> reserve(String deployment) {
        return outcome.pools().values().stream()
                .flatMap(usage -> Stream.ofNullable(usage.deployments().get(deployment)))
                .reduce(Double::sum)
                .map(replicas -> Math.max(0, replicas - work(deployment)));
    }

    private double work() {
        double work =
                costs.work().values().stream().mapToDouble(Double::doubleValue).sum();
        return Math.min(work, sum(Usage::ofDeployments));
    }

    private double reserve() {
        return sum(Usage::ofDeployments) - work();
    }

    private double sum(ToDoubleFunction<Usage> part) {
        return outcome.pools().values().stream().mapToDouble(part).sum();
    }

    /** What Swell's node-hours were paid for. */
    public TextTable uses() {
        TextTable table = new TextTable("paid for", ">node-hours", ">share");
        use(table, "work of the replicas", work());
        use(table, "reserve of the replicas", reserve());
        use(table, "spare capacity", sum(Usage::spare));
        use(table, "starting", sum(Usage::starting));
        use(table, "draining", sum(Usage::draining));
        use(table, "unusable capacity", sum(Usage::unusable));
        use(table, "controllers", costs.controllers().nodeSeconds());
        use(table, "total", costs.swell().bill().nodeSeconds());
        return table;
    }

    private void use(TextTable table, String use, double nodeSeconds) {
        double all = costs.swell().bill().nodeSeconds();
        table.row(use, hours(nodeSeconds), all == 0 ? "-" : Math.round(100 * nodeSeconds / all) + " %");
    }

    private String hours(double nodeSeconds) {
        return CostText.hours(nodeSeconds, costs.swell().bill().nodeSeconds());
    }

    private List<FleetCost> fleets() {
        return Stream.of(Stream.of(costs.swell()), costs.fedHpa().stream(), costs.others().stream())
                .flatMap(each -> each)
                .toList();
    }

    /** One row for each fleet, Swell first. */
    public TextTable comparison() {
        TextTable table = new TextTable(
                "", "", ">node-hours", ">price", ">of Swell", ">late", "goal", ">deployments that miss it");
        for (FleetCost each : fleets()) {
            table.row(
                    name(each.kind()),
                    each.setting(),
                    hours(each.bill().nodeSeconds()),
                    costs.isPriced() ? CostText.price(each.bill().price()) : "-",
                    costs.amount(costs.swell()) > 0
                            ? Figures.ratio(costs.amount(each), costs.amount(costs.swell()))
                            : "-",
                    Figures.percent(each.total().share()),
                    promise(each.total()),
                    outcome.deployments().size() > 1
                            ? each.brokenPromises() + " of "
                                    + outcome.deployments().size()
                            : "-");
        }
        return table.withoutEmptyColumns("price", "deployments that miss it");
    }

    private static String name(Kind kind) {
        return switch (kind) {
            case SWELL -> "Swell";
            case FED_HPA -> "HPA, fed by Swell";
            case FIXED -> "smallest fixed fleet";
            case KUBERNETES_USUAL -> "Kubernetes, usual";
            case KUBERNETES_TUNED -> "Kubernetes, tuned";
        };
    }

    private List<String> verdict() {
        if (costs.others().isEmpty()) {
            return List.of();
        }
        boolean keeps = costs.swell().total().keepsPromise();
        List<String> lines = new ArrayList<>();
        lines.add(costs.bestOther()
                .map(other -> verdict(other, keeps))
                .orElse(
                        keeps
                                        || costs.fedHpa()
                                                .filter(fed -> fed.total().keepsPromise())
                                                .isPresent()
                                ? "Only Swell meets the goal."
                                : "None of them meets the goal."));
        costs.fedHpa().map(this::verdictOfFedHpa).ifPresent(lines::add);
        if (costs.other(Kind.KUBERNETES_TUNED).isPresent()) {
            lines.add("Kubernetes is emulated. The fixed fleet and the tuned setting are chosen with hindsight.");
        }
        return lines;
    }

    private String verdict(FleetCost other, boolean swellKeeps) {
        String named = (other.kind() == Kind.FIXED ? "a fixed fleet of " : "Kubernetes with ") + other.setting();
        if (!swellKeeps) {
            return "Swell misses the goal; " + named + " meets it.";
        }
        double own = costs.amount(costs.swell());
        double others = costs.amount(other);
        long percent = Math.round(100 * (1 - Math.min(own, others) / Math.max(own, others)));
        if (percent == 0) {
            return "Swell costs as much as " + named + ".";
        }
        return own < others
                ? "Swell is the cheapest: " + percent + " % less than " + named + "."
                : "Swell is not the cheapest: " + named + " costs " + percent + " % less.";
    }

    private String verdictOfFedHpa(FleetCost fed) {
        long percent = Math.round(100 * (costs.amount(fed) / costs.amount(costs.swell()) - 1));
        return "An HPA that follows Swell's number costs "
                + (percent == 0 ? "as much as" : Math.abs(percent) + (percent < 0 ? " % less than" : " % more than"))
                + " Swell in control, and " + (fed.total().keepsPromise() ? "meets" : "misses") + " the goal.";
    }

    private List<String> month() {
        Bill swell = perMonth(costs.swell().bill());
        String month = "A month of this load (" + MONTH_HOURS + " h) "
                + (costs.isPriced()
                        ? "costs " + CostText.price(swell.price()) + " with Swell."
                        : "takes " + Figures.whole(swell.nodeSeconds() / 3_600)
                                + " node-hours with Swell. Set price-per-hour for prices.");
        if (outcome.seconds() >= NEARLY * 7 * DAY_SECONDS) {
            return List.of(month);
        }
        return List.of(
                month,
                "That is extrapolated from only " + CostText.time(outcome.seconds())
                        + ", which may lack the peaks and lulls of "
                        + (outcome.seconds() < NEARLY * DAY_SECONDS ? "a day and a week." : "a week."));
    }

    private Bill perMonth(Bill bill) {
        double times = outcome.seconds() > 0 ? MONTH_HOURS * 3_600 / outcome.seconds() : 0;
        return new Bill(times * bill.nodeSeconds(), times * bill.price());
    }

    /** Of all pools together, each for the time that it has counted. */
    private Bill poolsPerMonth(Function<Usage, Bill> bill) {
        ToDoubleFunction<Usage> times = usage -> usage.seconds() > 0 ? MONTH_HOURS * 3_600 / usage.seconds() : 0;
        return new Bill(
                sum(usage -> times.applyAsDouble(usage) * bill.apply(usage).nodeSeconds()),
                sum(usage -> times.applyAsDouble(usage) * bill.apply(usage).price()));
    }

    private static String key(Kind kind) {
        return switch (kind) {
            case SWELL -> "swell";
            case FED_HPA -> "fedHpa";
            case FIXED -> "fixed";
            case KUBERNETES_USUAL -> "kubernetesUsual";
            case KUBERNETES_TUNED -> "kubernetesTuned";
        };
    }

    /** The data of a plot: the nodes of each fleet in equal steps of time, in the order of {@link #comparison}. */
    public ObjectNode nodesOverTime() {
        ObjectNode json = Json.MAPPER.createObjectNode().put("seconds", outcome.seconds());
        ArrayNode fleets = json.putPOJO("work", costs.workOverTime()).putArray("fleets");
        fleets().forEach(each ->
                fleets.addObject().put("name", name(each.kind())).putPOJO("nodes", each.nodes()));
        return json;
    }

    /** The same figures as JSON. */
    public void write(Path file) {
        ObjectNode json = Json.MAPPER.createObjectNode().put("seconds", outcome.seconds());
        ObjectNode deployments = json.putObject("deployments");
        for (Outcome each : outcome.deployments()) {
            ObjectNode one = deployments
                    .putObject(each.policy())
                    .put("requests", each.requests())
                    .put("late", each.violationRate())
                    .put("keepsPromise", lateness(each.policy()).keepsPromise())
                    .put("timedOut", each.timedOut())
                    .put("waitP99", each.waitP99())
                    .put("waitMax", each.waitMax())
                    .put("peakReplicas", each.peakReplicas())
                    .put("workNodeSeconds", work(each.policy()));
            reserve(each.policy()).ifPresent(reserve -> one.put("reserveNodeSeconds", reserve));
        }
        json.putPOJO("pools", outcome.pools()).putPOJO("troubles", outcome.troubles());
        outcome.packedNodeSeconds().ifPresent(packed -> json.put("packedNodeSeconds", packed));
        json.putPOJO("controllers", costs.controllers()).putPOJO("work", costs.workOverTime());
        ObjectNode comparison = json.putObject("comparison");
        for (FleetCost each : fleets()) {
            comparison
                    .putObject(key(each.kind()))
                    .put("setting", each.setting())
                    .put("nodeSeconds", each.bill().nodeSeconds())
                    .put("price", each.bill().price())
                    .put("late", each.total().share())
                    .put("keepsPromise", each.total().keepsPromise())
                    .put("launchedNodes", each.launched())
                    .put("brokenPromises", each.brokenPromises())
                    .putPOJO("nodes", each.nodes());
        }
        json.putObject("month")
                .putPOJO("paid", poolsPerMonth(Usage::paid))
                .putPOJO("controllers", perMonth(costs.controllers()))
                .putPOJO(
                        "fixedFleet",
                        costs.other(Kind.FIXED)
                                .map(fixed -> perMonth(fixed.bill()))
                                .orElseGet(() -> poolsPerMonth(Usage::fixedFleet)));
        try {
            Files.writeString(file, Json.MAPPER.writeValueAsString(json) + "\n");
        } catch (IOException e) {
            throw BadInput.of("--json", "must be a file that can be written", e);
        }
    }
}
