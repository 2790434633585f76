package io.swell.node.remoting;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a connection leads to an address which its node's name no longer has. A reachable member is left alone, since it still runs at
 * the old address. So a healthy cluster resolves each name once.
 *
 * @param <N> a node
 */
final class ResolvedNames<N> {

    /** The name of a node has lost the addresses {@code from}. */
    record Move<N>(N node, Set<String> from, Set<String> to) {}

    /** @param uid of the member that had the name then; null for none */
    private record Resolved(Set<String> addresses, @Nullable Long uid) {}

    private final Function<N, Set<String>> resolver;
    private final Map<N, Resolved> known = new HashMap<>();

    /** @param resolver gives no address if the name is unknown */
    ResolvedNames(Function<N, Set<String>> resolver) {
        this.resolver = resolver;
    }

    /**
     * The nodes whose connections must be closed. Each move is returned once.
     *
     * @param members the uid of each reachable member
     */
    List<Move<N>> moves(Collection<N> connected, Map<N, Long> members) {
        known.keySet().retainAll(new HashSet<>(connected));
        List<Move<N>> moves = new ArrayList<>();
        for (N node : connected) {
            Resolved before = known.get(node);
            Long uid = members.get(node);
            if (before != null && uid != null && uid.equals(before.uid())) {
                continue;
            }
            Set<String> now = resolver.apply(node);
            if (now.isEmpty()) {
                continue; // as between the end of a machine and the start of the next
            }
            known.put(node, new Resolved(now, uid));
            if (before != null && uid == null && !now.containsAll(before.addresses())) {
                moves.add(new Move<>(node, before.addresses(), now));
            }
        }
        return moves;
    }
}
