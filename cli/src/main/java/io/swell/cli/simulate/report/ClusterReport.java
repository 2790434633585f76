package io.swell.cli.simulate.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.cli.text.CostText;
import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.Json;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.simulator.Outcome;
import io.swell.simulator.swell.ClusterOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Formats a simulation of all deployments on their node pools. */
public final class ClusterReport {

    /** A twelfth of a year, as cloud providers count it. */
    private static final int MONTH_HOURS = 730;

    private ClusterReport() {}

    public static List<String> lines(ClusterOutcome outcome) {
        TextTable table = new TextTable("deployment", ">requests", ">late", ">wait p99", ">longest", ">most replicas");
        for (Outcome each : outcome.deployments()) {
            table.row(
                    each.policy(),
                    Figures.whole(each.requests()),
                    Figures.percent(each.violationRate()),
                    Figures.seconds(each.waitP99()),
                    Figures.seconds(each.waitMax()),
                    each.peakReplicas());
        }
        List<String> lines = new ArrayList<>(table.lines());
        outcome.pools().forEach((name, usage) -> {
            lines.add("");
            lines.add("pool " + name + ": " + CostText.sentence(usage));
            lines.addAll(CostText.table(usage));
            outcome.packedNodeSeconds().stream()
                    .filter(packed -> packed > 0)
                    .forEach(packed -> lines.add(Figures.ratio(usage.paid().nodeSeconds(), packed)
                            + " times the node-hours of the targets, perfectly packed"));
        });
        outcome.troubles().forEach((name, trouble) -> lines.add("pool " + name + " was in trouble: " + trouble));
        lines.add("");
        lines.add(month(outcome));
        return lines;
    }

    private static String month(ClusterOutcome outcome) {
        NodesStatus.Bill paid = perMonth(outcome, Usage::paid);
        NodesStatus.Bill fixed = perMonth(outcome, Usage::fixedFleet);
        String month = "a month of this load (" + MONTH_HOURS + " h) ";
        return fixed.price() > 0
                ? month + "costs " + CostText.price(paid.price()) + "; its own peak, kept all the time, costs "
                        + CostText.price(fixed.price())
                : month + "takes " + Figures.whole(paid.nodeSeconds() / 3_600)
                        + " node-hours; its own peak, kept all the time, takes "
                        + Figures.whole(fixed.nodeSeconds() / 3_600) + ". Set price-per-hour for prices";
    }

    /** Of all pools together. */
    private static NodesStatus.Bill perMonth(ClusterOutcome outcome, Function<Usage, NodesStatus.Bill> bill) {
        double nodeSeconds = 0;
        double price = 0;
        for (Usage usage : outcome.pools().values()) {
            double times = usage.seconds() > 0 ? MONTH_HOURS * 3_600 / usage.seconds() : 0;
            nodeSeconds += times * bill.apply(usage).nodeSeconds();
            price += times * bill.apply(usage).price();
        }
        return new NodesStatus.Bill(nodeSeconds, price);
    }

    /** The same figures as JSON. */
    public static void write(Path file, ClusterOutcome outcome) {
        ObjectNode json = Json.MAPPER.createObjectNode().put("seconds", outcome.seconds());
        ObjectNode deployments = json.putObject("deployments");
        outcome.deployments().forEach(each -> deployments
                .putObject(each.policy())
                .put("requests", each.requests())
                .put("late", each.violationRate())
                .put("waitP99", each.waitP99())
                .put("waitMax", each.waitMax())
                .put("peakReplicas", each.peakReplicas()));
        json.putPOJO("pools", outcome.pools()).putPOJO("troubles", outcome.troubles());
        outcome.packedNodeSeconds().ifPresent(packed -> json.put("packedNodeSeconds", packed));
        json.putObject("month")
                .putPOJO("paid", perMonth(outcome, Usage::paid))
                .putPOJO("fixedFleet", perMonth(outcome, Usage::fixedFleet));
        try {
            Files.writeString(file, Json.MAPPER.writeValueAsString(json) + "\n");
        } catch (IOException e) {
            throw BadInput.of("--json", "must be a file that can be written", e);
        }
    }
}
