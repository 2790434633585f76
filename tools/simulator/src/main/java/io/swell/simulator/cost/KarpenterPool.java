package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.simulator.Agenda;
import io.swell.simulator.Cores;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one pool under Kubernetes' scheduler and Karpenter. Pending pods launch nodes. A node whose pods have fitted elsewhere for
 * a minute is cordoned, and its pods are evicted, of each deployment one at a time.
 */
final class KarpenterPool {

    /** Karpenter's {@code consolidateAfter}. */
    private static final int CONSOLIDATE_AFTER_SECONDS = 60;

    /** An emptied node is paid until its pods and the machine have ended. */
    private static final int NODE_END_SECONDS = 20;

    private static final int NEVER = Integer.MAX_VALUE;

    /** A machine, from its launch. */
    static final class Machine {
        final List<Pod> pods = new ArrayList<>();
        final Cores cores;
        final double[] taken;
        final int readyAt;
        double share;

        Machine(NodePoolConfig pool, Agenda agenda, int readyAt) {
            this.cores = new Cores(Cores.of(pool), agenda);
            this.taken = NodeShare.emptyNode(pool);
            this.readyAt = readyAt;
        }
    }

    /** A pod is pending until it has a machine, and then starts. */
    static final class Pod {
        final PodSet owner;

        @Nullable
        Machine machine;

        int readyAt = NEVER;
        boolean isReady;

        /** In its {@link ServedLoad}, once it is ready. */
        int number;

        Pod(PodSet owner) {
            this.owner = owner;
        }
    }

    /** Of the requests in all its pods. */
    final Agenda agenda = new Agenda();

    private final NodePoolConfig config;
    private final int machineStartSeconds;
    private final List<Machine> open = new ArrayList<>();
    private final List<Pod> pending = new ArrayList<>();
    private final List<Pod> starting = new ArrayList<>();
    private final Deque<Integer> endsAt = new ArrayDeque<>();
    private @Nullable Machine cordoned;
    private @Nullable Machine surplus;
    private int surplusSince = NEVER;
    private boolean hasChanged = true;
    private int launched;

    KarpenterPool(NodePoolConfig config, int machineStartSeconds) {
        this.config = config;
        this.machineStartSeconds = machineStartSeconds;
        while (open.size() < config.minNodes()) {
            open.add(new Machine(config, agenda, 0));
        }
    }

    /** Including those that start or end. */
    int nodes() {
        return open.size() + (cordoned == null ? 0 : 1) + endsAt.size();
    }

    /** Without the nodes that ran when the load began. */
    int launched() {
        return launched;
    }

    void create(Pod pod) {
        pending.add(pod);
        hasChanged = true;
    }

    void delete(Pod pod) {
        Machine machine = pod.machine;
        if (machine == null) {
            pending.remove(pod);
        } else {
            starting.remove(pod);
            machine.pods.remove(pod);
            machine.share -= pod.owner.footprint().share();
            pod.owner.footprint().take(machine.taken, -1);
        }
        hasChanged = true;
    }

    /** Plays one second. At second 0 nodes and pods need no time to start, as the load finds them warm. */
    void step(int now) {
        while (!endsAt.isEmpty() && endsAt.peekFirst() <= now) {
            endsAt.removeFirst();
            hasChanged = true;
        }
        for (int i = open.size() - 1; i >= 0 && open.get(i).readyAt >= now; i--) {
            hasChanged |= open.get(i).readyAt == now;
        }
        evict(now);
        if (hasChanged) {
            hasChanged = false;
            schedule(now);
            launch(now);
            schedule(now);
            surplus = findSurplus(now);
            surplusSince = surplus == null ? NEVER : Math.min(surplusSince, now);
        }
        if (surplus != null && cordoned == null && now - surplusSince >= CONSOLIDATE_AFTER_SECONDS) {
            cordoned = surplus;
            open.remove(surplus);
            hasChanged = true;
        }
        for (int i = starting.size() - 1; i >= 0; i--) {
            if (starting.get(i).readyAt <= now) {
                Pod pod = starting.remove(i);
                pod.owner.started(pod, now);
            }
        }
    }

    private void evict(int now) {
        Machine machine = cordoned;
        if (machine == null) {
            return;
        }
        for (int i = machine.pods.size() - 1; i >= 0; i--) {
            machine.pods.get(i).owner.evict(machine.pods.get(i), now);
        }
        if (machine.pods.isEmpty()) {
            cordoned = null;
            endsAt.add(now + NODE_END_SECONDS);
        }
    }

    /** The scheduler's default takes the node that is least allocated. */
    private void schedule(int now) {
        for (Pod pod : pending) {
            NodeShare footprint = pod.owner.footprint();
            Machine best = null;
            for (Machine each : open) {
                if (each.readyAt <= now && footprint.fits(each.taken) && (best == null || each.share < best.share)) {
                    best = each;
                }
            }
            if (best != null) {
                pod.machine = best;
                pod.readyAt = now == 0 ? 0 : now + pod.owner.startSeconds();
                best.pods.add(pod);
                best.share += footprint.share();
                footprint.take(best.taken, 1);
                starting.add(pod);
            }
        }
        pending.removeIf(pod -> pod.machine != null);
    }

    /** Launches nodes for the pending pods that fit on none of those that are starting. */
    private void launch(int now) {
        if (pending.isEmpty()) {
            return;
        }
        List<double[]> planned = roomWithout(null);
        for (NodeShare footprint : largestFirst(pending)) {
            if (!footprint.takeFirst(planned) && nodes() < config.maxNodes()) {
                open.add(new Machine(config, agenda, now == 0 ? 0 : now + machineStartSeconds));
                launched += now == 0 ? 0 : 1;
                planned.add(NodeShare.emptyNode(config));
                footprint.take(planned.getLast(), 1);
            }
        }
    }

    /** The emptiest node that the others can do without, even when the pods that are on their way have arrived. */
    private @Nullable Machine findSurplus(int now) {
        if (open.size() <= config.minNodes()) {
            return null;
        }
        List<Pod> homeless = new ArrayList<>(pending);
        homeless.addAll(cordoned == null ? List.of() : cordoned.pods);
        if (!hasANodeOfRoom(homeless)) {
            return null;
        }
        List<Machine> emptiestFirst = open.stream()
                .filter(each -> each.readyAt <= now)
                .sorted(Comparator.comparingDouble(each -> each.share))
                .toList();
        for (Machine candidate : emptiestFirst) {
            List<Pod> moving = new ArrayList<>(homeless);
            moving.addAll(candidate.pods);
            List<double[]> room = roomWithout(candidate);
            if (largestFirst(moving).stream().allMatch(footprint -> footprint.takeFirst(room))) {
                return candidate;
            }
        }
        return null;
    }

    /** Most of the time the sums already show that no node can go. */
    private boolean hasANodeOfRoom(List<Pod> homeless) {
        double[] sum = NodeShare.emptyNode(config);
        homeless.forEach(pod -> pod.owner.footprint().take(sum, 1));
        for (int resource = 0; resource < sum.length; resource++) {
            for (Machine each : open) {
                sum[resource] += each.taken[resource];
            }
            if (sum[resource] > open.size() - 1 + 1e-6) {
                return false;
            }
        }
        return true;
    }

    private List<double[]> roomWithout(@Nullable Machine left) {
        List<double[]> room = new ArrayList<>();
        for (Machine each : open) {
            if (each != left) {
                room.add(each.taken.clone());
            }
        }
        return room;
    }

    private static List<NodeShare> largestFirst(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.owner.footprint())
                .sorted(Comparator.comparingDouble(each -> -each.share()))
                .toList();
    }
}
