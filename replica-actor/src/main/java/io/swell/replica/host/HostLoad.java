package io.swell.replica.host;

import io.swell.replica.context.RequestGauge;
import io.swell.shared.balancing.CallWeight;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the answers of a host's replicas report its {@linkplain NodeLoads load}. The weights of calls are measured once a second, and the
 * open calls are counted for each answer. One thread only.
 */
final class HostLoad {

    /** One deployment in the last second, as means. */
    record Reading(List<RequestGauge> replicas, double cpu, double calls, double waitingForCpu) {}

    private record Weighted(RequestGauge replica, double cpusOfCall) {}

    /** Read by the replicas' threads. */
    private record Report(List<Weighted> replicas, double background, double processors) {
        int load() {
            double needed = background;
            for (Weighted each : replicas) {
                needed += each.cpusOfCall * each.replica.ongoing();
            }
            return NodeLoads.report(needed, processors);
        }
    }

    private final Map<DeploymentId, CallWeight> weights = new HashMap<>();

    /** An idle replica is not observed, and must find the latest one when it is called again. */
    private volatile Report report = new Report(List.of(), 0, 1);

    /** @param otherCpu what the process uses beside its replicas, such as for a web server */
    void observe(Map<DeploymentId, Reading> deployments, double otherCpu, double processors) {
        weights.keySet().retainAll(deployments.keySet());
        List<Weighted> weighted = new ArrayList<>();
        double background = otherCpu;
        for (Map.Entry<DeploymentId, Reading> each : deployments.entrySet()) {
            Reading reading = each.getValue();
            CallWeight weight = weights.computeIfAbsent(each.getKey(), first -> new CallWeight());
            weight.observe(reading.cpu(), reading.calls(), reading.waitingForCpu());
            background += Math.max(0, reading.cpu() - reading.calls());
            if (weight.cpus() > 0) {
                reading.replicas().forEach(replica -> weighted.add(new Weighted(replica, weight.cpus())));
            }
        }
        report = new Report(weighted, background, processors);
        weighted.forEach(each -> each.replica.reportNodeLoad(() -> report.load(), each.cpusOfCall));
    }
}
