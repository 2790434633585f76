package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.GetDeployment;
import io.swell.shared.protocol.DeploymentAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Questions and orders to a controller that does not answer, as on a downed node: first its controller proxy has ended, then the actor system. */
class InquiryTest {

    @Test
    void anAnswerCountsEvenAfterTheQuestionWasRepeated() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            TestProbe<ControllerCommand> slow = kit.createTestProbe();
            var answer = ask(kit, slow.ref(), Duration.ofDays(1));
            GetDeployment first = slow.expectMessageClass(GetDeployment.class);
            slow.expectMessageClass(GetDeployment.class);

            first.replyTo().tell(new DeploymentAnswer(List.of()));

            assertThat(answer).succeedsWithin(Duration.ofSeconds(20));
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void aQuestionFailsAfterItsTimeoutOrWhenTheNodeStops() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            ActorRef<ControllerCommand> ended = kit.spawn(Behaviors.stopped());
            TestProbe.create(kit.system()).expectTerminated(ended);

            assertThatThrownBy(() -> ask(kit, ended, Duration.ofMillis(50)).get(20, TimeUnit.SECONDS))
                    .hasRootCauseMessage("the controller did not answer within 50ms");

            kit.shutdownTestKit();
            assertThatThrownBy(() -> ask(kit, ended, Duration.ofDays(1)).get(20, TimeUnit.SECONDS))
                    .hasRootCauseMessage("this node has stopped");
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void anOrderWithoutAnAnswerFailsInTheSameWords() {
        ActorTestKit kit = ActorTestKit.create();
        try {
            ActorRef<ControllerCommand> silent = kit.spawn(Behaviors.ignore());
            ControllerClient client = new ControllerClient(kit.system(), silent, Duration.ofMillis(50));

            assertThatThrownBy(() -> client.resume(new DeploymentId("echo"))
                            .toCompletableFuture()
                            .get(20, TimeUnit.SECONDS))
                    .hasRootCauseInstanceOf(TimeoutException.class)
                    .hasRootCauseMessage("the controller did not answer within 50ms");
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static CompletableFuture<DeploymentAnswer> ask(
            ActorTestKit kit, ActorRef<ControllerCommand> controller, Duration timeout) {
        return new Inquiry(kit.system(), controller, timeout)
                .<DeploymentAnswer>ask(replyTo -> new GetDeployment(new DeploymentId("echo"), replyTo))
                .toCompletableFuture();
    }
}
