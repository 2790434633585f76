package io.swell.controller.status.cure;

import io.swell.controller.nodes.ConnectionBudget;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the pools and heaps of one deployment show.
 *
 * @param present about the waits of this moment
 * @param ofLastDay the highest peak of each kind
 * @param callsOfNode that its pools of connections serve at a time; infinite if calls use none
 */
public record Findings(Optional<Peak> present, List<Peak> ofLastDay, ConnectionBudget connections, double callsOfNode) {

    public static final Findings NONE = new Findings(
            Optional.empty(),
            List.of(),
            new ConnectionBudget(
                    ConnectionBudget.Open.ofEach(0), OptionalInt.empty(), ConnectionBudget.Rollout.BY_SWELL),
            Double.POSITIVE_INFINITY);

    /** Whether the present finding is of this kind. */
    public boolean shows(Class<? extends Remedy> kind) {
        return present.map(Peak::remedy).filter(kind::isInstance).isPresent();
    }
}
