package io.swell.simulator.replay;

import io.swell.simulator.Witness;
import java.util.List;
import java.util.stream.IntStream;

/** The mean number of replicas that start, run or drain in each period of a simulated run. */
final class ReplicaMeans implements Witness {

    private final List<PastLoad.Period> periods;
    private final double[] means;
    private final double lead;
    private int current;
    private double since;
    private int replicas;

    /** @param lead seconds of the run before time 0 of the periods */
    ReplicaMeans(List<PastLoad.Period> periods, double lead) {
        this.lead = lead;
        this.periods = periods;
        this.means = new double[periods.size()];
    }

    @Override
    public void provisioned(double runSeconds, int count) {
        double now = runSeconds - lead;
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
