package io.swell.cli.simulate;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.simulator.trace.LoadedTrace;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The values of {@code --cpu}.
 *
 * @param byName of the deployment; the empty name stands for all others
 */
public record CpuTimes(Map<String, Duration> byName) {

    /** Refuses a time for a deployment that is not among these. */
    public void requireAmong(Collection<DeploymentId> simulated) {
        List<String> names = simulated.stream().map(DeploymentId::name).sorted().toList();
        for (String name : byName.keySet()) {
            if (!name.isEmpty() && !names.contains(name)) {
                throw BadInput.of("--cpu", "must name one of " + String.join(", ", names), name);
            }
        }
    }

    /** The load with the deployment's CPU time, if one is given. */
    public LoadedTrace addTo(DeploymentId deployment, LoadedTrace load) {
        Duration mean = byName.containsKey(deployment.name()) ? byName.get(deployment.name()) : byName.get("");
        return mean == null ? load : load.computing(mean);
    }
}
