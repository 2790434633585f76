package io.swell.node.management;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ConfigurationAnswer;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.ChangePool;
import io.swell.shared.protocol.ControllerCommand.GetConfiguration;
import io.swell.shared.protocol.ControllerCommand.GetDeployment;
import io.swell.shared.protocol.ControllerCommand.GetHosts;
import io.swell.shared.protocol.ControllerCommand.OrderNodes;
import io.swell.shared.protocol.ControllerCommand.PauseScaling;
import io.swell.shared.protocol.ControllerCommand.ResumeScaling;
import io.swell.shared.protocol.ControllerCommand.ScaleByHand;
import io.swell.shared.protocol.ControllerCommand.SetReportInterval;
import io.swell.shared.protocol.DeploymentAnswer;
import io.swell.shared.protocol.HostsAnswer;
import io.swell.shared.protocol.HostsAnswer.HostStatus;
import io.swell.shared.protocol.IntervalAnswer;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.PoolAnswer;
import io.swell.shared.protocol.StatusPage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends this process's queries and commands to the controller, on whichever node it runs. An answer fails with a
 * {@code TimeoutException} if it does not arrive in time; an order may have been carried out then.
 */
public final class ControllerClient {

    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final ActorSystem<?> system;
    private final ActorRef<ControllerCommand> controller;
    private final Duration timeout;
    private final LastStatus last = new LastStatus(System::nanoTime);

    public ControllerClient(ActorSystem<?> system, ActorRef<ControllerCommand> controller, Duration timeout) {
        this.system = system;
        this.controller = controller;
        this.timeout = timeout;
    }

    /**
     * The status of all deployments and processes.
     *
     * @param decisions most decisions of each deployment; the newest are returned
     */
    public CompletionStage<ClusterStatus> status(int decisions) {
        return remembered(StatusPages.collect(inquiry(), decisions), status -> last.heard(status.deployments()));
    }

    /** The status of the node pools, which the first page of the status has. */
    public CompletionStage<List<NodesStatus.PoolStatus>> pools() {
        return inquiry()
                .<StatusPage>ask(replyTo -> new ControllerCommand.GetStatus(replyTo, StatusPage.Cursor.START, 0))
                .thenApply(page -> page.status().nodes().map(NodesStatus::pools).orElse(List.of()));
    }

    /** The status of a deployment; empty if there is none of this name. */
    public CompletionStage<Optional<DeploymentStatus>> deployment(DeploymentId deployment) {
        return remembered(
                inquiry()
                        .<DeploymentAnswer>ask(replyTo -> new GetDeployment(deployment, replyTo))
                        .thenApply(DeploymentAnswer::status),
                status -> last.heard(deployment, status));
    }

    /** The present configuration of a deployment; empty if there is none of this name. */
    public CompletionStage<Optional<DeploymentConfig>> configuration(DeploymentId deployment) {
        return inquiry()
                .<ConfigurationAnswer>ask(replyTo -> new GetConfiguration(deployment, replyTo))
                .thenApply(answer -> Optional.of(answer.configuration())
                        .filter(text -> !text.isEmpty())
                        .map(text -> DeploymentText.read(deployment, text)));
    }

    /** The resources of replica hosts and how much of them is in use, in order of address. */
    public CompletionStage<List<HostStatus>> hosts() {
        return hostsAfter("", inquiry(), List.of());
    }

    private static CompletionStage<List<HostStatus>> hostsAfter(String after, Inquiry inquiry, List<HostStatus> known) {
        return inquiry.<HostsAnswer>ask(replyTo -> new GetHosts(after, replyTo)).thenCompose(answer -> {
            List<HostStatus> all =
                    Stream.concat(known.stream(), answer.hosts().stream()).toList();
            return answer.last() || answer.hosts().isEmpty()
                    ? CompletableFuture.completedFuture(all)
                    : hostsAfter(all.getLast().address(), inquiry, all);
        });
    }

    /**
     * Keeps the present number of replicas.
     *
     * @param duration for how long; empty until it is resumed
     */
    public CompletionStage<OrderAnswer> pause(DeploymentId deployment, Optional<Duration> duration) {
        return order(replyTo -> new PauseScaling(deployment, duration.orElse(Duration.ZERO), replyTo));
    }

    /** Ends a manual order: the policy decides again. */
    public CompletionStage<OrderAnswer> resume(DeploymentId deployment) {
        return order(replyTo -> new ResumeScaling(deployment, replyTo));
    }

    /**
     * Sets the number of replicas.
     *
     * @param duration for how long; empty until it is resumed
     */
    public CompletionStage<OrderAnswer> scale(DeploymentId deployment, int replicas, Optional<Duration> duration) {
        return order(replyTo -> new ScaleByHand(deployment, replicas, duration.orElse(Duration.ZERO), replyTo));
    }

    /** Sets the interval of load reports. With {@code dryRun} it is only checked. */
    public CompletionStage<IntervalAnswer> reportEvery(Duration interval, boolean dryRun) {
        return order(replyTo -> new SetReportInterval(interval, dryRun, replyTo));
    }

    /**
     * Applies or removes the configuration of a deployment.
     *
     * @param configuration as {@link io.swell.shared.config.DeploymentText} has it; {@link ChangeDeployment#NONE} to
     *     remove it
     * @param version the latest that the caller has seen; {@link ChangeDeployment#ANY} for any
     * @param dryRun whether to return the differences and change nothing
     * @param canaryShare share of the calls that new replicas get first; 0 to replace all at once
     * @param canaryTime how long they get it
     */
    public CompletionStage<ChangeAnswer> change(
            DeploymentId deployment,
            String configuration,
            long version,
            boolean dryRun,
            double canaryShare,
            Duration canaryTime) {
        return order(replyTo -> new ChangeDeployment(
                deployment, configuration, version, dryRun, canaryShare, canaryTime.toMillis(), replyTo));
    }

    /**
     * Applies settings to a pool.
     *
     * @param settings as {@link io.swell.shared.config.PoolSettingsText} has them
     * @param revision the latest that the caller has seen; {@link ChangeDeployment#ANY} for any
     */
    public CompletionStage<PoolAnswer> changePool(String pool, String settings, long revision, boolean dryRun) {
        return order(replyTo -> new ChangePool(pool, settings, revision, dryRun, replyTo));
    }

    /** Rolls a pool or drains a node, or cancels that. */
    public CompletionStage<PoolAnswer> orderNodes(OrderNodes.Action action, String name) {
        return order(replyTo -> new OrderNodes(action, name, replyTo));
    }

    /** Repeats an order, within this client's timeout, while a controller that has just begun refuses it. It has had no effect then. */
    public <T> CompletionStage<T> repeatWhile(Predicate<T> isTooEarly, Supplier<CompletionStage<T>> order) {
        return repeatWhile(isTooEarly, order, System.nanoTime() + timeout.toNanos());
    }

    private static <T> CompletionStage<T> repeatWhile(
            Predicate<T> isTooEarly, Supplier<CompletionStage<T>> order, long endNanos) {
        return order.get().thenCompose(answer -> {
            CompletableFuture<T> answered = CompletableFuture.completedFuture(answer);
            return isTooEarly.test(answer) && System.nanoTime() - endNanos < 0
                    ? answered.thenComposeAsync(refusal -> repeatWhile(isTooEarly, order, endNanos), AFTER_A_PAUSE)
                    : answered;
        });
    }

    /** The latest answers, for times without a controller. */
    LastStatus last() {
        return last;
    }

    private <T> CompletionStage<T> remembered(CompletionStage<T> answer, Consumer<T> memory) {
        return answer.whenComplete((value, failure) -> {
            if (failure == null) {
                memory.accept(value);
            } else if (Inquiry.isTimeout(failure)) {
                last.heardNothing();
            }
        });
    }

    private Inquiry inquiry() {
        return new Inquiry(system, controller, timeout);
    }

    /** Sent once: a late repetition could undo a newer order. */
    private <T> CompletionStage<T> order(Function<ActorRef<T>, ControllerCommand> order) {
        return AskPattern.ask(controller, order, timeout, system.scheduler())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Inquiry.isTimeout(failure) ? Inquiry.noAnswerWithin(timeout, system) : failure));
    }
}
