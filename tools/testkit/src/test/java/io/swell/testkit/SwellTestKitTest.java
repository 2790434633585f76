package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SwellTestKitTest {

    private record Greeter(String greeting) implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String name, RequestContext context) {
            CompletableFuture<String> answer = new CompletableFuture<>();
            context.onAbandoned(() -> answer.cancel(false));
            return name.isEmpty() ? answer : CompletableFuture.completedFuture(greeting + " " + name);
        }
    }

    @Test
    void keepsTheApplicationsRoles() {
        assertThat(SwellTestKit.config(ConfigFactory.parseString("akka.cluster.roles = [carts]"))
                        .getStringList("akka.cluster.roles"))
                .containsExactly("controller", "handle", "replica", "carts");
    }

    @Test
    void runsTheDeploymentsOfAProgram() throws Exception {
        var config = ConfigFactory.parseString("swell.deployments.greeter.autoscaling.min-replicas = 0");

        try (SwellTestKit kit =
                SwellTestKit.start(config, node -> node.handler("greeter", replica -> new Greeter("Hello")))) {
            CompletionStage<String> answer =
                    kit.handle("greeter", String.class, String.class).call("Ada");

            assertThat(answer.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo("Hello Ada");
        }
    }

    @Test
    void runsReplicasThatNeedMoreThanTheMachineHas() throws Exception {
        var config = ConfigFactory.parseString("swell.deployments.greeter.resources { cpu = %d, memory = %d }"
                .formatted(
                        Runtime.getRuntime().availableProcessors() + 1,
                        Runtime.getRuntime().maxMemory() + 1));

        try (SwellTestKit kit = SwellTestKit.start(
                config.withFallback(ConfigFactory.load()),
                node -> node.handler("greeter", replica -> new Greeter("Hello")))) {
            CompletionStage<String> answer =
                    kit.handle("greeter", String.class, String.class).call("Ada");

            assertThat(answer.toCompletableFuture().get(20, TimeUnit.SECONDS)).isEqualTo("Hello Ada");
        }
    }

    @Test
    void keepsTheResourcesThatAProgramSets() {
        var config = ConfigFactory.parseString("swell.replica-host.resources.cpu = 3");

        try (SwellTestKit kit = SwellTestKit.start(config, node -> {})) {
            assertThat(kit.system().settings().config().getInt("swell.replica-host.resources.cpu"))
                    .isEqualTo(3);
        }
    }

    @Test
    void aTestCanAbandonARequest() {
        TestRequest request = TestRequest.create();
        CompletableFuture<String> answer =
                new Greeter("Hello").handle("", request).toCompletableFuture();
        List<String> told = new ArrayList<>();

        assertThat(answer).isNotDone();
        request.abandon();
        request.onAbandoned(() -> told.add("late"));

        assertThat(answer).isCancelled();
        assertThat(told).containsExactly("late");
        assertThat(request.remaining()).isZero();
    }

    @Test
    void aPolicyCanBeTestedWithAGivenLoad() {
        AutoscalingPolicy oneForEachQueued = context -> context.running() + context.liveQueued() / context.slots();

        assertThat(oneForEachQueued.desiredReplicas(new TestLoad("max-ongoing-requests = 5", 20, 10, 2).context()))
                .isEqualTo(4);
    }
}
