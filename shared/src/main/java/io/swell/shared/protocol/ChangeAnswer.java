package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The controller's answer to a change of a deployment's configuration.
 *
 * @param version of the configuration there is now; 0 if no operator ever applied one
 * @param differences what has changed, or would change; for an outdated change, what others have changed meanwhile
 * @param replacesReplicas whether running replicas are replaced by new ones for it
 * @param unable nodes where no replica of the new configuration can start, with the reason; they get none
 * @param present the configuration it had before, as {@link io.swell.shared.config.DeploymentText} has it; empty for none
 * @param objection why it was refused; empty if it was not
 * @param storage the room that the change takes; empty if it needs none
 * @param warning why the command is in force but not saved; otherwise empty
 */
@InternalApi
public record ChangeAnswer(
        DeploymentId deployment,
        Outcome outcome,
        long version,
        List<Difference> differences,
        boolean replacesReplicas,
        List<UnableNode> unable,
        String present,
        String objection,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Storage> storage,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String warning)
        implements WireMessage {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public ChangeAnswer {}

    /** Without a warning. */
    public ChangeAnswer(
            DeploymentId deployment,
            Outcome outcome,
            long version,
            List<Difference> differences,
            boolean replacesReplicas,
            List<UnableNode> unable,
            String present,
            String objection,
            List<Storage> storage) {
        this(deployment, outcome, version, differences, replacesReplicas, unable, present, objection, storage, "");
    }

    /**
     * Room for applied configurations, in characters. They are saved in several maps of limited size; a deployment is always in the
     * same one.
     *
     * @param map its number
     * @param added by the change; negative if it frees room
     * @param free before the change
     */
    public record Storage(int map, int added, int free) {}

    /** A node without the deployment's handler. */
    public record UnableNode(String address, String why) {}

    /** Whether the deployment is now as the operator wants it, and if not, what may help. */
    public enum Outcome {
        /** The deployment is new. */
        ADDED,
        CHANGED,
        REMOVED,
        /** The deployment had this configuration already. */
        UNCHANGED,
        /** Somebody else has changed it meanwhile. */
        OUTDATED,
        /** The configuration cannot be used. */
        REFUSED,
        /** The same change may be accepted soon. */
        NOT_YET,
        /** There is no deployment of that name. */
        NOT_DEPLOYED
    }

    /** The same, once the change has a version. */
    public ChangeAnswer at(long newVersion) {
        return new ChangeAnswer(
                deployment, outcome, newVersion, differences, replacesReplicas, unable, present, objection, storage);
    }

    /** The same with nodes that cannot run it. */
    public ChangeAnswer with(List<UnableNode> nodes) {
        return new ChangeAnswer(
                deployment, outcome, version, differences, replacesReplicas, nodes, present, objection, storage);
    }

    /** The same with the room that the change takes. */
    public ChangeAnswer with(Storage room) {
        return new ChangeAnswer(
                deployment, outcome, version, differences, replacesReplicas, unable, present, objection, List.of(room));
    }

    /** The answer if the change is refused after all. */
    public ChangeAnswer refused(String why) {
        return new ChangeAnswer(
                deployment, Outcome.REFUSED, version, List.of(), false, unable, present, why, List.of());
    }

    /** The answer if the change was made but could not be saved: it would be lost if the controller ended now. */
    public ChangeAnswer notKept() {
        return new ChangeAnswer(
                deployment,
                Outcome.NOT_YET,
                version,
                differences,
                replacesReplicas,
                unable,
                present,
                "the change is carried out, but too few nodes with the role controller answer to keep it; see whether they"
                        + " run, and apply again",
                storage);
    }

    /** Why it was refused, with what others have changed; empty if it was not. */
    public String why() {
        if (outcome != Outcome.OUTDATED) {
            return objection;
        }
        String changes = differences.stream().map(Difference::toString).collect(Collectors.joining(", "));
        return deployment + " has version " + version + " now: " + objection
                + (changes.isEmpty() ? "" : " (" + changes + ")");
    }

    /** Whether the deployment is now as the operator wants it. */
    public boolean wasTaken() {
        return outcome.compareTo(Outcome.OUTDATED) < 0;
    }

    /** The same with a warning. */
    public ChangeAnswer withWarning(String text) {
        return new ChangeAnswer(
                deployment, outcome, version, differences, replacesReplicas, unable, present, objection, storage, text);
    }
}
