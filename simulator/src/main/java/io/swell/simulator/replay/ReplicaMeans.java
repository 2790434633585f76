package io.swell.simulator.replay;

import io.swell.simulator.Witness;
import java.util.List;
import java.util.stream.IntStream;

/** The mean number of replicas that start, run or drain in each period of a simulated run. */
final class ReplicaMeans implements Witness {

    private final List<PastLoad.Period> periods;
    private final double[] means;
    private int current;
    private double since;
    private int replicas;

    ReplicaMeans(List<PastLoad.Period> periods) {
        this.periods = periods;
        this.means = new double[periods.size()];
    }

    @Override
    public void provisioned(double now, int count) {
        for (; current < means.length; current++) {
            PastLoad.Period period = periods.get(current);
            double overlap = Math.min(now, period.to()) - Math.max(since, period.from());
            if (overlap > 0) {
                means[current] += replicas * overlap / (period.to() - period.from());
            }
            if (now < period.to()) {
                break;
            }
        }
        since = now;
        replicas = count;
    }

    @Override
    public void ended(double now, double[] waits) {
        provisioned(now, 0);
    }

    double mean(int period) {
        return means[period];
    }

    /** Counts only time in which load was measured, as the real cost does. */
    double replicaSeconds() {
        return IntStream.range(0, means.length)
                .mapToDouble(i -> means[i] * periods.get(i).watched())
                .sum();
    }
}
