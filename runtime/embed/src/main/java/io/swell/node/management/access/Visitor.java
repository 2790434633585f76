package io.swell.node.management.access;

import java.util.Locale;
import java.util.Set;

/**
 * The sender of a request to the endpoint.
 *
 * @param name as in the token file
 * @param deployments those that a caller may call; empty for all
 */
public record Visitor(Role role, String name, Set<String> deployments) {

    /** Any sender, if requests need no token. */
    public static final Visitor ANYBODY = new Visitor(Role.OPERATOR, "");

    /** A sender without a valid token, if only changes need one. */
    public static final Visitor ANY_READER = new Visitor(Role.VIEWER, "");

    /** The rights of a sender. */
    public enum Role {
        /** May see everything and change nothing. */
        VIEWER,
        /** May also change deployments. */
        OPERATOR,
        /** May call deployments at {@code swell.http}, and nothing else. */
        CALLER
    }

    public Visitor(Role role, String name) {
        this(role, name, Set.of());
    }

    public boolean mayCall(String deployment) {
        return deployments.isEmpty() || deployments.contains(deployment);
    }

    public boolean mayOrder() {
        return role == Role.OPERATOR;
    }

    /** As in {@code operator:anna}. */
    @Override
    public String toString() {
        return name.isEmpty() ? "anybody" : role.name().toLowerCase(Locale.ROOT) + ":" + name;
    }
}
