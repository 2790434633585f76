package io.swell.controller;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Deployments whose policy does not exist or cannot be created. */
class UnusablePolicyTest {

    /** Its constructor throws. */
    public static final class Unlicensed implements AutoscalingPolicy {
        public Unlicensed() {
            throw new IllegalStateException("no licence");
        }

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            return 1;
        }
    }

    @Test
    void aDeploymentWithAnUnusablePolicyGivesTheReasonAndOthersScale() {
        String unlicensed = Unlicensed.class.getName();
        try (ControllerFixture cluster = new ControllerFixture("""
                swell.deployments {
                  misspelt.autoscaling { min-replicas = 0, policy = adaptve }
                  missing.autoscaling { min-replicas = 0, policy = com.acme.Missing }
                  unlicensed.autoscaling { min-replicas = 0, policy = "%s" }
                }
                """.formatted(unlicensed))) {
            ActorRef<ControllerCommand> controller = cluster.start();
            cluster.introduced(controller);
            cluster.push(controller, cluster.queued(1, 0, 2));

            assertThat(cluster.expectStart().replica().deployment()).isEqualTo(ECHO);
            List<DeploymentStatus> status = cluster.status(controller).deployments();
            assertThat(status)
                    .filteredOn(each -> each.health() == Availability.DEPLOYED)
                    .extracting(DeploymentStatus::deployment)
                    .containsExactly(ECHO);
            assertThat(status)
                    .filteredOn(each -> each.health() == Availability.UNHEALTHY)
                    .extracting(DeploymentStatus::detail)
                    .containsExactly(
                            "policy must be one of " + AutoscalingPolicy.names()
                                    + " or a class on the class path, was: com.acme.Missing",
                            "policy must be one of " + AutoscalingPolicy.names()
                                    + " or the name of a class (nearest: adaptive), was: adaptve",
                            "policy must name a class that can be made (java.lang.IllegalStateException: no licence),"
                                    + " was: " + unlicensed);
        }
    }

    // The host has 8 processors, and each replica needs one.
    @Test
    void aDeploymentWithAnUnusablePolicyLeavesResourcesForOthers() {
        try (ControllerFixture cluster = new ControllerFixture("""
                swell.deployment-defaults.autoscaling.share-when-quiet = false
                swell.deployments {
                  reports { handler = com.acme.Reports, autoscaling { min-replicas = 10, policy = Adaptive } }
                  checkout { handler = com.acme.Checkout, autoscaling.min-replicas = 1 }
                }
                """)) {
            cluster.introduced(cluster.start());

            assertThat(Stream.generate(cluster::expectStart).limit(8))
                    .extracting(start -> start.replica().deployment().name())
                    .contains("checkout");
        }
    }
}
