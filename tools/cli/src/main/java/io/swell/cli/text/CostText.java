package io.swell.cli.text;

import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats what the nodes of a pool have cost. Prices are left out if the pool has none. */
public final class CostText {

    private static final int MOST_DEPLOYMENTS = 20;

    private CostText() {}

    /** As in {@code 31.0 node-hours at a price of 5.27 in 10.0 h, 38 % less than a fixed fleet of 5 nodes (8.50)}. */
    public static String sentence(Usage usage) {
        String paid = paid(usage);
        if (usage.fixedFleet().nodeSeconds() == 0) {
            return paid;
        }
        long saved = Math.round(
                100 * (1 - usage.paid().nodeSeconds() / usage.fixedFleet().nodeSeconds()));
        return paid + ", "
                + (saved == 0 ? "as much as" : Math.abs(saved) + (saved > 0 ? " % less than" : " % more than")) + " a "
                + fixedFleet(usage)
                + (isPriced(usage) ? " (" + price(usage.fixedFleet().price()) + ")" : "");
    }

    /** As in {@code 31.0 node-hours at a price of 5.27 in 10.0 h}. */
    public static String paid(Usage usage) {
        return amount(usage.paid().nodeSeconds() / 3_600) + " node-hours"
                + (isPriced(usage) ? " at a price of " + price(usage.paid().price()) : "") + " in "
                + time(usage.seconds());
    }

    /** Node-hours in a column, with the digits that its total needs. */
    public static String hours(double nodeSeconds, double totalNodeSeconds) {
        return String.format(Locale.ROOT, totalNodeSeconds < 3_600 ? "%.3f" : "%,.1f", nodeSeconds / 3_600);
    }

    /** Node-hours by use, the largest deployment first, then their sum and the fixed fleet. */
    public static List<String> table(Usage usage) {
        TextTable table = new TextTable("paid for", ">node-hours", ">price", ">share");
        List<Map.Entry<String, Double>> largestFirst = usage.deployments().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
        largestFirst.stream()
                .limit(MOST_DEPLOYMENTS)
                .forEach(each -> row(table, "replicas of " + each.getKey(), each.getValue(), usage));
        if (largestFirst.size() > MOST_DEPLOYMENTS) {
            double rest = largestFirst.stream()
                    .skip(MOST_DEPLOYMENTS)
                    .mapToDouble(Map.Entry::getValue)
                    .sum();
            row(table, "other replicas", rest, usage);
        }
        row(table, "spare capacity", usage.spare(), usage);
        row(table, "starting", usage.starting(), usage);
        row(table, "draining", usage.draining(), usage);
        row(table, "unusable capacity", usage.unusable(), usage);
        row(table, "total", usage.paid().nodeSeconds(), usage);
        if (usage.fixedNodes() > 0) {
            row(table, fixedFleet(usage), usage.fixedFleet().nodeSeconds(), usage);
        }
        return table.withoutEmptyColumns("price").lines();
    }

    private static void row(TextTable table, String use, double nodeSeconds, Usage usage) {
        double all = usage.paid().nodeSeconds();
        table.row(
                use,
                hours(nodeSeconds, all),
                isPriced(usage) ? price(all == 0 ? 0 : usage.paid().price() * nodeSeconds / all) : "-",
                all == 0 ? "-" : Math.round(100 * nodeSeconds / all) + " %");
    }

    private static String fixedFleet(Usage usage) {
        return "fixed fleet of " + nodes(usage.fixedNodes());
    }

    private static boolean isPriced(Usage usage) {
        return usage.pricePerHour() > 0;
    }

    public static String nodes(int count) {
        return count + (count == 1 ? " node" : " nodes");
    }

    /** Without a currency, since {@code price-per-hour} has none. The first minutes cost less than a cent. */
    public static String price(double price) {
        return String.format(Locale.ROOT, price > 0 && price < 0.1 ? "%.4f" : "%,.2f", price);
    }

    /** In the largest unit that suits it, as in {@code 45 s} and {@code 3.5 days}. */
    public static String time(double seconds) {
        if (seconds < 5_400) {
            return seconds < 600 ? Figures.whole(seconds) + " s" : Figures.whole(seconds / 60) + " min";
        }
        return seconds < 172_800 ? amount(seconds / 3_600) + " h" : amount(seconds / 86_400) + " days";
    }

    private static String amount(double value) {
        return String.format(Locale.ROOT, value < 1 ? "%.2f" : "%,.1f", value);
    }
}
