package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.id.ProcessId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The <i>homes</i> of a deployment: the nodes whose routers have messages that only an actor on that node can take. */
public final class Homes {

    /** A node that has sent no such message for so long gets its actor again with the next one. */
    private static final long HOME_MICROS = 180_000_000;

    /** Routers report a backlog every second. */
    private static final long BACKLOG_MICROS = 3_000_000;

    /** A node's routers may have several handles, which report in turn. So a smaller backlog only replaces one of that age. */
    private static final long FRESH_MICROS = 1_500_000;

    /**
     * The messages that wait for the actors of a home.
     *
     * @param share of all waiting messages of the deployment
     * @param isOverdue whether they have waited long enough to take actors from other nodes
     */
    public record Backlog(int messages, double share, boolean isOverdue) {
        static final Backlog NONE = new Backlog(0, 0, false);
    }

    private static final class Home {
        long heardMicros;
        Backlog backlog = Backlog.NONE;
        long backlogMicros;

        long dueMicros() {
            return backlog.messages() > 0 ? backlogMicros + BACKLOG_MICROS : heardMicros + HOME_MICROS;
        }
    }

    /** Most of ten thousand deployments have none. */
    private Map<ProcessId, Home> homes = Map.of();

    public void note(ProcessId node, Backlog backlog, long now) {
        homes = homes.isEmpty() ? new LinkedHashMap<>() : homes;
        Home home = homes.computeIfAbsent(node, _ -> new Home());
        home.heardMicros = now;
        if (backlog.messages() >= home.backlog.messages() || now - home.backlogMicros >= FRESH_MICROS) {
            home.backlog = backlog;
            home.backlogMicros = now;
        }
    }

    /** Forgets what has not been repeated. */
    public void advance(long now) {
        if (now >= dueMicros()) {
            homes.values().stream()
                    .filter(home -> now - home.backlogMicros >= BACKLOG_MICROS)
                    .forEach(home -> home.backlog = Backlog.NONE);
            homes.values().removeIf(home -> now - home.heardMicros >= HOME_MICROS);
        }
    }

    public long dueMicros() {
        return homes.values().stream().mapToLong(Home::dueMicros).min().orElse(Micros.NEVER);
    }

    public Set<ProcessId> nodes() {
        return homes.keySet();
    }

    /** The actors that a node should have: none unless it is a home, else one, or its backlog's share of the needed ones. */
    public int wanted(ProcessId node, int needed) {
        Home home = homes.get(node);
        return home == null ? 0 : Math.max(1, Math.min(home.backlog.messages(), (int) (needed * home.backlog.share())));
    }

    public boolean isOverdue(ProcessId node) {
        Home home = homes.get(node);
        return home != null && home.backlog.isOverdue();
    }

    /** The share of the waiting messages that any node could take. */
    double mobileShare() {
        return Math.max(
                0,
                1
                        - homes.values().stream()
                                .mapToDouble(home -> home.backlog.share())
                                .sum());
    }
}
