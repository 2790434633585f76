package io.swell.simulator.cost;

import io.swell.simulator.cost.KarpenterPool.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The pods of one Kubernetes Deployment, and the requests that its Service sends them. */
final class PodSet {

    private final HomedLoad load;
    private final NodeShare footprint;
    private final KarpenterPool pool;
    private final int startSeconds;
    private final ServedLoad queue;
    private final PodScaling scaling;
    /** Oldest first. */
    private final List<Pod> pods = new ArrayList<>();

    private int ready;

    /** @param requested the share of a replica's declared CPU that a pod requests */
    PodSet(HomedLoad load, double requested, KarpenterPool pool, PodScaling.Setting setting, int startSeconds) {
        this.load = load;
        this.pool = pool;
        this.startSeconds = startSeconds;
        this.footprint = load.footprint().withCpu(requested);
        this.queue = load.served(requested, setting.routing(), pool.agenda);
        this.scaling = new PodScaling(setting, load.load().conditions(), queue);
        resize(scaling.initialPods(), 0);
    }

    NodeShare footprint() {
        return footprint;
    }

    /** From the binding of a pod until it is ready. */
    int startSeconds() {
        return startSeconds;
    }

    void sync(int now) {
        resize(scaling.sync(now, pods.size(), ready), now);
    }

    private void resize(int wanted, int now) {
        while (pods.size() < wanted) {
            Pod pod = new Pod(this);
            pods.add(pod);
            pool.create(pod);
        }
        while (pods.size() > wanted) {
            delete(victim(), now);
        }
    }

    /** As a ReplicaSet chooses: pending, then not ready, then from the node with most pods of the set, then the newest. */
    private Pod victim() {
        Pod victim = pods.getFirst();
        int highest = -1;
        for (Pod pod : pods) {
            int rank = 0;
            if (pod.machine == null) {
                rank = Integer.MAX_VALUE;
            } else if (!pod.isReady) {
                rank = Integer.MAX_VALUE - 1;
            } else {
                for (Pod neighbour : pod.machine.pods) {
                    rank += neighbour.owner == this ? 1 : 0;
                }
            }
            if (rank >= highest) {
                highest = rank;
                victim = pod;
            }
        }
        return victim;
    }

    private void delete(Pod pod, int now) {
        pods.remove(pod);
        pool.delete(pod);
        if (pod.isReady) {
            ready--;
            queue.remove(pod.number, now);
        }
    }

    void started(Pod pod, int now) {
        pod.isReady = true;
        ready++;
        pod.number = queue.add(Objects.requireNonNull(pod.machine).cores, now);
    }

    /** Replaces the pod, unless a disruption budget of {@code maxUnavailable: 1} forbids it. */
    void evict(Pod pod, int now) {
        if (ready == pods.size()) {
            delete(pod, now);
            resize(pods.size() + 1, now);
        }
    }

    int lateSoFar() {
        return queue.lateSoFar();
    }

    /** Ends the run, once the last request has arrived. */
    Lateness finish(double seconds) {
        return Lateness.of(
                load.load(), queue.finish(seconds + load.load().conditions().sloSeconds() + 1));
    }
}
