package io.swell.controller.autoscaling.metric;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.MetricSum;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All metrics of one deployment, over all hosts. */
final class DeploymentMetrics implements RecordedMetrics {

    private final Map<String, HostSums> byName = new HashMap<>();

    @Override
    public Optional<MetricOverReplicas> metric(String name) {
        HostSums sums = byName.get(name);
        return sums == null ? Optional.empty() : sums.total();
    }

    /** Whether this changed anything. */
    boolean put(ProcessId host, MetricSum sum) {
        return byName.computeIfAbsent(sum.name(), name -> new HostSums()).put(host, sum);
    }

    void remove(ProcessId host, String name) {
        HostSums sums = byName.get(name);
        if (sums != null) {
            sums.remove(host);
            if (sums.isEmpty()) {
                byName.remove(name);
            }
        }
    }

    /**
     * One metric of one deployment, by host. The total is computed from all hosts when it is needed after a change: a
     * running total of fractions would accumulate rounding errors.
     */
    private static final class HostSums {

        private final Map<ProcessId, MetricSum> byHost = new LinkedHashMap<>();
        private @Nullable MetricOverReplicas total;

        /** Whether this changed anything. */
        boolean put(ProcessId host, MetricSum sum) {
            boolean changed = !sum.equals(byHost.put(host, sum));
            if (changed) {
                total = null;
            }
            return changed;
        }

        void remove(ProcessId host) {
            byHost.remove(host);
            total = null;
        }

        boolean isEmpty() {
            return byHost.isEmpty();
        }

        Optional<MetricOverReplicas> total() {
            if (total == null && !byHost.isEmpty()) {
                int replicas = 0;
                double sum = 0;
                for (MetricSum part : byHost.values()) {
                    replicas += part.replicas();
                    sum = MetricSum.add(sum, part.sum());
                }
                total = new MetricOverReplicas(replicas, sum);
            }
            return Optional.ofNullable(total);
        }
    }
}
