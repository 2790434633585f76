package io.swell.controller.status;

import io.swell.controller.fleet.SickReplica;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Names a deployment's sick replicas to operators. */
final class SicknessText {

    private static final int MOST_NAMED = 3;

    private SicknessText() {}

    /** Empty until the sickness of one has lasted. */
    static String of(List<SickReplica> sick) {
        if (sick.stream().noneMatch(SickReplica::hasLasted)) {
            return "";
        }
        int more = sick.size() - MOST_NAMED;
        return sick.stream().limit(MOST_NAMED).map(SicknessText::sentence).collect(Collectors.joining("; "))
                + (more > 0 ? "; " + more + (more == 1 ? " more is" : " more are") + " stuck or suspect" : "");
    }

    private static String sentence(SickReplica sick) {
        return (sick.isDraining() ? "draining replica " : "replica ") + sick.id() + " on " + sick.address()
                + " has been " + sick.sickness().state().name().toLowerCase(Locale.ROOT) + " for " + sick.seconds()
                + " s: " + sick.sickness().why();
    }
}
