package io.swell.controller.nodes.planning;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts the replicas of each deployment by node and by zone, so that emptying a node does not undo their spread. */
final class Spread {

    /** The replicas of one deployment. */
    static final class Counts {

        static final Counts NONE = new Counts();

        private final Map<Room, Integer> byRoom = new HashMap<>(4);
        private final Map<String, Integer> byZone = new HashMap<>(4);

        int on(Room room) {
            return byRoom.isEmpty() ? 0 : byRoom.getOrDefault(room, 0);
        }

        int inZoneOf(Room room) {
            return byZone.isEmpty() ? 0 : byZone.getOrDefault(room.zone, 0);
        }

        boolean areAllOn(Room room) {
            return byRoom.size() == 1 && byRoom.containsKey(room);
        }
    }

    private final Map<DeploymentId, Counts> deployments = new HashMap<>();
    private final boolean hasZones;

    Spread(List<Room> rooms) {
        hasZones = rooms.stream().anyMatch(room -> !room.zone.isEmpty());
        for (Room room : rooms) {
            for (Held replica : room.member().replicas()) {
                if (replica.serving()) {
                    add(replica.deployment(), room, 1);
                }
            }
        }
    }

    boolean hasZones() {
        return hasZones;
    }

    /** @param deployment null for spare room */
    Counts of(@Nullable DeploymentId deployment) {
        return deployments.getOrDefault(deployment, Counts.NONE);
    }

    void add(@Nullable DeploymentId deployment, Room room, int change) {
        if (deployment != null) {
            Counts counts = deployments.computeIfAbsent(deployment, first -> new Counts());
            counts.byRoom.merge(room, change, (before, more) -> before + more == 0 ? null : before + more);
            if (hasZones) {
                counts.byZone.merge(room.zone, change, Integer::sum);
            }
        }
    }
}
