package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Number of replica hosts that a cluster without pools needs. Tools that add and remove machines read it as a metric.
 *
 * <p>While replicas find no room, hosts are missing: each is taken to be like the present one that holds most of these replicas. Empty hosts do not
 * count then, or a scaler that adds the wrong kind would never stop.
 * Otherwise a host can go if all its replicas fit on others. A replica that declares no resources keeps its host, since
 * it is unknown where else it would fit.
 *
 * @param present hosts that do not leave, whether they can be reached or not
 */
public record NodeDemand(int present, int wanted) {

    /** Replicas that are alike and fit on no host. */
    record Unplaced(ResourceAmounts need, int replicas) {}

    /** The free resources and the replicas of a host, present or to be added. */
    private static final class Room {

        private final ResourceAmounts size;
        private final Map<String, Double> free;
        private final Map<ResourceAmounts, Integer> replicas = new LinkedHashMap<>();
        private boolean mustStay;

        Room(ResourceAmounts resources) {
            this.size = resources;
            this.free = new HashMap<>(resources.amounts());
        }

        static Room of(Host host) {
            Room room = new Room(host.resources());
            room.free.replaceAll((name, amount) -> host.free(name));
            for (Replica replica : host.replicas()) {
                room.replicas.merge(replica.held(), 1, Integer::sum);
                room.mustStay |= replica.held().amounts().isEmpty();
            }
            return room;
        }

        int fits(ResourceAmounts need) {
            double most = need.amounts().entrySet().stream()
                    .mapToDouble(amount -> Packing.roomFor(
                            amount.getValue(),
                            free.getOrDefault(amount.getKey(), 0.0),
                            size.amounts().getOrDefault(amount.getKey(), 0.0)))
                    .min()
                    .orElse(Integer.MAX_VALUE);
            return (int) Math.max(0, most);
        }

        /** Places as many of {@code count} replicas as fit, and returns their number. */
        int take(ResourceAmounts need, int count) {
            int taken = Math.min(count, fits(need));
            add(need, -taken);
            return taken;
        }

        private void add(ResourceAmounts need, int times) {
            need.amounts().forEach((name, amount) -> free.merge(name, amount * times, Double::sum));
        }
    }

    private record Move(Room to, ResourceAmounts need, int count) {}

    static NodeDemand of(Collection<Host> hosts, Collection<Unplaced> unplaced) {
        int present = (int) hosts.stream().filter(host -> !host.isLeaving()).count();
        if (unplaced.isEmpty()) {
            return new NodeDemand(present, present - superfluous(hosts));
        }
        int useless = (int) hosts.stream()
                .filter(host -> host.takesReplicas() && host.size() == 0)
                .filter(host -> unplaced.stream().noneMatch(alike -> host.hasRoomFor(alike.need())))
                .count();
        return new NodeDemand(present, present - useless + missing(unplaced, hosts));
    }

    private static int missing(Collection<Unplaced> unplaced, Collection<Host> hosts) {
        List<ResourceAmounts> kinds =
                hosts.stream().map(Host::resources).distinct().toList();
        List<Room> added = new ArrayList<>();
        for (Unplaced alike : unplaced) {
            int left = alike.replicas();
            for (Room room : added) {
                left -= room.take(alike.need(), left);
            }
            while (left > 0) {
                Room next = kinds.stream()
                        .map(Room::new)
                        .max(Comparator.comparingInt(room -> room.fits(alike.need())))
                        .orElseGet(() -> new Room(ResourceAmounts.NONE));
                added.add(next);
                int taken = next.take(alike.need(), left);
                // No known host could take one. One more is counted; its size will show how many are needed.
                left = taken == 0 ? 0 : left - taken;
            }
        }
        return added.size();
    }

    /** Emptiest first. Once one cannot go, those with more replicas are not tried. */
    private static int superfluous(Collection<Host> hosts) {
        List<Room> rooms = hosts.stream()
                .filter(Host::takesReplicas)
                .sorted(Comparator.comparingInt(Host::size))
                .map(Room::of)
                .toList();
        int gone = 0;
        for (int i = 0; i < rooms.size(); i++) {
            if (!rooms.get(i).mustStay) {
                if (!moveAll(rooms.get(i), rooms.subList(i + 1, rooms.size()))) {
                    return gone;
                }
                gone++;
            }
        }
        return gone;
    }

    /** Fills the fullest first, so that others can go as well. */
    private static boolean moveAll(Room from, List<Room> others) {
        List<Move> moves = new ArrayList<>();
        for (Map.Entry<ResourceAmounts, Integer> alike : from.replicas.entrySet()) {
            int left = alike.getValue();
            for (int i = others.size() - 1; i >= 0 && left > 0; i--) {
                int taken = others.get(i).take(alike.getKey(), left);
                if (taken > 0) {
                    moves.add(new Move(others.get(i), alike.getKey(), taken));
                    left -= taken;
                }
            }
            if (left > 0) {
                moves.forEach(move -> move.to().add(move.need(), move.count()));
                return false;
            }
        }
        moves.forEach(move -> move.to().mustStay = true);
        return true;
    }
}
