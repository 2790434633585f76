package com.acme.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.testkit.TestDeployment;
import org.junit.jupiter.api.Test;

/** Quoted in docs/services/services.md#testing. */
class BySessionsTest {

    @Test
    void wantsOneReplicaForEveryHundredSessions() {
        AutoscalingContext context = TestDeployment.of("autoscaling.max-replicas = 9")
                .replicas(2, 2) // running, and the target
                .metric("sessions", 150, 250) // one value for each replica
                .context();

        assertEquals(4.0, new BySessions().desiredReplicas(context));
    }
}
