package io.swell.controller.status;

import static io.swell.controller.throughput.MeasuredText.number;

import io.swell.controller.bottleneck.Bottleneck;
import io.swell.controller.bottleneck.Finding;
import io.swell.controller.bottleneck.ProcessorUse;
import io.swell.controller.slots.Slowdown;
import io.swell.shared.protocol.hosts.HostUse;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** Describes a bottleneck for operators, with the numbers that show it. */
final class BottleneckText {

    /** Answers that differ by less than this share have stayed. */
    private static final double SAME = 0.15;

    /** A replica uses far more than it declares from this factor on, if that is at least this many processors. */
    private static final double FAR_MORE = 2;

    private static final double NOTABLE_CPU = 0.1;

    private BottleneckText() {}

    /** @param unit {@code request} or {@code job} */
    static String of(
            Bottleneck bottleneck, Slowdown slowdown, Optional<Finding> finding, ProcessorUse use, String unit) {
        String cause =
                switch (bottleneck) {
                    case PROCESSORS -> processors(use, unit);
                    case BEHIND_HANDLER -> slowdown.words() + (slowdown.nodesHelp() ? "" : ", so " + slowdown.advice());
                };
        return finding.map(found -> numbers(found, unit) + "; ").orElse("") + cause;
    }

    private static String numbers(Finding finding, String unit) {
        String before = number(finding.fewer().rate());
        String after = number(finding.more().rate()) + "/s";
        String answers = Math.abs(finding.gain() - 1) < SAME
                ? "stayed at " + after
                : (finding.gain() < 1 ? "fell from " : "rose only from ") + before + " to " + after;
        return "from " + number(finding.fewer().atOnce()) + " to "
                + number(finding.more().atOnce()) + " concurrent " + unit + "s, throughput " + answers + " and took "
                + number(finding.slowdown()) + " times as long";
    }

    private static String processors(ProcessorUse use, String unit) {
        List<HostUse> hosts = use.usedUp();
        double used = hosts.stream().mapToDouble(HostUse::cpu).sum();
        double all = hosts.stream().mapToDouble(HostUse::processors).sum();
        return "the CPU of " + (hosts.size() > 1 ? hosts.size() + " nodes" : "its node") + " is saturated"
                + (hosts.isEmpty() ? "" : " (Swell gets " + number(used) + " of " + number(all) + " cores)")
                + ", so " + Slowdown.CPU.advice()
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
