package io.swell.controller.fleet.hosts;

import io.swell.controller.fleet.hosts.HostChanges.Reception;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * All replica hosts that have reported, and whether others are still expected: a new controller must not count their
 * replicas as missing. See docs/development/adr/0007-what-survives-a-handover.md.
 */
public final class Hosts {

    /** So many controller nodes keep a majority when one fails. A pool may remove younger ones, so that all its nodes can be alike. */
    private static final int KEPT_CONTROLLER_NODES = 3;

    /** Number of removed processes that are remembered, so that a late report does not bring one back. */
    private static final int REMEMBERED_GONE = 1_000;

    /** Why a new host gets no replicas with a handler that another host lacks. */
    private static final String UNCHECKED = "it has not answered yet whether it has the handler";

    private final Map<ProcessId, Host> hosts = new TreeMap<>();
    private final Set<ProcessId> unreachable = new HashSet<>();
    private final Set<ProcessId> gone = new LinkedHashSet<>();
    private final Map<ProcessId, Integer> upNumbers = new HashMap<>();

    /** The oldest first. */
    private final List<ProcessId> mayRunController = new ArrayList<>();

    /** Also of hosts whose first report is still to come. */
    private final Map<ProcessId, HostUse> uses = new HashMap<>();

    private final Set<ProcessId> usedUp = new HashSet<>();
    private final long patienceMicros;
    private long settledAtMicros;
    private NodeSupply supply = NodeSupply.NONE;
    private Map<String, Double> largest = Map.of();

    /** The members that may run replicas; null until the first is named. */
    private @Nullable Set<ProcessId> expected;

    private boolean complete;
    private @Nullable ProcessId controller;

    /** @param patienceMicros missing hosts are given up when none has been found or has reported for so long */
    public Hosts(long patienceMicros, long now) {
        this.patienceMicros = patienceMicros;
        keepWaiting(now);
    }

    /** Restarts the wait for missing hosts. A cold controller needs many seconds to read the inventories of a large cluster. */
    public void keepWaiting(long now) {
        settledAtMicros = Micros.after(now, patienceMicros);
    }

    public void expect(Set<ProcessId> processes) {
        if (expected == null) {
            expected = new HashSet<>();
        }
        processes.stream().filter(process -> !isGone(process)).forEach(expected::add);
    }

    public boolean isExpected(ProcessId process) {
        return expected != null && expected.contains(process);
    }

    /**
     * Whether every expected host has reported or is gone, or the time to wait has passed. Once true, it stays true.
     */
    public boolean isComplete(long now) {
        if (!complete) {
            complete = now >= settledAtMicros || haveAllReported();
        }
        return complete;
    }

    /** Whether that holds now. If no host is known to be a member, it does once the time to wait has passed. */
    public boolean haveAllReported() {
        return expected == null ? complete : hosts.keySet().containsAll(expected);
    }

    /** Hosts that have reported or are expected to. */
    public int members() {
        return Math.max(hosts.size(), expected == null ? 0 : expected.size());
    }

    public void setSupply(NodeSupply pools) {
        supply = pools;
    }

    public NodeSupply supply() {
        return supply;
    }

    /** To be called before the process reports. */
    public void mayRunController(ProcessId process) {
        if (!mayRunController.contains(process)) {
            mayRunController.add(process);
            sortControllerNodes();
        }
    }

    private void sortControllerNodes() {
        mayRunController.sort(Comparator.comparingInt(process -> upNumbers.getOrDefault(process, Host.NOT_UP)));
    }

    public void setUpNumber(ProcessId process, int upNumber) {
        upNumbers.put(process, upNumber);
        sortControllerNodes();
        Host host = hosts.get(process);
        if (host != null) {
            host.setUpNumber(upNumber);
        }
    }

    public void runsController(ProcessId process) {
        controller = process;
    }

    /** What the cluster loses with that process: 2 for the controller, 1 for a node that may run it, or 0. */
    public int stake(ProcessId process) {
        return process.equals(controller) ? 2 : mayRunController.contains(process) ? 1 : 0;
    }

    public HostKind kindOf(Host host) {
        int older = mayRunController.indexOf(host.id());
        boolean stays = older >= 0
                && (older < KEPT_CONTROLLER_NODES || host.node().pool().isEmpty());
        return stays ? HostKind.MAY_RUN_CONTROLLER : HostKind.PLAIN;
    }

    /** Their {@linkplain #kindOf kinds} depend on each other's ages. */
    public List<Host> controllerNodes() {
        return mayRunController.stream()
                .map(hosts::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** By version, why the host has said that its replicas cannot start there. */
    public static Map<String, String> refusedBy(Host host) {
        return host.unable().isEmpty()
                ? Map.of()
                : host.unable().entrySet().stream()
                        .filter(version -> !version.getValue().equals(UNCHECKED))
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public boolean wasComplete() {
        return complete;
    }

    public long settledAtMicros() {
        return complete ? Micros.NEVER : settledAtMicros;
    }

    /** Whether a report is taken in. The first one of a host must be an inventory. */
    public Reception receive(HostChanges changes) {
        Host host = hosts.get(changes.host());
        long held = host == null ? HostChanges.EVERYTHING : host.sequence();
        if (isGone(changes.host()) || changes.sequence() <= held) {
            return Reception.KNOWN;
        }
        return changes.base() <= held ? Reception.NEWS : Reception.BASELESS;
    }

    public Host reported(ProcessId process) {
        Host known = hosts.get(process);
        if (known != null) {
            return known;
        }
        Host host = new Host(process, !unreachable.contains(process));
        hosts.values()
                .forEach(other -> other.unable().keySet().forEach(version -> host.checked(Map.of(version, UNCHECKED))));
        host.setUse(uses.get(process));
        host.setUpNumber(upNumbers.getOrDefault(process, Host.NOT_UP));
        hosts.put(process, host);
        return host;
    }

    /** Takes in what a host has registered, and returns whether that is new. Hosts with equal handlers share one object. */
    public boolean registered(Host host, RegisteredHandlers handlers) {
        if (handlers.equals(host.handlers())) {
            return false;
        }
        host.setHandlers(hosts.values().stream()
                .map(Host::handlers)
                .filter(handlers::equals)
                .findFirst()
                .orElse(handlers));
        return true;
    }

    /** How many hosts have not registered the handler. */
    public int without(Code code) {
        return (int) hosts.values().stream()
                .filter(host -> code.isMissingIn(host.handlers()))
                .count();
    }

    /** Whether there are hosts, and none of them has registered the handler. */
    public boolean allLack(Code code) {
        return !hosts.isEmpty() && hosts.values().stream().allMatch(host -> code.isMissingIn(host.handlers()));
    }

    /** Takes in what a host has measured, and returns whether its processors have become used up or free. */
    public boolean used(ProcessId process, HostUse use) {
        if (isGone(process)) {
            return false;
        }
        uses.put(process, use);
        Host host = hosts.get(process);
        if (host != null) {
            host.setUse(use);
        }
        return use.usedUp() ? usedUp.add(process) : usedUp.remove(process);
    }

    /** Whether a host's processors are used up; if not, no deployment is starved. */
    public boolean anyIsUsedUp() {
        return !usedUp.isEmpty();
    }

    /** Returns the host if it has reported and its reachability changed. */
    public @Nullable Host setReachable(ProcessId process, boolean reachable) {
        if (isGone(process) || !(reachable ? unreachable.remove(process) : unreachable.add(process))) {
            return null;
        }
        Host host = hosts.get(process);
        if (host != null) {
            host.setReachable(reachable);
        }
        return host;
    }

    /** Removes a host, and returns it if it had reported. */
    public @Nullable Host remove(ProcessId process) {
        if (expected != null) {
            expected.remove(process);
        }
        unreachable.remove(process);
        mayRunController.remove(process);
        upNumbers.remove(process);
        uses.remove(process);
        usedUp.remove(process);
        gone.add(process);
        if (gone.size() > REMEMBERED_GONE) {
            gone.remove(gone.iterator().next());
        }
        return hosts.remove(process);
    }

    /** Whether the largest amount of a resource on any host has changed since the last call. */
    public boolean largestChanged() {
        Map<String, Double> now = new HashMap<>();
        hosts.values()
                .forEach(host ->
                        host.resources().amounts().forEach((name, amount) -> now.merge(name, amount, Math::max)));
        boolean changed = !now.equals(largest);
        largest = now;
        return changed;
    }

    /** By host, why replicas of that version cannot start there. */
    public Map<ProcessId, String> unable(String version) {
        Map<ProcessId, String> unable = new TreeMap<>();
        hosts.forEach((id, host) -> {
            String why = host.unable().get(version);
            if (why != null) {
                unable.put(id, why);
            }
        });
        return unable;
    }

    /** Why these resources fit on no host, even an empty one; blank if they fit one or a pool, or while no host is known. */
    public String whyNeverFits(ResourceAmounts need) {
        if (hosts.isEmpty() || supply.fits(need)) {
            return "";
        }
        return new TreeMap<>(need.amounts())
                .entrySet().stream()
                        .filter(amount -> amount.getValue() > largest.getOrDefault(amount.getKey(), 0.0))
                        .map(amount -> "each needs %s, the largest of %d nodes has %s"
                                .formatted(
                                        Packing.words(Map.of(amount.getKey(), amount.getValue())),
                                        hosts.size(),
                                        Packing.words(
                                                Map.of(amount.getKey(), largest.getOrDefault(amount.getKey(), 0.0)))))
                        .reduce((one, other) -> one + "; " + other)
                        .orElse("");
    }

    /** Whether a host that takes replicas of that code, or a pool, has these resources in all. */
    public boolean anyCouldHold(ResourceAmounts need, Code code) {
        return hosts.values().stream()
                        .anyMatch(host -> host.takesReplicas() && !host.rejects(code) && host.couldHold(need))
                || supply.fits(need);
    }

    /** Null if the process has not reported. */
    public @Nullable Host find(ProcessId process) {
        return hosts.get(process);
    }

    public boolean hasReported(ProcessId process) {
        return hosts.containsKey(process);
    }

    /** On all hosts together. */
    public int replicas() {
        return hosts.values().stream().mapToInt(Host::size).sum();
    }

    /** In order of process. */
    public Collection<Host> all() {
        return hosts.values();
    }

    private boolean isGone(ProcessId process) {
        return gone.contains(process);
    }
}
