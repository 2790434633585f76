package io.swell.node.membership;

import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.MemberView.Node;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand.Profile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the {@link Profile} of each member. It is needed once the member no longer answers, and any member may then have to decide, so all
 * members exchange theirs when they meet. Akka's gossip carries only roles, which are fixed before Swell starts.
 */
final class Profiles {

    private static final int MOST_PER_TICK = 10;

    /** A member that starts Swell later introduces itself. */
    private static final int MOST_ATTEMPTS = 10;

    private final ProcessId self;
    private final Map<ProcessId, Profile> known = new HashMap<>();
    private final Map<ProcessId, Integer> attempts = new HashMap<>();
    private Profile own;
    private long changedMillis = Long.MIN_VALUE;

    Profiles(ProcessId self, Profile own) {
        this.self = self;
        this.own = own;
    }

    Profile own() {
        return own;
    }

    void change(Profile changed, long nowMillis) {
        if (!changed.equals(own)) {
            own = changed;
            changedMillis = nowMillis;
            attempts.clear();
        }
    }

    /** @param toldMillis when the member was sent this node's profile */
    void exchanged(ProcessId member, Profile its, long toldMillis) {
        known.merge(member, its, (before, now) -> before.stop().map(now::with).orElse(now));
        if (toldMillis > changedMillis) {
            attempts.put(member, MOST_ATTEMPTS);
        }
    }

    /** The members to ask in this tick. */
    List<String> toAsk(MemberView view) {
        known.keySet().removeIf(process -> !view.has(process));
        attempts.keySet().removeIf(process -> !view.has(process));
        List<Node> due = view.members().stream()
                .filter(member -> attempts.getOrDefault(member.process(), 0) < MOST_ATTEMPTS)
                .filter(member -> member.kind() != Kind.FOREIGN
                        && !member.process().equals(self)
                        && view.reaches(member.address()))
                .sorted(Comparator.comparing(Node::kind))
                .limit(MOST_PER_TICK)
                .toList();
        due.forEach(member -> attempts.merge(member.process(), 1, Integer::sum));
        return due.stream().map(Node::address).toList();
    }

    /** Only its roles if it has not sent one. */
    Profile of(Node member) {
        return member.process().equals(self)
                ? own
                : Optional.ofNullable(known.get(member.process()))
                        .orElseGet(() -> Profile.of(member.isController(), member.kind() == Kind.REPLICA, ""));
    }
}
