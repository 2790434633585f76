package io.swell.node.management.access;

import java.util.Locale;

/**
 * The sender of a request to the endpoint.
 *
 * @param name as in the token file
 */
public record Visitor(Role role, String name) {

    /** Any sender, if requests need no token. */
    public static final Visitor ANYBODY = new Visitor(Role.OPERATOR, "");

    /** The rights of a sender. */
    public enum Role {
        /** May see everything and change nothing. */
        VIEWER,
        /** May also change deployments. */
        OPERATOR,
        /** May call deployments at {@code swell.http}, and nothing else. */
        CALLER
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
