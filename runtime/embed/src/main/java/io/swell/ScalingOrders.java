package io.swell;

import io.swell.node.management.ControllerClient;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.OrderNodes.Action;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.PoolAnswer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Lets a program override a deployment's autoscaler, or roll and drain the nodes of a pool. An order for a deployment holds until its
 * time is over or the deployment is resumed, also after a fail-over of the controller. The deployment's status shows it. A later order
 * replaces an earlier one.
 *
 * <p>Methods for deployments return the new target. Each method fails with an {@link IllegalArgumentException} if the controller refuses
 * the order, and with a {@code TimeoutException} if the controller does not answer in time: the order may have been
 * carried out then, and can be repeated. While there is no controller, as right after the start, an order waits up to 30 s
 * for one, and as long again until that knows which replicas run. Orders of one process are sent one after the other.
 *
 * <p>A method completes once its command is on the controller's disk. If the disk fails, the command is still in force, and this node logs a warning.
 */
public final class ScalingOrders {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private static final Duration CONTROLLER_LIMIT = Duration.ofSeconds(30);

    private final ControllerLine line;
    private CompletionStage<?> lastOrder = CompletableFuture.completedFuture(null);

    ScalingOrders(ControllerLine line) {
        this.line = line;
    }

    /**
     * Keeps the present number of replicas. Overrides load, bounds and schedule.
     *
     * @param duration for how long, from 1s to 366d; empty until it is resumed
     */
    public CompletionStage<Integer> pause(String deployment, Optional<Duration> duration) {
        return give(deployment, (controller, id) -> controller.pause(id, duration));
    }

    /** Ends a manual order. Decisions continue from the present replicas, and delays start over. */
    public CompletionStage<Integer> resume(String deployment) {
        return give(deployment, ControllerClient::resume);
    }

    /**
     * Sets the number of replicas, also outside of the bounds. A budget may still reduce it.
     *
     * @param replicas from 0 to 100,000
     * @param duration for how long, from 1s to 366d; empty until it is resumed
     */
    public CompletionStage<Integer> scale(String deployment, int replicas, Optional<Duration> duration) {
        return give(deployment, (controller, id) -> controller.scale(id, replicas, duration));
    }

    /**
     * Replaces all nodes of a pool, new ones first. It completes once the order is saved; the pool's status shows the progress.
     */
    public CompletionStage<Void> roll(String pool) {
        return give(Action.ROLL, pool);
    }

    /** Ends a roll. Nodes that are sealed already still go. */
    public CompletionStage<Void> cancelRoll(String pool) {
        return give(Action.CANCEL_ROLL, pool);
    }

    /**
     * Moves the replicas off a node of a pool, and removes it. It completes once the order is saved.
     *
     * @param node its id or its address
     */
    public CompletionStage<Void> drain(String node) {
        return give(Action.DRAIN, node);
    }

    /** Keeps a node that was to be drained, unless it is sealed already. */
    public CompletionStage<Void> cancelDrain(String node) {
        return give(Action.CANCEL_DRAIN, node);
    }

    private CompletionStage<Void> give(Action action, String name) {
        return inTurn(
                        line.ask(CONTROLLER_LIMIT, ControllerClient::hosts),
                        answer -> answer.result() == PoolAnswer.Result.NOT_YET,
                        controller -> controller.orderNodes(action, name))
                .thenAccept(answer -> {
                    if (answer.result() != PoolAnswer.Result.DONE) {
                        throw new IllegalArgumentException(answer.objection());
                    }
                    ControllerLine.logWarning(name, answer.warning());
                });
    }

    private CompletionStage<Integer> give(
            String deployment, BiFunction<ControllerClient, DeploymentId, CompletionStage<OrderAnswer>> order) {
        DeploymentId id = new DeploymentId(deployment);
        return inTurn(
                        line.ask(CONTROLLER_LIMIT, patient -> patient.deployment(id)),
                        answer -> answer.outcome() == OrderAnswer.Outcome.NOT_YET,
                        controller -> order.apply(controller, id))
                .thenApply(ScalingOrders::targetOf);
    }

    /** An order without an answer is not repeated, so a question finds the controller first. */
    private synchronized <T> CompletionStage<T> inTurn(
            CompletionStage<?> found, Predicate<T> isTooEarly, Function<ControllerClient, CompletionStage<T>> order) {
        CompletionStage<T> answer = lastOrder
                .handle((result, failure) -> true)
                .thenCompose(earlierEnded -> found)
                .thenCompose(status -> line.ask(
                        CONTROLLER_LIMIT,
                        patient -> patient.repeatWhile(isTooEarly, () -> line.ask(ANSWER_LIMIT, order))));
        lastOrder = answer;
        return answer;
    }

    private static int targetOf(OrderAnswer answer) {
        if (answer.wasRefused()) {
            throw new IllegalArgumentException(answer.objection());
        }
        ControllerLine.logWarning(answer.deployment().name(), answer.warning());
        return answer.target();
    }
}
