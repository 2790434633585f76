package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.controller.fleet.FleetSnapshot.Held;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the replicas of each deployment by zone, so that emptying a node does not undo their spread. */
final class ZoneSpread {

    private record Place(DeploymentId deployment, String zone) {}

    private final Map<Place, Integer> replicas = new HashMap<>();
    private final boolean hasZones;

    ZoneSpread(List<Room> rooms) {
        hasZones = rooms.stream().anyMatch(room -> !zone(room).isEmpty());
        for (Room room : hasZones ? rooms : List.<Room>of()) {
            for (Held replica : requireNonNull(room.host).replicas()) {
                add(replica.deployment(), room, replica.serving() ? 1 : 0);
            }
        }
    }

    /** The rooms in the replica's own zone, and in zones with fewer replicas of its deployment. */
    List<Room> allowed(DeploymentId deployment, Room from, List<Room> rooms) {
        if (!hasZones) {
            return rooms;
        }
        int here = count(deployment, from);
        return rooms.stream()
                .filter(to -> zone(to).equals(zone(from)) || count(deployment, to) < here)
                .toList();
    }

    void move(DeploymentId deployment, Room from, Room to) {
        if (hasZones) {
            add(deployment, from, -1);
            add(deployment, to, 1);
        }
    }

    private int count(DeploymentId deployment, Room room) {
        return replicas.getOrDefault(new Place(deployment, zone(room)), 0);
    }

    private void add(DeploymentId deployment, Room room, int change) {
        replicas.merge(new Place(deployment, zone(room)), change, Integer::sum);
    }

    private static String zone(Room room) {
        return requireNonNull(room.host).node().zone();
    }
}
