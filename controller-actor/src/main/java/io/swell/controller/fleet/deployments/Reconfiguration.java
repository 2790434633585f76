package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.deployments.ReplicaOperation.Reconfigure;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives a deployment's new {@code handler-config} to its running replicas, one after another. While a replica waits for that, it counts
 * as current, so nothing replaces it. After the first failure the remaining ones are outdated: the others would probably fail too.
 */
public final class Reconfiguration {

    /** Longest time for one replica. */
    static final long LIMIT_MICROS = 60_000_000;

    private boolean hasFailed;

    /** Version of a trial that was not deployed; its replicas may be damaged. */
    private String rejected = "";

    private @Nullable Replica present;
    private long orderDueMicros = Micros.NEVER;
    private long limitMicros = Micros.NEVER;

    /** Another version is wanted. */
    void restart() {
        hasFailed = false;
        end();
    }

    void reject(String version) {
        rejected = version;
    }

    /** Whether the replica can take the wanted version in place. */
    boolean awaits(Replica replica, DeploymentState deployment) {
        return replica.isReconfigurable()
                && !hasFailed
                && replica.isRunning()
                && replica.flaw().isEmpty()
                && deployment.isOlder(replica)
                && !replica.version().equals(rejected)
                && deployment
                        .templateOf(replica.version())
                        .code()
                        .equals(deployment.template().code());
    }

    /** Notes the end of the present replica's reconfiguration. To be called before a plan counts replicas. */
    public void observe(DeploymentState deployment, long now) {
        if (present == null) {
            return;
        }
        boolean isThere = deployment.allReplicas().contains(present);
        hasFailed |= isThere && deployment.isOlder(present) && (!present.isReconfigurable() || now >= limitMicros);
        hasFailed |= !isThere && present.isRunning(); // its node was lost, perhaps to this configuration
        if (!isThere || !awaits(present, deployment)) {
            end();
        }
    }

    /** The order that is due, if any. It is repeated until the host reports its effect. */
    public Optional<Reconfigure> order(DeploymentState deployment, long now, long orderTimeoutMicros) {
        if (present == null) {
            present = deployment
                    .replicas(it -> awaits(it, deployment) && it.host().isReachable())
                    .stream()
                    .findFirst()
                    .orElse(null);
            if (present == null) {
                return Optional.empty();
            }
            limitMicros = Micros.after(now, LIMIT_MICROS);
        } else if (now < orderDueMicros) {
            return Optional.empty();
        }
        orderDueMicros = Micros.after(now, orderTimeoutMicros);
        return Optional.of(new Reconfigure(present.id(), present.host().id()));
    }

    /** When the deployment must be planned again. */
    public long dueMicros() {
        return Math.min(orderDueMicros, limitMicros);
    }

    private void end() {
        present = null;
        orderDueMicros = Micros.NEVER;
        limitMicros = Micros.NEVER;
    }
}
