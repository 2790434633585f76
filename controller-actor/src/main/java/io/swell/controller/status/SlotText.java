package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.number;

import io.swell.controller.decision.ReplicaNeed;
import io.swell.controller.decision.WorkerTraits;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.ActorWindows;
import io.swell.controller.load.slots.AutoSlots;
import io.swell.controller.load.slots.CallProfile;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.SlotLimit;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.protocol.hosts.ActorUse;
import java.time.Duration;

/** Explains a replica's slots to operators, and says where a fixed number costs much. */
final class SlotText {

    /** The default of {@code max-auto-requests}. */
    private static final int USUAL_BOUND = 200;

    /** A number is wrong if it is off by this factor. */
    private static final int FAR_OFF = 4;

    /** Savings are estimated with replicas that are full to this share. */
    private static final double USUAL_USE = 0.6;

    private static final double LEAST_SECONDS = 15;

    private final Symptoms seen;
    private final DeploymentConfig config;
    private final LoadAccount account;
    private final Capacity slots;
    private final CallProfile calls;
    private final WorkerTraits worker;
    private final String unit;

    SlotText(Symptoms seen, LoadAccount account, WorkerTraits worker) {
        this.seen = seen;
        this.worker = worker;
        this.unit = worker.jobOr("call");
        this.config = seen.config();
        this.account = account;
        this.slots = account.capacity();
        this.calls = account.calls().profile();
    }

    /** Such as "a call computes for 2 ms and waits for 100 ms, so a replica takes 200"; empty until that is measured. */
    String reason() {
        if (account.calls().areOfRouters()) {
            return ofWindow(account.calls().actor());
        }
        if (!calls.hasTimes()) {
            return "";
        }
        boolean hasWindows = slots instanceof ActorWindows;
        int lanes = hasWindows ? account.calls().actor().lanes() : 0;
        int limit = slots instanceof AutoSlots auto ? auto.most() : lanes > 0 ? lanes : slots.atHosts();
        String takes = "a replica takes " + (slots.present() < limit || hasWindows ? "up to " : "") + limit;
        String most = switch (hasWindows && lanes == 0 ? SlotLimit.BOUND : slots.limit()) {
            case FIXED -> times() + "; " + takes + (isListener() ? " (concurrency)" : " (max-ongoing-requests)");
            case BOUND -> times() + ", so " + takes + " (max-auto-requests)";
            case CPU -> times() + ", so " + takes;
            case CONTENTION ->
                "more " + unit + "s only wait for each other, as for a lock or a connection, so " + takes;
            case FAILURES -> unit + "s failed or stalled at a higher concurrency, so " + takes;
            case HEAP -> "more " + unit + "s would fill the heap, so " + takes;
            case ACTOR ->
                "its actor takes " + (limit == 1 ? "one call" : limit + " calls") + " at a time: "
                        + duration(calls.cpuSeconds() + calls.waitSeconds()) + " each, "
                        + duration(calls.cpuSeconds()) + " of it CPU";
        };
        return slots.present() == limit || hasWindows
                ? most
                : most + "; it has " + slots.present() + (slots.present() == 1 ? " slot now" : " slots now");
    }

    private String ofWindow(ActorUse actor) {
        if (slots.limit() == SlotLimit.BOUND) {
            return "its actor replies later, and a replica takes " + actor.slots()
                    + " open messages (max-auto-requests)";
        }
        String time = actor.seconds() < 1e-5 ? "under 0.01 ms" : duration(actor.seconds());
        if (!actor.isKnown()) {
            return "";
        }
        return slots.reach() == 1
                ? "one message at a time: " + time + " each"
                : "a message keeps its actor busy for " + time;
    }

    /**
     * Empty unless a fixed number makes calls wait or takes many replicas.
     *
     * @param nodeCpu processors that a node offers; 0 if that is not known
     * @param hosts nodes that run its replicas; quiet replicas share a CPU, so these may be fewer than their size suggests
     */
    String advice(ThroughputWindow recent, int running, int target, double nodeCpu, int hosts) {
        if (config.measuresSlots()
                || slots instanceof ActorWindows
                || config.routing().batch().maxSize().isPresent()
                || !calls.hasTimes()
                || recent.seconds() < LEAST_SECONDS) {
            return "";
        }
        if (account.calls().actor().isKnown()) {
            return adviceForActor(account.calls().actor(), recent, running);
        }
        int fitting = Math.min(USUAL_BOUND, calls.slotsFor(account.config().cpu()));
        boolean isTooFew = fitting >= (long) FAR_OFF * slots.present();
        int partitions = partitions();
        int useful = Math.min(fitting, partitions);
        int ofPools = servedByPools(running, nodeCpu, hosts);
        if (isTooFew && isListener()) {
            // The other cure, auto, finds these limits by itself.
            int wanted = Math.min(ofPools, needed(recent));
            if (wanted <= slots.present()) {
                return "";
            }
            useful = Math.min(useful, wanted);
        }
        String cost = isTooFew
                ? ofTooFew(recent, useful, running, target, nodeCpu, hosts)
                : ofTooMany(recent, fitting, running);
        if (cost.isEmpty()) {
            return "";
        }
        String finding = times() + ", but a replica takes " + slots.present() + cost + ": ";
        String cure = isListener()
                ? "set the listener's concurrency to " + useful
                        + (useful == ofPools ? ", the most that its connection pool serves" : "")
                : "set swell.deployments." + config.id() + ".max-ongoing-requests = auto";
        if (!isTooFew) {
            return finding + cure;
        } else if (worker.partitions() == 0) {
            return finding
                    + cure
                    + (isListener() && slots.present() == 1 ? "; more than one consumer ends the queue's order" : "");
        }
        String limit = partitions == 1
                ? "its only partition runs one job at a time"
                : "each of its " + partitions + " partitions runs one job at a time";
        boolean allHaveSlots = partitions <= (long) slots.present() * running;
        return finding + (allHaveSlots && queues(recent, running) ? "add partitions, since " : cure + "; ") + limit;
    }

    /** Whether an actor overlaps its calls shows only once it has had more of them, so no saving is promised. */
    private String adviceForActor(ActorUse actor, ThroughputWindow recent, int running) {
        String cure = "set swell.deployments." + config.id() + ".max-ongoing-requests = auto";
        if (actor.slots() == 0) {
            boolean hasRoom = calls.slotsFor(account.config().cpu()) >= (long) FAR_OFF * slots.present()
                    && account.calls().callsPerReplica(slots.present()) >= slots.present();
            return hasRoom && queues(recent, running)
                    ? "its actor replies later, and calls queue since a replica takes " + slots.present() + ": " + cure
                            + ", which measures how many the actor can work on"
                    : "";
        }
        double waited = recent.work() - actor.seconds() * actor.slots();
        return actor.kind() == ActorUse.Kind.INNER_QUEUE
                        && slots.present() > actor.slots()
                        && waited > promisedSeconds() / 2
                ? "a replica takes " + slots.present() + " calls, but its actor needs only " + actor.slots()
                        + ", so they wait where no other replica can take them: " + cure
                : "";
    }

    private double promisedSeconds() {
        return config.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY);
    }

    /** The slots of a replica that find a connection, even if its node gets all the replicas that fit. */
    private int servedByPools(int running, double nodeCpu, int hosts) {
        double cpu = account.config().cpu();
        double fit = cpu == 0 ? 1 : Math.min(config.autoscaling().maxReplicas(), Math.floor(nodeCpu / cpu));
        double ofNode = Math.max(Math.max(1, fit), Math.ceil((double) running / Math.max(1, hosts)));
        return (int) (seen.findings().callsOfNode() / ofNode);
    }

    /** The slots with which the fewest replicas keep up with the arrivals, and work off the queue in time. */
    private int needed(ThroughputWindow recent) {
        double patienceSeconds = Math.max(
                1,
                config.autoscaling()
                        .backlog()
                        .drainWithin()
                        .or(config.autoscaling()::sloWait)
                        .orElse(Duration.ofMinutes(1))
                        .toSeconds());
        double perSecond = (recent.arrivals() + recent.waitedSeconds() / patienceSeconds) / recent.seconds();
        return (int) Math.ceil(perSecond
                * recent.work()
                / USUAL_USE
                / Math.max(1, config.autoscaling().minReplicas()));
    }

    private boolean isListener() {
        return worker.kind() == WorkerTraits.Kind.LISTENER;
    }

    /** Whether work waits for slots or partitions, and not for a CPU. */
    private boolean queues(ThroughputWindow recent, int running) {
        double usable = Math.min((double) slots.present() * Math.max(1, running), partitions());
        return recent.atOnce() / usable > 0.8
                && recent.waitedSeconds() > recent.workedSeconds()
                && busyByCpu(recent) < running / 2.0;
    }

    private double busyByCpu(ThroughputWindow recent) {
        return account.calls().busyByCpu(recent.atOnce(), account.config().cpu());
    }

    private int partitions() {
        return worker.partitions() == 0 ? Integer.MAX_VALUE : worker.partitions();
    }

    private String ofTooFew(ThroughputWindow recent, int fitting, int running, int target, double nodeCpu, int hosts) {
        double full = recent.atOnce() / slots.present() / Math.max(1, running);
        double byCpu = busyByCpu(recent);
        double unserved = Math.max(1, (double) recent.arrivals() / Math.max(1, recent.answers()));
        int enough = (int) Math.max(
                config.autoscaling().minReplicas(),
                Math.ceil(unserved * Math.max(recent.atOnce() / fitting, byCpu) / USUAL_USE));
        // A proportional policy would keep its replicas with any number of slots.
        boolean wastes = full > 0.25 && target > 2 * enough && !ReplicaNeed.isProportional(config.autoscaling());
        int saved = Math.min(hosts, nodes(target, nodeCpu)) - nodes(enough, nodeCpu);
        return (queues(recent, running) && !seen.meetsGoal() ? ", so " + unit + "s queue while the CPU is idle" : "")
                + (wastes && saved > 0
                        ? "; about " + enough + " of its " + target + " replicas would do, which saves " + saved
                                + (saved == 1 ? " node" : " nodes")
                        : "");
    }

    private int nodes(int replicas, double nodeCpu) {
        return nodeCpu == 0 ? 0 : (int) Math.ceil(replicas * account.config().cpu() / nodeCpu - 1e-9);
    }

    private String ofTooMany(ThroughputWindow recent, int fitting, int running) {
        boolean hidesWait = slots.present() >= FAR_OFF * fitting
                && recent.atOnce() > fitting * running
                && calls.cpuWaitSeconds() > promisedSeconds() / 2;
        return hidesWait ? ", so each also waits " + duration(calls.cpuWaitSeconds()) + " for a CPU" : "";
    }

    private String times() {
        return "a " + unit + " computes for " + duration(calls.cpuSeconds()) + " and waits for "
                + duration(calls.waitSeconds());
    }

    private static String duration(double seconds) {
        return seconds >= 1 ? number(seconds) + " s" : number(Math.rint(1e5 * seconds) / 100) + " ms";
    }
}
