package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps messages from all but so many actors, while the controller has found that more would do harm. All processes choose the same ones,
 * so the limit holds for the cluster. Each passes over the actors that are lost or stuck by itself, which needs no controller.
 */
public final class BusyLimit {

    private BusyLimit() {}

    /** The order in which all processes choose: the first actor of each node, then the second ones, and so on. */
    public static List<ReplicaLoad> inOrder(List<ReplicaLoad> actors) {
        List<ReplicaLoad> ordered = new ArrayList<>(actors);
        ordered.sort(Comparator.comparing(ReplicaLoad::replica));
        Map<String, Integer> onNode = new HashMap<>();
        Map<ReplicaLoad, Integer> rounds = new HashMap<>();
        ordered.forEach(it -> rounds.put(it, onNode.merge(it.node(), 1, Integer::sum)));
        ordered.sort(Comparator.comparing(rounds::get));
        return ordered;
    }

    /**
     * The actors that may get a message now. After a limit has changed, those that had messages under the former one count until they are
     * done.
     *
     * @param ordered see {@link #inOrder}
     */
    static List<ReplicaLoad> allowed(List<ReplicaLoad> ordered, int most, Predicate<ReplicaLoad> mayGetIt) {
        List<ReplicaLoad> chosen = new ArrayList<>();
        List<ReplicaLoad> suspects = new ArrayList<>(0);
        int busy = 0;
        for (ReplicaLoad actor : ordered) {
            if (actor.isUsable() && actor.takesMessages()) {
                busy += actor.reserved() > 0 ? 1 : 0;
                if (chosen.size() < most && mayGetIt.test(actor)) {
                    (actor.isSuspect() ? suspects : chosen).add(actor);
                }
            }
        }
        chosen.addAll(suspects.subList(0, Math.min(suspects.size(), most - chosen.size())));
        if (busy >= most) {
            chosen.removeIf(actor -> actor.reserved() == 0);
        }
        return chosen;
    }
}
