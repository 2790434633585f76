package io.swell.controller.status;

import io.swell.controller.fleet.SickReplica;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Names a deployment's sick replicas to operators. */
final class SicknessText {

    private static final int MOST_NAMED = 3;

    private SicknessText() {}

    /** Empty until the sickness of a running one has lasted. Names one replica of each node. */
    static String ofRunning(List<SickReplica> all) {
        List<SickReplica> sick = all.stream().filter(it -> !it.isDraining()).toList();
        if (sick.stream().noneMatch(SickReplica::hasLasted)) {
            return "";
        }
        String states =
                sick.stream().map(SicknessText::state).distinct().sorted().collect(Collectors.joining(" or "));
        Set<String> nodes = new HashSet<>();
        return (sick.size() == 1 ? "1 actor is " : sick.size() + " actors are ") + states + "; "
                + sick.stream()
                        .filter(it -> nodes.add(it.address()))
                        .limit(MOST_NAMED)
                        .map(SicknessText::sentence)
                        .collect(Collectors.joining("; "));
    }

    /** Names the first of those that only await their message; empty for none. */
    static String ofDraining(List<SickReplica> all) {
        return all.stream()
                .filter(it -> it.isDraining() && it.hasLasted())
                .findFirst()
                .map(it -> "draining " + sentence(it))
                .orElse("");
    }

    private static String sentence(SickReplica sick) {
        return "replica " + sick.id() + " on " + sick.address() + " has been " + state(sick) + " for " + sick.seconds()
                + " s: " + sick.sickness().why();
    }

    private static String state(SickReplica sick) {
        return sick.sickness().state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
