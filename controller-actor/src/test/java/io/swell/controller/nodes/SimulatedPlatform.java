package io.swell.controller.nodes;

import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.State;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The platform of one pool in virtual time. Like a ReplicaSet, it keeps as many nodes as are ordered. */
final class SimulatedPlatform {

    /** What becomes of new nodes. */
    enum Fate {
        JOIN,
        /** Listed with a problem, for ever. */
        CRASH_LOOP,
        /** Gone after two seconds, with their order. */
        EXIT,
        /** Run, and never join. */
        ISOLATED,
        /** Join as nodes of version 0.2. */
        OLDER,
        /** Join, and no replica starts on them. */
        SICK,
        /** Join under another id than they are listed with. */
        MISNAMED
    }

    static final class Machine {
        final String id;
        final Fate fate;
        final long createdMicros;
        long endsMicros = Long.MAX_VALUE;
        /** Whether its process stays away. */
        boolean isFrozen;

        @Nullable
        SimulatedHost host;

        Machine(String id, Fate fate, long createdMicros) {
            this.id = id;
            this.fate = fate;
            this.createdMicros = createdMicros;
        }

        boolean isEnding() {
            return endsMicros != Long.MAX_VALUE;
        }
    }

    final NodePoolConfig pool;
    final Map<String, Machine> machines = new LinkedHashMap<>();
    final Map<String, Boolean> protections = new HashMap<>();
    /** Nodes that were removed while they had a replica. */
    final List<String> removedBusy = new ArrayList<>();

    ResourceAmounts offered;
    long startMicros = 10 * Times.SECOND;
    Fate fate = Fate.JOIN;
    /** For how many more nodes; later ones join. */
    int fateLasts = Integer.MAX_VALUE;

    int quota = Integer.MAX_VALUE;
    String managedBy = "";

    /** The group's own limits, which it lists. */
    int minimum;

    int maximum = NodeListing.NO_MAXIMUM;

    /** It refuses a higher count, and does not list that limit. */
    int refusesAbove = Integer.MAX_VALUE;

    /** The pool that new nodes name. */
    String nameOnNodes;
    /** Why every call fails; empty if calls work. */
    String outage = "";

    int ordered;
    /** All orders so far. */
    int orders;

    private int created;

    SimulatedPlatform(NodePoolConfig pool) {
        this.pool = pool;
        this.offered = pool.resources();
        this.nameOnNodes = pool.name();
    }

    NodeListing list(long now) {
        List<NodeListing.Node> nodes = new ArrayList<>();
        for (Machine machine : machines.values()) {
            if (machine.isEnding()) {
                nodes.add(new NodeListing.Node(machine.id, State.ENDING));
            } else if (machine.fate == Fate.CRASH_LOOP || machine.fate == Fate.EXIT) {
                nodes.add(new NodeListing.Node(machine.id, State.STARTING, "exit code 1"));
            } else {
                nodes.add(new NodeListing.Node(
                        machine.id, now - machine.createdMicros >= startMicros / 2 ? State.RUNNING : State.STARTING));
            }
        }
        return new NodeListing(
                ordered, nodes, ordered > quota ? "exceeded quota: pods" : "", managedBy, minimum, maximum);
    }

    void growTo(int count, long now) {
        orders += Math.max(0, count - ordered);
        ordered = Math.max(ordered, count);
        create(now);
    }

    void cancelOrders(int count) {
        ordered = Math.min(ordered, Math.max(count, live()));
    }

    void remove(String id, long now) {
        Machine machine = machines.get(id);
        if (machine != null && !machine.isEnding()) {
            if (machine.host != null && !machine.host.replicas.isEmpty()) {
                removedBusy.add(id);
            }
            ordered -= ordered >= live() ? 1 : 0;
            end(machine, now + 2 * Times.SECOND);
        }
    }

    /** SIGTERM; the process is killed at that time. */
    void end(Machine machine, long atMicros) {
        machine.endsMicros = atMicros;
        if (machine.host != null) {
            machine.host.leaving = true;
        }
    }

    int live() {
        return (int) machines.values().stream()
                .filter(machine -> !machine.isEnding())
                .count();
    }

    private void create(long now) {
        while (live() < Math.min(ordered, quota)) {
            String id = pool.name() + "-" + ++created;
            machines.put(id, new Machine(id, fateLasts-- > 0 ? fate : Fate.JOIN, now));
        }
    }

    void advance(long now) {
        for (Machine machine : List.copyOf(machines.values())) {
            long age = now - machine.createdMicros;
            boolean exits = machine.fate == Fate.EXIT && !machine.isEnding() && age >= 2 * Times.SECOND;
            ordered -= exits && ordered >= live() ? 1 : 0;
            if (exits || now >= machine.endsMicros) {
                machines.remove(machine.id);
            } else if (machine.host == null
                    && !machine.isEnding()
                    && age >= startMicros
                    && !machine.isFrozen
                    && List.of(Fate.JOIN, Fate.OLDER, Fate.SICK, Fate.MISNAMED).contains(machine.fate)) {
                String id = machine.fate == Fate.MISNAMED ? "host-of-" + machine.id : machine.id;
                machine.host = new SimulatedHost(nameOnNodes, id, now, offered);
                machine.host.isSick = machine.fate == Fate.SICK;
                machine.host.isOlder = machine.fate == Fate.OLDER;
            }
        }
        create(now);
    }
}
