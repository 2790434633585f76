package io.swell.controller.fleet.hosts;

import io.swell.controller.fleet.crashes.Restraint.Sharing;
import io.swell.controller.fleet.hosts.Holdings.Holding;
import io.swell.controller.fleet.hosts.ReplicaLife.Stopped;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The controller's record of one node that runs replicas: its resources, its replicas, and whether it can be reached.
 */
public final class Host implements NodeFilter.Node<HostNeed> {

    /** A program may register handlers after its node has started. For so long, their lack is no fault. */
    public static final long REGISTERS_MICROS = 10_000_000;

    /** The {@link #upNumber} of a member that is still joining, as in Akka. */
    public static final int NOT_UP = Integer.MAX_VALUE;

    private final ProcessId id;
    private final Map<ReplicaId, Replica> replicas = new LinkedHashMap<>();
    private final Holdings holdings = new Holdings();
    private ResourceAmounts resources = ResourceAmounts.NONE;
    private int scarceKinds;
    private boolean leaving;
    private HostNode node = HostNode.OUTSIDE;
    private @Nullable HostUse use;
    private boolean closed;
    private boolean evicts;
    /** Of its pool, if Swell may remove it. */
    private @Nullable NodeSupply supply;

    private RegisteredHandlers handlers = RegisteredHandlers.ANY;
    private long joinedMicros;
    private int upNumber = NOT_UP;
    private boolean isAdopted;
    private boolean reachable;
    private boolean absent;
    private long sequence = HostChanges.EVERYTHING;
    private @Nullable Map<String, Double> free;
    private @Nullable Set<Neighbours> groups;
    /** By version, why none of its replicas can start here. Most hosts share an empty map, to save memory. */
    private Map<String, String> unable = Map.of();

    public Host(ProcessId id, boolean reachable) {
        this.id = id;
        this.reachable = reachable;
    }

    public ProcessId id() {
        return id;
    }

    /**
     * Its place in the order in which members were admitted. Of equal nodes the youngest goes first, since singletons and the
     * coordinators of shards run on the oldest.
     */
    public int upNumber() {
        return upNumber;
    }

    void setUpNumber(int number) {
        upNumber = number;
    }

    /** Sequence of the latest report; {@link HostChanges#EVERYTHING} for none. */
    long sequence() {
        return sequence;
    }

    /** Takes in what a report says of the host itself. Returns whether that is new. */
    public boolean accept(HostChanges changes) {
        boolean isNews = sequence == HostChanges.EVERYTHING
                || leaving != changes.leaving()
                || node().sealed() != changes.node().map(HostNode::sealed).orElse(false)
                || !resources.equals(changes.resources());
        sequence = changes.sequence();
        node = changes.node().orElse(HostNode.OUTSIDE);
        if (isNews) {
            leaving = changes.leaving();
            resources = changes.resources();
            scarceKinds = Packing.scarceKinds(resources);
        }
        recount();
        return isNews;
    }

    public ResourceAmounts resources() {
        return resources;
    }

    /** {@link Packing#scarceKinds} of its resources, which each placement asks of every host. */
    public int scarceKinds() {
        return scarceKinds;
    }

    public void setReachable(boolean isReachable) {
        reachable = isReachable;
    }

    public boolean isReachable() {
        return reachable;
    }

    void setAbsent(boolean isAbsent) {
        absent = isAbsent;
    }

    /** Whether it has been unreachable for so long that its replicas no longer count. They keep their state and their routes. */
    public boolean isAbsent() {
        return absent;
    }

    public boolean isLeaving() {
        return leaving;
    }

    public HostNode node() {
        return node;
    }

    /** When this controller got its first report. */
    public long joinedMicros() {
        return joinedMicros;
    }

    /** Whether it was a member when this controller began, and so may be of any age. */
    public boolean isAdopted() {
        return isAdopted;
    }

    public void setJoined(long micros, boolean adopted) {
        isAdopted = adopted;
        joinedMicros = micros;
    }

    /** Sets the pools that may remove it; null if Swell never does. */
    public void setRemovableBy(@Nullable NodeSupply pools) {
        supply = pools;
    }

    /** Whether it is in a pool, and none of the oldest controller nodes. Replicas are packed on such hosts. */
    public boolean isRemovable() {
        return supply != null;
    }

    public boolean isRetiring() {
        return supply != null && supply.isRetiring(id, node());
    }

    /** Whether it is removable, but its pool keeps it even if it is empty. */
    public boolean isKept() {
        return supply != null && supply.keepsAllOf(node().pool());
    }

    void setUse(@Nullable HostUse measured) {
        use = measured;
    }

    /** What these hosts have measured of a deployment that has so many running replicas on each. */
    public static ProcessorUse processorsOf(DeploymentId deployment, Map<Host, Integer> byHost) {
        ProcessorUse sum = new ProcessorUse(deployment);
        byHost.forEach((host, count) -> {
            sum.offers(host.resources().amounts().getOrDefault("cpu", 0.0));
            HostUse use = host.use();
            if (use == null) {
                sum.add(count);
            } else {
                sum.add(count, use);
            }
        });
        return sum;
    }

    /** Null before it has measured. */
    public @Nullable HostUse use() {
        return use;
    }

    /**
     * Adds the CPU use that no deployment explains, such as that of child processes or of a handler's own threads, to the deployments that
     * have calls here. While code warms up it is the compiler's, and beside a server it is the server's.
     */
    public void divideUnassignedCpu(Map<DeploymentId, Double> parts) {
        HostUse measured = use;
        if (measured == null
                || !reachable
                || replicas.values().stream()
                        .anyMatch(each ->
                                each.isWarming() || each.held().amounts().containsKey(ResourceAmounts.SERVER))) {
            return;
        }
        List<HostUse.Share> shares = measured.deployments();
        double unassigned =
                measured.cpu() - shares.stream().mapToDouble(HostUse.Share::cpu).sum();
        double calls = shares.stream().mapToDouble(HostUse.Share::calls).sum();
        if (unassigned > 0 && calls > 0) {
            shares.forEach(share -> parts.merge(share.deployment(), unassigned * share.calls() / calls, Double::sum));
        }
    }

    @Override
    public boolean isUsedUp() {
        return use != null && use.usedUp();
    }

    public void setClosed(boolean isClosed, boolean evictsReplicas) {
        closed = isClosed;
        evicts = evictsReplicas;
    }

    /** Whether its replicas drain even if no replacement finds room. */
    public boolean mustEmpty() {
        return leaving || evicts;
    }

    public Phase phase() {
        if (leaving) {
            return Phase.LEAVING;
        }
        if (node().sealed()) {
            return Phase.SEALED;
        }
        return closed ? Phase.CLOSED : Phase.OPEN;
    }

    /** Whether its replicas must be replaced elsewhere. */
    public boolean isVacated() {
        return phase() != Phase.OPEN;
    }

    @Override
    public boolean takesReplicas() {
        return reachable && !isVacated();
    }

    /** The largest share of a resource that starting and running replicas take. */
    public double fill() {
        double fullest = 0;
        for (Map.Entry<String, Double> offered : resources.amounts().entrySet()) {
            fullest = Math.max(fullest, holdings.sum(offered.getKey(), Holding::isServing) / offered.getValue());
        }
        return fullest;
    }

    /** Whether a replica that is needed starts or runs here. */
    public boolean serves() {
        return holdings.any(Holding::isServing);
    }

    @Override
    public boolean rejects(Code code) {
        return unable.containsKey(code.version()) || code.isMissingIn(handlers);
    }

    public RegisteredHandlers handlers() {
        return handlers;
    }

    void setHandlers(RegisteredHandlers registered) {
        handlers = registered;
    }

    /** Whether it is open, can run a server, and is not reserved by another. */
    public boolean mayServe(Code server, boolean hasItsReplica) {
        return takesReplicas() && !rejects(server) && (hasItsReplica || free(ResourceAmounts.SERVER) >= 1);
    }

    /** By version, why no replica of it can start here. */
    Map<String, String> unable() {
        return unable;
    }

    /** Takes in its problems by version; an empty one says that its replicas can start here. Returns whether that is new. */
    public boolean checked(Map<String, String> problems) {
        Map<String, String> known = new HashMap<>(unable);
        known.putAll(problems);
        known.values().removeIf(String::isEmpty);
        boolean isNews = !known.equals(unable);
        unable = known.isEmpty() ? Map.of() : known;
        return isNews;
    }

    public void add(Replica replica) {
        remove(replica);
        replicas.put(replica.id(), replica);
        holdings.add(replica.holding());
        recount();
    }

    public void remove(Replica replica) {
        Replica known = replicas.remove(replica.id());
        if (known != null) {
            holdings.remove(known.holding());
            recount();
        }
    }

    /** To be called after each change of {@link Replica#holding}. */
    void changed(Replica replica, Holding before) {
        Holding after = replica.holding();
        if (!after.equals(before) && replica.equals(find(replica.id()))) {
            holdings.remove(before);
            holdings.add(after);
            recount();
        }
    }

    /** The processors that are reserved by replicas that need not move. */
    double stayingCpu() {
        return isVacated() ? 0 : holdings.sum(Packing.CPU, each -> each.isServing() && !each.hasOutgrownHost());
    }

    public @Nullable Replica find(ReplicaId replica) {
        return replicas.get(replica);
    }

    /** Orders may have been lost while it was unreachable. */
    public void repeatStops() {
        for (Replica replica : replicas.values()) {
            if (replica.life() instanceof Stopped stopped) {
                replica.moveTo(stopped.anew());
            }
        }
    }

    public int size() {
        return replicas.size();
    }

    /** A copy, so that the caller may remove replicas in a loop. */
    public List<Replica> replicas() {
        return new ArrayList<>(replicas.values());
    }

    private void recount() {
        free = null;
        groups = null;
    }

    /** Those of its replicas. */
    public Set<Neighbours> groups() {
        if (groups == null) {
            groups = holdings.groups();
        }
        return groups;
    }

    @Override
    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    @Override
    public Neighbours neighbours() {
        return Neighbours.of(groups());
    }

    /** An update may change {@code dedicated-nodes} in place. Other replicas mix as a last resort. */
    @Override
    public boolean mayMix(HostNeed need) {
        if (need.neighbours().isDedicated() || neighbours().isDedicated()) {
            return replicas.keySet().stream().allMatch(each -> each.deployment().equals(need.deployment()));
        }
        return need.sharing() == Sharing.ANYONE
                || (need.sharing() == Sharing.NO_OTHER_GROUP && otherSuspects(need.neighbours()) == 0);
    }

    /** How many groups of suspects it has beside that one. */
    public int otherSuspects(Neighbours group) {
        return (int) groups().stream()
                .filter(each -> each.areSuspects() && !each.equals(group))
                .count();
    }

    /** Empty unless it measures its heap and offers memory. */
    public Optional<HostHeap> heap() {
        return node().heap().filter(_ -> Packing.memory(resources) > 0);
    }

    public boolean isMeasuring() {
        return heap().filter(HostHeap::measuring).isPresent();
    }

    /** The heap that a replica of the deployment took here, in bytes. What runs here must also fit on another such node. */
    public double heapOf(DeploymentId deployment) {
        return Math.min(
                Packing.memory(resources),
                heap().map(heap -> heap.bytesOf(deployment)).orElse(0.0));
    }

    /** Bytes of the heap that further replicas may take. Unlimited while none runs, since a new node would have no more. */
    public double spareHeap() {
        return heap().filter(_ -> holdings.any(each -> !each.isStarting()))
                .map(HostHeap::spareBytes)
                .orElse(Double.POSITIVE_INFINITY);
    }

    @Override
    public boolean isHeapFull() {
        return spareHeap() <= 0;
    }

    /** The memory that its started replicas reserve. */
    public double startedBytes() {
        return holdings.sum(Packing.MEMORY, each -> !each.isStarting());
    }

    /** The heap that has been filled since its replicas started, as by their caches. */
    public double grownBytes() {
        return heap().map(heap ->
                        Math.max(0, (double) (heap.liveMib() - heap.ownMib()) * HostHeap.MIB - startedBytes()))
                .orElse(0.0);
    }

    /** Its {@linkplain Replica#isIdle idle} replicas, except those that are stuck in their drain. */
    public int idle() {
        return holdings.count(Holding::givesWay);
    }

    /** Whether some of those are ending. */
    public boolean isGivingWay() {
        return holdings.any(each -> each.givesWay() && each.isEnding());
    }

    /** The memory that those reserve. */
    public double idleBytes() {
        return holdings.sum(Packing.MEMORY, Holding::givesWay);
    }

    /** A replica's part of {@link #grownBytes}. No measurement tells whose it is, so all count alike. */
    public double grownBytesOfEach() {
        return grownBytes() / Math.max(1, replicas.size());
    }

    /** What the end of all idle replicas would free. */
    public Map<String, Double> heldByIdle() {
        Map<String, Double> held = new HashMap<>();
        resources.amounts().keySet().forEach(name -> held.put(name, holdings.sum(name, Holding::givesWay)));
        held.merge(Packing.MEMORY, idle() * grownBytesOfEach(), Double::sum);
        return held;
    }

    /** Offered memory that is in use though no replica reserves it. An offer above the heap's size includes native memory, which is not measured. */
    public double unreservedBytes() {
        double offered = Packing.memory(resources);
        return heap().filter(heap -> offered <= (heap.maxMib() + 1.0) * HostHeap.MIB)
                        .isEmpty()
                ? 0
                : Math.max(0, offered - startedBytes() - spareHeap());
    }

    public double free(String name) {
        return free().getOrDefault(name, 0.0);
    }

    private Map<String, Double> free() {
        Map<String, Double> known = free;
        if (known == null) {
            known = countFree();
            free = known;
        }
        return known;
    }

    public HostStatus room() {
        return new HostStatus(
                id.address(), replicas.size(), resources.amounts(), Map.copyOf(free()), Optional.ofNullable(use));
    }

    @Override
    public boolean couldHold(HostNeed need) {
        return couldHold(need.declared());
    }

    boolean couldHold(ResourceAmounts need) {
        return fits(need, resources.amounts(), Map.of());
    }

    @Override
    public boolean hasCapacityFor(HostNeed need) {
        return hasCapacityFor(need, Map.of());
    }

    /** Whether the replica would fit if these resources were free in addition. */
    public boolean hasCapacityFor(HostNeed need, Map<String, Double> released) {
        return wouldFit(need.reserved(), released);
    }

    /** The same for a replica that reserves so much. */
    public boolean wouldFit(ResourceAmounts reserved, Map<String, Double> released) {
        return fits(reserved, free(), released);
    }

    private boolean fits(ResourceAmounts need, Map<String, Double> available, Map<String, Double> more) {
        for (Map.Entry<String, Double> amount : need.amounts().entrySet()) {
            String name = amount.getKey();
            double sum = available.getOrDefault(name, 0.0) + more.getOrDefault(name, 0.0);
            if (Packing.roomFor(amount.getValue(), sum, resources.amounts().getOrDefault(name, 0.0)) < 1) {
                return false;
            }
        }
        return true;
    }

    /** How many replicas with this need would fit, with a fraction. If they need nothing, an emptier host has more room. */
    public double roomFor(ResourceAmounts need) {
        double room = need.amounts().isEmpty() ? -replicas.size() : Double.POSITIVE_INFINITY;
        for (Map.Entry<String, Double> amount : need.amounts().entrySet()) {
            room = Math.min(room, free(amount.getKey()) / amount.getValue());
        }
        return room;
    }

    private Map<String, Double> countFree() {
        Map<String, Double> amounts = new HashMap<>(resources.amounts());
        holdings.subtractFrom(amounts);
        amounts.computeIfPresent(Packing.MEMORY, (name, bytes) -> bytes - unreservedBytes());
        return amounts;
    }
}
