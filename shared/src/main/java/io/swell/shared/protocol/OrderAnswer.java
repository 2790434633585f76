package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;

/**
 * Answers an operator's command.
 *
 * @param outcome whether it was accepted
 * @param target present target; may be lower than ordered if a budget has no room
 * @param objection why it was refused; empty if it was accepted
 * @param warning why the command is in force but not saved; otherwise empty
 */
@InternalApi
public record OrderAnswer(
        DeploymentId deployment,
        Outcome outcome,
        int target,
        String objection,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String warning)
        implements WireMessage {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public OrderAnswer {}

    /** Without a warning. */
    public OrderAnswer(DeploymentId deployment, Outcome outcome, int target, String objection) {
        this(deployment, outcome, target, objection, "");
    }

    /** Whether it was accepted, and whether to try again. */
    public enum Outcome {
        ACCEPTED,
        /** The same command may be accepted soon. */
        NOT_YET,
        /** There is no deployment of that name. */
        NOT_DEPLOYED,
        /** The deployment cannot follow this command. */
        REFUSED
    }

    public static OrderAnswer accepted(DeploymentId deployment, int target) {
        return new OrderAnswer(deployment, Outcome.ACCEPTED, target, "");
    }

    public static OrderAnswer notYet(DeploymentId deployment, String objection) {
        return new OrderAnswer(deployment, Outcome.NOT_YET, 0, objection);
    }

    public static OrderAnswer notDeployed(DeploymentId deployment) {
        return new OrderAnswer(deployment, Outcome.NOT_DEPLOYED, 0, "no deployment has the name " + deployment);
    }

    public boolean wasRefused() {
        return outcome != Outcome.ACCEPTED;
    }

    /** The same with a warning. */
    public OrderAnswer withWarning(String text) {
        return new OrderAnswer(deployment, outcome, target, objection, text);
    }
}
