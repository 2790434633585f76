package io.swell.replica.processors;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Limits the concurrency of deployments while the CPU is saturated, so that few threads wait for a processor. With a hundred of them,
 * every garbage collection waits for each, heartbeats come late, and all deployments of the node suffer, while no more work gets done.
 *
 * <p>When too many wait, deployments that use more than they declare get a limit on their requests at once. Each reading
 * moves the limit so that a few threads per processor stay runnable, which keeps the processors busy. Requests that
 * mostly wait for something else thus keep their slots.
 *
 * <p>A deployment that bursts is limited much sooner, if it delays neighbours that stay within their usual use. It then gets the processors
 * that they leave, and its further requests wait at their callers or go to other nodes.
 *
 * <p>While a busy process admits a node, one thread per processor may compute. The admission runs cold code on one thread at a time, which
 * gets only its share beside the others. Pure; one thread only.
 */
public final class ProcessorGuard {

    /** Waiting threads per processor from which deployments are limited. */
    private static final double CROWDED = 8;

    /** Share of the processors that replicas must use for that. With less, other processes are the cause, and limits only harm. */
    private static final double COMPUTING = 0.15;

    /** Runnable threads per processor that limits aim for. */
    private static final double RUNNABLE = 4;

    /** Share of its processors from which a process is busy. */
    private static final double BUSY = 0.9;

    /** Readings over which a deployment's usual use is averaged: long enough for a node to start. */
    private static final int USUAL_READINGS = 600;

    /** Share of the processors by which a deployment that bursts exceeds its usual use. */
    private static final double BURST = 0.25;

    /** For so many readings after a node was last expected, its first replicas start. */
    private static final int ADMISSION_READINGS = 5;

    /** A thread that computes job after job is runnable for all but this share of the time. */
    private static final double BETWEEN_JOBS = 0.3;

    private static final double WEIGHT = HostUse.READING_WEIGHT;

    private static final double LEAST_REPORTED_CPU = 0.02;
    private static final double LEAST_REPORTED_CALLS = 0.1;

    /** They take up to 64 KiB of a message. */
    private static final int MOST_REPORTED = 300;

    /**
     * One deployment on this host.
     *
     * @param slots of all its replicas; 0 if they cannot be limited
     * @param measuredSlots of each, with {@code max-ongoing-requests = auto}; otherwise 0
     * @param ongoing requests in them, on average
     * @param declared its replicas' share of the processors that the host offers, from 0 to 1
     */
    public record Tenant(
            DeploymentId deployment,
            int replicas,
            int slots,
            int measuredSlots,
            double ongoing,
            double declared,
            ThreadGauge.Reading threads) {}

    private static final class Followed {
        final Lasting starved = new Lasting();
        int replicas;
        int measuredSlots;
        double cpu;
        double calls;
        double waiting;

        /** 0 for none. */
        int limit;

        boolean isNotable() {
            return cpu >= LEAST_REPORTED_CPU || calls >= LEAST_REPORTED_CALLS;
        }
    }

    /** A condition that counts once it has held for five readings in a row, and until it has failed for ten. */
    private static final class Lasting {
        boolean holds;
        int against;

        void observe(boolean now) {
            against = now == holds ? 0 : against + 1;
            if (against >= (holds ? 10 : 5)) {
                holds = now;
                against = 0;
            }
        }
    }

    private final boolean mayLimit;
    private final Lasting usedUp = new Lasting();
    private Map<DeploymentId, Followed> followed = Map.of();
    private final Map<DeploymentId, Double> usual = new HashMap<>();
    private int readings;
    private int admissionReadings;
    private double cpu;

    /** @param mayLimit false to measure only */
    public ProcessorGuard(boolean mayLimit) {
        this.mayLimit = mayLimit;
    }

    /** To be called each second while a node is expected. */
    public void makeRoomForAdmission() {
        admissionReadings = ADMISSION_READINGS;
    }

    /** Whether the present limits are for an admission, and say nothing about the deployments. */
    public boolean makesRoom() {
        return admissionReadings > 0;
    }

    /** Whether a process has used nearly all its processors. */
    public static boolean isBusy(ProcessGauge.Reading process) {
        return process.cpu() >= BUSY * process.processors();
    }

    /** Takes in the readings of about a second, and returns the use for the controller. Deployments that are left out lose their limit. */
    public HostUse observe(ProcessGauge.Reading process, List<Tenant> tenants) {
        double whole = Math.ceil(process.processors());
        double waiting =
                tenants.stream().mapToDouble(each -> each.threads().waiting()).sum();
        long contenders =
                tenants.stream().filter(each -> each.threads().waiting() >= 0.5).count();
        boolean admits = makesRoom() && isBusy(process);
        double aim =
                admits ? whole - BETWEEN_JOBS : Math.max(whole, RUNNABLE * whole / (double) Math.max(1, contenders));
        boolean computes =
                tenants.stream().mapToDouble(each -> each.threads().cpu()).sum() >= COMPUTING * process.processors();
        List<Tenant> culprits = mayLimit && computes && (admits || waiting > CROWDED * whole)
                ? culprits(tenants, aim, process)
                : List.of();

        Map<DeploymentId, Double> yielding = mayLimit && computes ? yielding(tenants, process) : Map.of();
        learnUsualUse(tenants);

        Map<DeploymentId, Followed> next = new HashMap<>();
        for (Tenant tenant : tenants) {
            Followed its = followed.getOrDefault(tenant.deployment(), new Followed());
            ThreadGauge.Reading threads = tenant.threads();
            its.replicas = tenant.replicas();
            its.cpu += WEIGHT * (threads.cpu() - its.cpu);
            its.calls += WEIGHT * (tenant.ongoing() - its.calls);
            its.waiting += WEIGHT * (threads.waiting() - its.waiting);
            its.measuredSlots = tenant.measuredSlots();
            boolean isBystander = isBystander(tenant, process);
            its.starved.observe(isStarved(tenant, process));
            boolean isCulprit = culprits.contains(tenant) || yielding.containsKey(tenant.deployment());
            if (its.limit > 0 || (isCulprit && !isBystander && tenant.slots() > 0)) {
                double itsAim = Math.min(aim, yielding.getOrDefault(tenant.deployment(), aim));
                its.limit = nextLimit(its.limit, tenant, computes && !isBystander ? itsAim : Double.POSITIVE_INFINITY);
            }
            next.put(tenant.deployment(), its);
        }
        followed = next;
        if (admissionReadings > 0 && --admissionReadings == 0) {
            followed.values().forEach(its -> its.limit = 0);
        }
        cpu += WEIGHT * (process.cpu() - cpu);
        usedUp.observe(isBusy(process) || tenants.stream().anyMatch(each -> isStarved(each, process)));
        return new HostUse(
                process.processors(), rounded(cpu), usedUp.holds, process.heapMib(), process.maxHeapMib(), shares());
    }

    /**
     * The deployments whose bursts must leave room for their neighbours, each with the threads that it may keep runnable. A burst shows
     * in the CPU that is used: the threads of a delayed neighbour pile up too.
     */
    private Map<DeploymentId, Double> yielding(List<Tenant> tenants, ProcessGauge.Reading process) {
        List<Tenant> bursting = new ArrayList<>();
        ThreadGauge.Reading neighbours = ThreadGauge.Reading.IDLE;
        double waiting = 0;
        boolean hasNeighbours = false;
        for (Tenant tenant : tenants) {
            Followed its = followed.get(tenant.deployment());
            double used = its == null ? 0 : its.cpu;
            waiting += tenant.threads().waiting();
            if (used > usual.getOrDefault(tenant.deployment(), 0.0) + BURST * process.processors()) {
                bursting.add(tenant);
            } else {
                hasNeighbours |= its != null && its.isNotable();
                neighbours = neighbours.plus(
                        new ThreadGauge.Reading(used, tenant.threads().waiting()));
            }
        }
        double whole = Math.ceil(process.processors());
        boolean areDelayed = isBusy(process) && waiting >= whole && neighbours.waiting() > neighbours.cpu() / 2;
        double left = (process.processors() - neighbours.cpu()) / Math.max(1, bursting.size());
        Map<DeploymentId, Double> aims = new HashMap<>();
        for (Tenant tenant : hasNeighbours ? bursting : List.<Tenant>of()) {
            double itsAim = Math.ceil(Math.max(1, Math.max(left, usual.getOrDefault(tenant.deployment(), 0.0))));
            if (limit(tenant.deployment()).isPresent()
                    || (areDelayed && tenant.threads().runnable() > itsAim)) {
                aims.put(tenant.deployment(), itsAim);
            }
        }
        return aims;
    }

    /** A new node takes the plain mean of what it has seen. */
    private void learnUsualUse(List<Tenant> tenants) {
        readings = Math.min(USUAL_READINGS, readings + 1);
        usual.values().removeIf(mean -> mean < 1e-6);
        usual.replaceAll((deployment, mean) -> mean - mean / readings);
        tenants.forEach(each -> usual.merge(each.deployment(), each.threads().cpu() / readings, Double::sum));
    }

    /** Whether its calls wait for something else, in a process that is half idle: other processes then crowd the machine. */
    private static boolean isBystander(Tenant tenant, ProcessGauge.Reading process) {
        double blocked = tenant.ongoing() - tenant.threads().runnable();
        return process.cpu() < process.processors() / 2
                && blocked
                        > Math.max(tenant.ongoing() / 4, 10 * tenant.threads().cpu());
    }

    /** Unless the process is busy, other processes cause the wait. That counts only if it is much of the requests' time. */
    private static boolean isStarved(Tenant tenant, ProcessGauge.Reading process) {
        ThreadGauge.Reading threads = tenant.threads();
        return threads.waiting() >= Math.ceil(process.processors())
                && threads.cpu() >= process.cpu() / 3
                && (isBusy(process) || threads.waiting() >= tenant.ongoing() / 3.0);
    }

    /** If none uses more than it declares, the node must still be protected from those with many threads. */
    private static List<Tenant> culprits(List<Tenant> tenants, double aim, ProcessGauge.Reading process) {
        List<Tenant> crowding =
                tenants.stream().filter(each -> each.threads().runnable() > aim).toList();
        List<Tenant> overusing = crowding.stream()
                .filter(each -> each.threads().cpu() > each.declared() * process.processors())
                .toList();
        return overusing.isEmpty() ? crowding : overusing;
    }

    private static int nextLimit(int limit, Tenant tenant, double aim) {
        double runnable = tenant.threads().runnable();
        if (runnable < aim) {
            int raised = limit + 1 + (runnable < aim / 2 ? limit : limit / 8);
            return raised >= tenant.slots() ? 0 : raised;
        }
        int lowered = (int) Math.ceil(Math.max(aim, tenant.ongoing() * aim / runnable));
        return limit == 0 ? lowered : Math.min(limit, lowered);
    }

    private List<HostUse.Share> shares() {
        return followed.entrySet().stream()
                .filter(each -> each.getValue().isNotable())
                .map(each -> new HostUse.Share(
                        each.getKey(),
                        each.getValue().replicas,
                        Math.max(0.001, rounded(each.getValue().cpu)),
                        each.getValue().starved.holds,
                        each.getValue().limit,
                        rounded(each.getValue().calls),
                        rounded(each.getValue().waiting),
                        each.getValue().measuredSlots))
                .sorted(Comparator.comparingDouble(HostUse.Share::cpu).reversed())
                .limit(MOST_REPORTED)
                .toList();
    }

    private static double rounded(double processors) {
        return Math.round(processors * 1_000) / 1_000.0;
    }

    /** Whether it has a past that later readings continue, even if its threads are idle now. */
    public boolean follows(DeploymentId deployment) {
        Followed its = followed.get(deployment);
        return its != null && (its.limit > 0 || its.starved.holds || its.isNotable());
    }

    /** The most requests at once of a deployment; empty without a limit. */
    public OptionalInt limit(DeploymentId deployment) {
        Followed its = followed.get(deployment);
        return its == null || its.limit == 0 ? OptionalInt.empty() : OptionalInt.of(its.limit);
    }

    /**
     * Divides a limit among replicas. Slots stay where requests run, or long requests would pile up while their slots move
     * on. Free ones are spread evenly.
     *
     * @param ongoing requests of each replica
     * @param first the replica that is served first; another one each time, so that each gets its turn
     */
    public static int[] divide(int limit, int[] ongoing, int first) {
        int[] slots = new int[ongoing.length];
        int left = limit;
        for (int i = 0; i < slots.length; i++) {
            int replica = (first + i) % slots.length;
            slots[replica] = Math.min(left, ongoing[replica]);
            left -= slots[replica];
        }
        for (int level = 0; left > 0 && slots.length > 0; level++) {
            for (int i = 0; i < slots.length && left > 0; i++) {
                int replica = (first + i) % slots.length;
                if (slots[replica] == level) {
                    slots[replica]++;
                    left--;
                }
            }
        }
        return slots;
    }
}
