package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.number;

import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.protocol.hosts.HostUse;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Describes a bottleneck for operators, with the numbers that show it. */
final class BottleneckText {

    /** Answers that differ by less than this share have stayed. */
    private static final double SAME = 0.15;

    /** A replica uses far more than it declares from this factor on, if that is at least this many processors. */
    private static final double FAR_MORE = 2;

    private static final double NOTABLE_CPU = 0.1;

    private BottleneckText() {}

    /**
     * Empty without a bottleneck.
     *
     * @param unit {@code request}, {@code message} or {@code job}
     */
    static String of(Diagnosis diagnosis, String unit) {
        String numbers = diagnosis
                .evidence()
                .plateau()
                .map(found -> numbers(found, unit) + "; ")
                .orElse("");
        return diagnosis.bottleneck().isEmpty() ? "" : numbers + cause(diagnosis, unit);
    }

    private static String cause(Diagnosis diagnosis, String unit) {
        boolean isServer = diagnosis.evidence().config().isServer();
        String hopeless = ", so more " + (isServer ? "nodes" : "replicas") + " do not help";
        String behind =
                "the limit is behind the " + (isServer ? "application" : "handler") + ", such as a database or a lock";
        return switch (diagnosis.cause()) {
            case CALLEE -> "its calls wait for " + ChainText.awaited(diagnosis, diagnosis.part()) + hopeless;
            case CPU -> processors(diagnosis.evidence().hosts(), isServer, unit);
            case DISPATCHER -> "they wait for " + diagnosis.part().awaited();
            case NETWORK -> "they wait for " + diagnosis.part().awaited() + hopeless;
            case STALLED -> "none succeeds" + hopeless;
            case NO_CONNECTIONS, LEAK, DATABASE, BEHIND_HANDLER -> behind + hopeless;
            case STUCK, SUSPECT -> "an actor does not do its work";
            case PILE_UP -> DelayText.PILE_UP;
            case WARMING -> "new " + (isServer ? "nodes" : "replicas") + " warm up";
            case FULL_IN_JVM -> "they wait for each other inside their JVM";
            case HEAP, UNEVEN, SLOW_REQUESTS, QUEUED ->
                "they have become heavier, or something behind the " + (isServer ? "application" : "handler")
                        + " is slower or full";
        };
    }

    private static String numbers(Symptoms.Plateau plateau, String unit) {
        ThroughputWindow fewer = plateau.fewer();
        ThroughputWindow more = plateau.more();
        double gain = more.rate() / fewer.rate();
        String after = number(more.rate()) + "/s";
        String answers = Math.abs(gain - 1) < SAME
                ? "stayed at " + after
                : (gain < 1 ? "fell from " : "rose only from ") + number(fewer.rate()) + " to " + after;
        return "from " + number(fewer.atOnce()) + " to " + number(more.atOnce()) + " concurrent " + unit
                + "s, throughput " + answers + " and took " + number(more.work() / fewer.work()) + " times as long";
    }

    private static String processors(ProcessorUse use, boolean isServer, String unit) {
        List<HostUse> hosts = use.usedUp();
        double used = hosts.stream().mapToDouble(HostUse::cpu).sum();
        double all = hosts.stream().mapToDouble(HostUse::processors).sum();
        return "the CPU of " + (hosts.size() > 1 ? hosts.size() + " nodes" : "its node") + " is saturated"
                + (hosts.isEmpty() ? "" : " (Swell gets " + number(used) + " of " + number(all) + " cores)")
                + (isServer ? ", so more nodes help" : ", so more replicas help only on other nodes")
                + (use.slotLimit() == 0
                        ? ""
                        : "; at most " + use.slotLimit() + " " + unit + "s run concurrently, to protect "
                                + (hosts.size() > 1 ? "the nodes" : "the node"));
    }

    /** What to declare; empty unless replicas use far more. */
    static String cpuAdvice(ProcessorUse use, double declared) {
        double each = use.cpuPerReplica();
        if (each < FAR_MORE * declared || each < NOTABLE_CPU) {
            return "";
        }
        String enough = BigDecimal.valueOf(each)
                .setScale(1, RoundingMode.UP)
                .stripTrailingZeros()
                .toPlainString();
        return "each replica uses " + number(each) + " cores and declares " + number(declared)
                + "; declare resources.cpu = " + enough + (use.isStarved() ? " or more" : "");
    }
}
