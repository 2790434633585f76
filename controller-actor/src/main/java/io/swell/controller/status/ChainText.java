package io.swell.controller.status;

import io.swell.controller.load.chain.Link;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.shared.load.Part;

/** Tells operators for which other deployment requests wait. */
final class ChainText {

    private ChainText() {}

    /** What the requests wait for, after "wait for": the other deployment if that is the cause, or else the given part. */
    static String awaited(Diagnosis diagnosis, Part part) {
        return diagnosis.link().map(ChainText::words).orElseGet(part::awaited);
    }

    private static String words(Link link) {
        return link.deployment()
                + switch (link.limit()) {
                    case NONE -> "";
                    case STARTING -> ", whose further replicas do not run yet";
                    case MAX_REPLICAS -> ", which is at max-replicas";
                    case BUDGET -> ", which has used up its budget";
                    case OPERATOR -> ", which Swell may not scale";
                    case BROADCASTS -> ", which holds its actors for its broadcasts or hash keys";
                    case BOTTLENECK -> ", where more replicas have not helped";
                    case STALLED -> ", which answers nothing";
                };
    }

    static String advice(Diagnosis diagnosis) {
        Link link = diagnosis.link().orElseThrow();
        String look = "swell status " + link.deployment() + " says why";
        return diagnosis.evidence().config().id() + " waits for " + words(link) + ": "
                + switch (link.limit()) {
                    case NONE -> "give that a shorter slo.wait, or more min-replicas";
                    case STARTING -> "if it lasts, " + look;
                    case MAX_REPLICAS -> "let that have more replicas";
                    case BUDGET -> "raise that budget";
                    case OPERATOR, BROADCASTS, BOTTLENECK, STALLED -> look;
                };
    }
}
