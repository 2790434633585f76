package io.swell.shared.protocol;

import io.swell.shared.id.DeploymentId;

/**
 * Answers an operator's command.
 *
 * @param outcome whether it was accepted
 * @param target present target; may be lower than ordered if a budget has no room
 * @param objection why it was refused; empty if it was accepted
 */
public record OrderAnswer(DeploymentId deployment, Outcome outcome, int target, String objection)
        implements WireMessage {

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
}
