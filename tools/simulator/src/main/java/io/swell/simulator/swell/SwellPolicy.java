package io.swell.simulator.swell;

import io.swell.shared.config.ControllerSettings;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.MetricsPusherSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Contender;
import io.swell.simulator.Outcome;
import io.swell.simulator.Simulation;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;

/**
 * One of Swell's policies as an entry in a simulated comparison.
 *
 * @param name for the outcome
 * @param deployment configuration with its policy
 * @param controller settings of the controller
 * @param pusher settings of the load reports
 * @param phase of the reports, as a share of their interval, from 0 to below 1
 */
public record SwellPolicy(
        String name,
        DeploymentConfig deployment,
        ControllerSettings controller,
        MetricsPusherSettings pusher,
        double phase)
        implements Contender {

    @Override
    public Outcome play(Trace trace, Conditions conditions, Witness witness) {
        Conditions warm = conditions.withWarmReplicas(conditions.bounded(conditions.warmReplicas()));
        return Simulation.run(
                name, trace, warm, pool -> new SwellScaler(this, trace, conditions, pool, witness), witness);
    }
}
