package io.swell.controller.load.bottleneck;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The CPU use of one deployment's running replicas, as their hosts have measured it. */
public final class ProcessorUse {

    /** From this share of the time on, pauses are also what fills the CPU, the threads and the pools. */
    private static final double PAUSES_THAT_LIMIT = 0.2;

    private final DeploymentId deployment;
    private final List<HostUse> usedUp = new ArrayList<>(0);

    private int hosts;
    private int replicas;
    private int starved;
    private int withoutThreads;
    private int onBusyHosts;
    private int measured;
    private double cpu;
    private int slotLimit;
    private double offeredCpu;
    private double paused;
    private Optional<HostUse> mostPaused = Optional.empty();

    public ProcessorUse(DeploymentId deployment) {
        this.deployment = deployment;
    }

    /** Adds replicas on a host that reports no use. */
    public void add(int count) {
        hosts++;
        replicas += count;
    }

    /** The number of hosts that have its replicas. */
    public int hosts() {
        return hosts;
    }

    /** One of the hosts offers so many processors to replicas. */
    public void offers(double processors) {
        offeredCpu = Math.max(offeredCpu, processors);
    }

    /** The share of the time in which the garbage collector stops its hosts. */
    public double paused() {
        return paused / Math.max(1, hosts);
    }

    public boolean isLimitedByHeap() {
        return paused() > PAUSES_THAT_LIMIT;
    }

    /** The host that its garbage collector stops most; empty if none has reported. */
    public Optional<HostUse> mostPaused() {
        return mostPaused;
    }

    /** What the largest host offers. */
    public double offeredCpu() {
        return offeredCpu;
    }

    /** Adds the replicas on one host. */
    public void add(int count, HostUse host) {
        add(count);
        paused += host.paused();
        if (mostPaused.isEmpty() || host.paused() > mostPaused.get().paused()) {
            mostPaused = Optional.of(host);
        }
        double explained = 0;
        for (HostUse.Share share : host.deployments()) {
            explained += share.cpu();
            if (share.deployment().equals(deployment)) {
                measured += share.replicas();
                cpu += share.cpu();
                starved += share.starved() ? count : 0;
                withoutThreads += share.lacksThreads() ? count : 0;
                slotLimit += share.slotLimit();
            }
        }
        if (host.usedUp()) {
            usedUp.add(host);
            onBusyHosts += explained < host.cpu() / 2 && host.cpu() > 0.75 * host.processors() ? count : 0;
        }
    }

    /** Whether the threads of most replicas compute much, and wait for a processor. */
    public boolean isStarved() {
        return starved > 0 && 2 * starved >= replicas;
    }

    /** Whether the hosts of most replicas have a full default dispatcher. */
    public boolean lacksThreads() {
        return withoutThreads > 0 && 2 * withoutThreads >= replicas;
    }

    /** Whether threads that Swell cannot assign, such as a handler's own pool, use up the hosts of most replicas. */
    public boolean hasBusyHosts() {
        return onBusyHosts > 0 && 2 * onBusyHosts >= replicas;
    }

    /** Its hosts whose processors are used up. */
    public List<HostUse> usedUp() {
        return usedUp;
    }

    /** Processors that a replica uses, on average; 0 if that is too little to be reported. */
    public double cpuPerReplica() {
        return measured == 0 ? 0 : cpu / measured;
    }

    /** Requests at once that the hosts with a limit allow together; 0 if none has one. */
    public int slotLimit() {
        return slotLimit;
    }
}
