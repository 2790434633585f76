package io.swell.controller.nodes;

import io.swell.controller.decision.ReplicaNeed;
import io.swell.controller.load.JobDeadlines;
import io.swell.controller.load.WholeReplicas;
import io.swell.controller.nodes.accounting.ServiceTime;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.config.DeploymentConfig;
import java.util.Arrays;

/**
 * Predicts how many replicas a deployment with waiting requests will still need by the time a new node has started. A policy counts
 * waiting requests like running ones, and for a look-back period after they are gone; nodes bought for those would come to nothing.
 *
 * <p>Nodes are bought for the steady load, which is the arrival rate times the service time, and for the slots that {@link JobDeadlines} gives
 * the backlog. Without this limit, {@code
 * ongoing-requests} pays 18 % more for a load with steps. The arrival rate is that of the last seconds, not of a look-back period as the
 * policies have it: nodes are ordered while {@code upscale-delay} still runs.
 */
final class BacklogOutlook {

    static final int NO_LIMIT = Integer.MAX_VALUE;

    /**
     * The load of the deployment at an instant.
     *
     * @param arrivals so far
     * @param completions so far
     */
    record Sample(long micros, int waiting, int running, long arrivals, long completions) {}

    /** Samples are about a second apart. */
    private static final int REMEMBERED = 61;

    private static final int FEWEST_FOR_RATE = 5;

    /** So many samples of a new backlog are awaited for a first service time. */
    private static final int PATIENCE = 2;

    /** A queue that keeps its length for so many samples is no backlog but load: callers that wait for their answers. */
    private static final int STANDING = 15;

    private final ServiceTime serviceTime = new ServiceTime();
    private final Sample[] samples = new Sample[REMEMBERED];
    private int count;
    private int waitingFor;
    private long waitedMicros = Long.MIN_VALUE;

    /** The first sample must be the first with a request. */
    void observe(Sample next) {
        while (count < FEWEST_FOR_RATE) {
            samples[count] = new Sample(next.micros() - (FEWEST_FOR_RATE - count) * Times.SECOND, 0, 0, 0, 0);
            count++;
        }
        Sample last = ago(0);
        serviceTime.add(
                (last.running() + next.running()) / 2.0 * seconds(last, next), next.completions() - last.completions());
        samples[count % REMEMBERED] = next;
        count = count == 2 * REMEMBERED - 1 ? REMEMBERED : count + 1;
        waitingFor = next.waiting() > 0 ? Math.min(REMEMBERED, waitingFor + 1) : 0;
        waitedMicros = next.waiting() > 0 ? next.micros() : waitedMicros;
    }

    private Sample ago(int steps) {
        return samples[(count - 1 - steps) % REMEMBERED];
    }

    private static double seconds(Sample from, Sample to) {
        return (double) (to.micros() - from.micros()) / Times.SECOND;
    }

    /**
     * The most replicas to buy nodes for; {@link #NO_LIMIT} if no backlog has raised the policy's answer, or nothing can be foreseen.
     *
     * @param replicas that run
     */
    int mostReplicas(DeploymentConfig config, int slotsEach, int replicas, long startMicros) {
        boolean isWorker = config.autoscaling().policy().equals(BacklogConfig.POLICY);
        if (waitedMicros == Long.MIN_VALUE
                || ago(0).micros() - waitedMicros
                        > Times.micros(config.autoscaling().lookBackPeriod())
                || replicas == 0
                || isStanding()
                || !(isWorker || ReplicaNeed.isProportional(config.autoscaling()))) {
            return NO_LIMIT;
        }
        if (!serviceTime.restsOn(1) || serviceTime.seconds() == 0) {
            return waitingFor > 0 && waitingFor <= PATIENCE ? replicas : NO_LIMIT;
        }
        Sample now = ago(0);
        double service = serviceTime.seconds();
        double start = Math.max(1, (double) startMicros / Times.SECOND);
        double rate = arrivalRate(service);
        double steady = rate * service;
        double perReplica = isWorker ? slotsEach : config.autoscaling().targetOngoingRequests();
        if (now.waiting() == 0) {
            boolean areLastOfBacklog = now.micros() - waitedMicros < (2 + 2 * service) * Times.SECOND;
            return WholeReplicas.up(Math.max(steady, areLastOfBacklog ? 0 : now.running()) / perReplica);
        }
        double spare = Math.max(0, now.running() - steady);
        double forBacklog = new JobDeadlines(0, start, service)
                .slotsFor(now.waiting() + spare, 0, new JobDeadlines.Slots(spare, 0, 0));
        if (forBacklog <= spare) {
            return WholeReplicas.up(steady / perReplica);
        }
        double slots = steady + forBacklog;
        // The policy of a worker has weighed its backlog by drain-within.
        return isWorker ? NO_LIMIT : WholeReplicas.up(Math.max(steady / perReplica, slots / slotsEach));
    }

    /** In each part, so that a queue which has risen and fallen again does not pass. */
    private boolean isStanding() {
        for (int to = 0; to < STANDING && waitingFor > STANDING; to += FEWEST_FOR_RATE) {
            Sample first = ago(to + FEWEST_FOR_RATE);
            if (Math.abs(ago(to).waiting() - first.waiting())
                    > Math.max(1, 0.1 * (ago(to).arrivals() - first.arrivals()))) {
                return false;
            }
        }
        return waitingFor > STANDING;
    }

    /** Per second, over four service times. The two busiest samples count like the third: a single burst is no rate. */
    private double arrivalRate(double serviceSeconds) {
        int steps = (int) Math.min(Math.min(count, REMEMBERED) - 1, Math.max(FEWEST_FOR_RATE, 4 * serviceSeconds));
        long[] arrivals = new long[steps];
        for (int i = 0; i < steps; i++) {
            arrivals[i] = ago(i).arrivals() - ago(i + 1).arrivals();
        }
        Arrays.sort(arrivals);
        long usual = arrivals[steps - 3];
        return Arrays.stream(arrivals).map(each -> Math.min(each, usual)).sum() / seconds(ago(steps), ago(0));
    }
}
