package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.DeploymentAnswer;
import io.swell.shared.protocol.OrderAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ScalingOrdersTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ActorTestKit kit = ActorTestKit.create();
    private final List<Integer> ordered = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void ordersWaitInTurnForAControllerThatHasJustBegun() {
        ActorRef<ControllerCommand> controller = kit.spawn(Behaviors.receiveMessage(command -> {
            refuseTwice(command);
            return Behaviors.same();
        }));
        ScalingOrders orders = new ScalingOrders(new ControllerLine(LastingNode.get(kit.system()), () -> controller));

        CompletionStage<Integer> first = orders.scale("shop", 3, Optional.empty());
        CompletionStage<Integer> second = orders.scale("shop", 1, Optional.empty());

        assertThat(first).succeedsWithin(PATIENCE).isEqualTo(3);
        assertThat(second).succeedsWithin(PATIENCE).isEqualTo(1);
        assertThat(ordered).containsExactly(3, 3, 3, 1);
    }

    private void refuseTwice(ControllerCommand command) {
        if (command instanceof ControllerCommand.GetDeployment question) {
            question.replyTo().tell(new DeploymentAnswer(List.of()));
        } else if (command instanceof ControllerCommand.ScaleByHand order) {
            ordered.add(order.replicas());
            order.replyTo()
                    .tell(
                            ordered.size() <= 2
                                    ? OrderAnswer.notYet(order.deployment(), "it has just begun")
                                    : OrderAnswer.accepted(order.deployment(), order.replicas()));
        }
    }
}
