package io.swell.controller.status;

import io.swell.controller.bottleneck.Window;
import io.swell.controller.decision.ReplicaNeed;
import io.swell.controller.slots.CallProfile;
import io.swell.controller.slots.DeploymentSlots;
import io.swell.shared.config.DeploymentConfig;

/** Explains a replica's slots to operators, and says where a fixed number costs much. */
final class SlotText {

    /** The default of {@code max-auto-requests}. */
    private static final int USUAL_BOUND = 200;

    /** A number is wrong if it is off by this factor. */
    private static final int FAR_OFF = 4;

    /** Savings are estimated with replicas that are full to this share. */
    private static final double USUAL_USE = 0.6;

    private static final double LEAST_SECONDS = 15;

    private final DeploymentConfig config;
    private final DeploymentSlots slots;
    private final CallProfile calls;
    private final boolean isWorker;

    SlotText(DeploymentConfig config, DeploymentSlots slots, boolean isWorker) {
        this.isWorker = isWorker;
        this.config = config;
        this.slots = slots;
        this.calls = slots.profile();
    }

    /** Such as "a call computes for 2 ms and waits for 100 ms, so a replica takes 200"; empty until that is measured. */
    String reason() {
        if (!calls.hasTimes()) {
            return "";
        }
        String takes = "a replica takes " + (slots.present() < slots.reach() ? "up to " : "") + slots.reach();
        return switch (slots.limit()) {
            case FIXED -> times() + "; " + takes + " (max-ongoing-requests)";
            case BOUND -> times() + ", so " + takes + " (max-auto-requests)";
            case CPU -> times() + ", so " + takes;
            case CONTENTION -> "more calls only wait for each other, as for a lock or a connection, so " + takes;
            case HEAP -> "the heap has run short, so " + takes;
        };
    }

    /**
     * Empty unless a fixed number makes calls wait or takes many replicas.
     *
     * @param nodeCpu processors that a node offers; 0 if that is not known
     */
    String advice(Window recent, int running, int target, double nodeCpu) {
        if (config.measuresSlots()
                || config.routing().batch().maxSize().isPresent()
                || !calls.hasTimes()
                || recent.seconds() < LEAST_SECONDS) {
            return "";
        }
        int fitting = Math.min(USUAL_BOUND, slots.fitting());
        String cost = fitting >= (long) FAR_OFF * slots.present()
                ? ofTooFew(recent, fitting, running, target, nodeCpu)
                : ofTooMany(recent, fitting, running);
        return cost.isEmpty()
                ? ""
                : times() + ", but a replica takes " + slots.present() + cost + ": set swell.deployments." + config.id()
                        + ".max-ongoing-requests = auto"
                        + (isWorker ? " (for a Spring listener, a number up to " + fitting + ")" : "");
    }

    private String ofTooFew(Window recent, int fitting, int running, int target, double nodeCpu) {
        double full = recent.atOnce() / slots.present() / Math.max(1, running);
        double byCpu = slots.busyByCpu(recent.atOnce());
        boolean queues = full > 0.8 && recent.waitedSeconds() > recent.workedSeconds() && byCpu < running / 2.0;
        double unserved = Math.max(1, (double) recent.arrivals() / Math.max(1, recent.answers()));
        int enough = (int) Math.max(
                config.autoscaling().minReplicas(),
                Math.ceil(unserved * Math.max(recent.atOnce() / fitting, byCpu) / USUAL_USE));
        // A proportional policy would keep its replicas with any number of slots.
        boolean wastes = full > 0.25 && target > 2 * enough && !ReplicaNeed.isProportional(config.autoscaling());
        int saved = nodes(target, nodeCpu) - nodes(enough, nodeCpu);
        return (queues ? ", so calls queue while the CPU is idle" : "")
                + (wastes && saved > 0
                        ? "; about " + enough + " of its " + target + " replicas would do, which saves " + saved
                                + (saved == 1 ? " node" : " nodes")
                        : "");
    }

    private int nodes(int replicas, double nodeCpu) {
        return nodeCpu == 0 ? 0 : (int) Math.ceil(replicas * slots.config().cpu() / nodeCpu - 1e-9);
    }

    private String ofTooMany(Window recent, int fitting, int running) {
        double promised =
                config.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY);
        boolean hidesWait = slots.present() >= FAR_OFF * fitting
                && recent.atOnce() > fitting * running
                && calls.cpuWaitSeconds() > promised / 2;
        return hidesWait
                ? ", so each also waits " + duration(calls.cpuWaitSeconds())
                        + " for a CPU, which slo.wait does not count"
                : "";
    }

    private String times() {
        return "a call computes for " + duration(calls.cpuSeconds()) + " and waits for "
                + duration(calls.waitSeconds());
    }

    private static String duration(double seconds) {
        return seconds >= 1
                ? BottleneckText.number(seconds) + " s"
                : BottleneckText.number(Math.rint(1e5 * seconds) / 100) + " ms";
    }
}
