package io.swell.controller.cure;

import io.swell.shared.load.Part;
import io.swell.shared.protocol.ClusterStatus.Cure;
import java.util.Map;

/**
 * A cause with its cure.
 *
 * @param settings the advised values by their keys
 * @param nodes that would do after the cure; 0 if that is not predicted
 */
public record Diagnosis(Part cause, Relief byNodes, Map<String, String> settings, int nodes, String sentence) {

    /** Whether more nodes would shorten the waits. */
    public enum Relief {
        LIKELY,
        UNPROVEN,
        UNLIKELY
    }

    /** Without a value to set. */
    static Diagnosis of(Part cause, Relief byNodes, String sentence) {
        return new Diagnosis(cause, byNodes, Map.of(), 0, sentence);
    }

    Cure status(boolean isCurrent) {
        return new Cure(cause.code(), isCurrent, byNodes != Relief.UNLIKELY, settings, nodes, sentence);
    }
}
