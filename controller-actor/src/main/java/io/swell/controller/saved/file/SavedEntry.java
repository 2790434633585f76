package io.swell.controller.saved.file;

/**
 * A text that controllers save, and its time: of two texts with the same name, the one with the higher time counts.
 *
 * @param name of the deployment, or another word without spaces
 * @param text on one line, in the format of the class that wrote it
 */
public record SavedEntry(Kind kind, String name, long time, String text) {

    /** What a text describes. Files contain its name in lower case. */
    public enum Kind {
        /** The latest controller's term. */
        TERM,
        /** A deployment's target, and a manual order that holds. */
        TARGET,
        /** The configuration that an operator applied to a deployment. */
        APPLIED,
        /** The state of a deployment's policy, with the policy's name. */
        POLICY
    }
}
