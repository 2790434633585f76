package io.swell.shared.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The name of a deployment, unique in the cluster.
 *
 * @param name lower-case letters, digits and hyphens, starting with a letter or digit, at most 63 characters: it
 *     becomes part of actor paths, metric labels and URLs
 */
public record DeploymentId(String name) implements Comparable<DeploymentId> {

    private static final int LONGEST = 63;

    /** The rule for names, as error messages state it. */
    public static final String RULE =
            "must be 1 to 63 lower-case letters, digits or hyphens, starting with a letter or digit";

    /** Annotated here and not at the component: Jackson 2.13 and 2.14 would take the field for a second value. */
    @Override
    @JsonValue
    public String name() {
        return name;
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public DeploymentId {
        if (!isLegal(name)) {
            throw new IllegalArgumentException("deployment name " + RULE + ", was: " + name);
        }
    }

    public static boolean isLegal(String name) {
        // No regular expression, since a large cluster's controller reads tens of thousands of names a second.
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c == '-' && i > 0))) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= LONGEST;
    }

    @Override
    public int compareTo(DeploymentId other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
