package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.ComingSlots;
import io.swell.controller.load.JobDeadlines;
import io.swell.controller.load.WholeReplicas;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.NodeRoom;
import java.util.Locale;

/**
 * The rule of the policy {@code adaptive} for a {@link Batch}: the replicas that get nodes, by the work that waits. It also gets those of a {@link StandingQueue}.
 *
 * <pre>
 * unit     the declared CPU of one replica
 * work     waiting requests × the units' time that one takes, by {@link BatchWork}
 * units    those of the lasting load + those that {@link JobDeadlines} gives the work; at most what the open requests and the pools can use
 * </pre>
 *
 * Light replicas start wherever there is room, so only their nodes are scarce. Their work is CPU time, and counts only while their nodes are full: a stalled
 * or full database orders nothing. Other replicas are full by their slots too. Units stay until the open requests have no use for them, and no
 * longer. Times are in seconds.
 */
public final class BatchSizing {

    /** The share of a unit that may be lacking, since idle neighbours reserve a little. */
    private static final double NEARLY = 0.1;

    private final ComingSlots coming = new ComingSlots();

    private BatchWork work = new BatchWork();
    private double now;

    /** As of the latest interval. */
    private Situation situation;

    private NodeRoom room = NodeRoom.UNLIMITED;
    private CallUse use = CallUse.NONE;
    private double declared;
    private double present;
    private int waiting;
    private int working;

    /** The units' time that a request takes; 0 until the present units have been full. */
    private double each;

    /** Without a limit. */
    private double wanted;

    /** The units that get nodes; 0 while the present ones do. */
    private int units;

    /** The requests that fill a unit. */
    private int ofUnit = 1;

    /** Replicas that start slowly, and are wanted wherever there is room. */
    private int withoutNodes;

    private boolean hadUnits;
    private boolean isSingle;

    /** False if it only gets the nodes of a trial. */
    private boolean isBatch;

    /**
     * What the policy knows beside the batch.
     *
     * @param lasting units that the lasting load keeps busy
     * @param forecast units that it has or gets
     * @param areLight whether the replicas reserve only what they use, and {@link ActorSizing} starts them for a queue
     * @param slots the requests that such a replica works on at a time
     * @param startsForQueue whether {@link ActorSizing} adds replicas where there is room
     * @param age of the oldest waiting request
     * @param tried the processors that a {@link StandingQueue} asks for
     */
    public record Situation(
            double goal,
            int maxReplicas,
            double lasting,
            double forecast,
            boolean areLight,
            int slots,
            boolean startsForQueue,
            double age,
            double tried) {}

    public BatchSizing(Situation first) {
        situation = first;
    }

    /** To be called after the forecast has taken in the same interval. */
    public void observe(Interval interval, Facts facts, AdaptiveSizing forecast, Situation latest) {
        now += interval.seconds();
        situation = latest;
        LoadAccount account = facts.account();
        declared = account.config().cpu();
        isSingle = forecast.batch().isSingle();
        isBatch = forecast.batch().isOn();
        if ((!isBatch && situation.tried() == 0) || (situation.areLight() && declared == 0)) {
            end();
            return;
        }
        use = account.calls().use();
        room = facts.hosts().room();
        declared *= room.realShare();
        waiting = (int) interval.queued();
        working = Math.max(0, forecast.batch().open() - waiting);
        present = Math.max(
                inUnits(use.cpu(), 0),
                situation.areLight()
                        ? Math.min(room.present() / declared, situation.maxReplicas())
                        : interval.replicas());
        double measured = measure(interval, forecast.isCold());
        boolean isStalled = interval.isStalled() && use.cpu() <= declared / 2; // long jobs give no answers either
        if ((waiting > 0 || !isBatch) && measured > 0 && present > 0 && !isStalled) {
            each = measured;
            grow(forecast.nodeStartSeconds());
            growWithoutNodes(facts.replicaStartSeconds());
        }
        int useful = isStalled ? 0 : WholeReplicas.up((double) forecast.batch().open() / ofUnit);
        units = Math.min(units, useful);
        withoutNodes = Math.min(withoutNodes, useful);
        hadUnits |= units > 0;
        forecast.batch().setSized(situation.areLight() || work.hasComputed() || use.heapLimit() > 0 || replicas() > 0);
    }

    private void end() {
        units = 0;
        withoutNodes = 0;
        each = 0;
        work = new BatchWork();
        coming.of(0, 0, 1, 0, now);
    }

    private double inUnits(double processors, double ifUndeclared) {
        return declared == 0 ? ifUndeclared : processors / declared;
    }

    /** Returns the units' time that a request takes; 0 unless the present units are full. */
    private double measure(Interval interval, boolean isCold) {
        boolean isFull = situation.areLight() ? use.heapLimit() > 0 : !isCold || !work.hasFewRequests();
        double full = situation.areLight() ? present : interval.busy();
        work.observe(interval, use, working, present * declared, isFull && !interval.isStalled() ? full : 0);
        return Math.max(work.computes() ? work.processorSeconds() / declared : 0, isFull ? work.fullSeconds() : 0);
    }

    private void grow(double start) {
        ofUnit = units == 0
                ? filling()
                : Math.max(ofUnit, Math.min(filling(), situation.maxReplicas() / units * situation.slots()));
        JobDeadlines.Slots slots = coming.of(spare(), Math.max(0, planned() - situation.lasting()), 1, start, now);
        double forBatch = isBatch
                ? situation.lasting()
                        + new JobDeadlines(situation.goal(), start, each).slotsFor(jobs(), situation.age(), slots)
                : 0;
        wanted = Math.max(forBatch, inUnits(situation.tried(), 0));
        double most = Math.min(
                situation.areLight()
                        ? present + room.further() / declared
                        : inUnits(room.present() + room.further(), Integer.MAX_VALUE) / cpuShare(),
                (double) situation.maxReplicas() / replicasOfUnit());
        int allowed = Math.min(WholeReplicas.up(wanted - NEARLY), (int) (most + NEARLY));
        if (allowed > planned() + NEARLY) {
            units = allowed;
            coming.of(spare(), Math.max(0, units - situation.lasting()), 1, start, now);
        }
    }

    /** @param start of a replica; 0 if it is not known */
    private void growWithoutNodes(double start) {
        if (isBatch && !situation.startsForQueue()) {
            double here = new JobDeadlines(situation.goal(), start > 0 ? start : situation.goal(), each)
                    .slotsFor(jobs(), situation.age(), new JobDeadlines.Slots(spare(), 0, 0));
            double most = inUnits(room.present(), Integer.MAX_VALUE) / cpuShare();
            int replicas = WholeReplicas.up(Math.min(situation.lasting() + here, most) - NEARLY);
            withoutNodes = here > spare() && replicas > present ? Math.max(withoutNodes, replicas) : withoutNodes;
        }
    }

    /** The share of its CPU that a full unit uses. */
    private double cpuShare() {
        return Math.clamp(inUnits(work.processorSeconds(), 0) / each, Double.MIN_NORMAL, 1);
    }

    /** The present units that the lasting load leaves. */
    private double spare() {
        return Math.max(0, present - situation.lasting());
    }

    private double planned() {
        return Math.max(present, Math.max(units, situation.forecast()));
    }

    /** Those that wait, and one for each spare unit that is busy. */
    private double jobs() {
        return waiting + Math.min(spare(), (double) working / ofUnit);
    }

    /** The requests that fill a unit, by its CPU, its heap or its slots. */
    private int filling() {
        double requests = situation.areLight() ? Integer.MAX_VALUE : working / present;
        if (use.cpuOfCall() > 0 && declared > 0) {
            requests = Math.min(requests, declared / use.cpuOfCall());
        }
        if (use.heapLimit() > 0) {
            requests = Math.min(
                    requests, use.heapLimit() * (room.ofNode() > 0 && declared > 0 ? declared / room.ofNode() : 1));
        }
        return Math.max(1, WholeReplicas.up(requests - NEARLY));
    }

    private int replicasOfUnit() {
        return situation.areLight() ? WholeReplicas.up((double) ofUnit / situation.slots()) : 1;
    }

    /** Such as "420 messages wait, 170 s of CPU time; with 3 more nodes they are done in about 60 s"; empty if the batch decides nothing. */
    public String words() {
        if (each == 0 || (replicas() == 0 && (!isSingle || waiting == 0))) {
            return "";
        } else if (!isBatch) {
            return "its senders wait for their answers at full CPUs, so Swell tests whether more nodes raise the throughput";
        } else if (waiting == 0) {
            return working == 1
                    ? "the last message of a batch runs"
                    : "the last " + working + " messages of a batch run";
        }
        double added = room.ofNode() == 0 ? 0 : Math.min(planned() - present, inUnits(room.further(), 0) / cpuShare());
        double cpuOfAdded = added * declared * (situation.areLight() ? 1 : cpuShare());
        int nodes = added == 0 ? 0 : WholeReplicas.up(cpuOfAdded / room.ofNode() - NEARLY);
        double spare = Math.max(NEARLY * present, spare());
        double before = Math.min(waiting * each / spare, nodes > 0 ? coming.seconds(now) : 0);
        double seconds = before + Math.max(each, (waiting * each - spare * before) / (spare + added));
        boolean lacksNodes = nodes == 0 && room.ofNode() > 0 && room.further() == 0 && wanted > present + NEARLY;
        return String.format(Locale.ROOT, waiting == 1 ? "%d message waits" : "%,d messages wait", waiting)
                + (use.heapLimit() > 0
                        ? " for heap"
                        : ", " + ActorReason.time(waiting * work.cpuSeconds()) + " of CPU time")
                + (nodes == 0 ? "; " : "; with " + nodes + (nodes == 1 ? " more node " : " more nodes "))
                + (waiting == 1 ? "it is" : "they are") + " done in about " + ActorReason.time(seconds)
                + (lacksNodes ? ", since the pools allow no more nodes" : "");
    }

    /** The least replicas that there should be; 0 unless the batch needs more than it has found. */
    public int replicas() {
        return Math.max(withNodes(), withoutNodes);
    }

    /** Those of them that get nodes. */
    public int withNodes() {
        return units * replicasOfUnit();
    }

    /** The share of its declared CPU that each of those reserves; 0 if its use tells that. */
    public double share() {
        return units > 0 && situation.areLight() ? 1.0 / replicasOfUnit() : 0;
    }

    /** The units that the batch has, or gets. */
    public double units() {
        return Math.max(units, present);
    }

    /** Whether its units are being given back. */
    public boolean isReleasing() {
        return hadUnits && units == 0;
    }
}
