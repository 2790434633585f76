package io.swell.controller.deploy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.MessageCases;
import io.swell.controller.deploy.DeploymentChanges.AnswersOverdue;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.saved.SavedTexts;
import io.swell.controller.status.ClusterMetrics.GetMetrics;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.ChangePool;
import io.swell.shared.protocol.ControllerCommand.FindRemoved;
import io.swell.shared.protocol.ControllerCommand.GetConfiguration;
import io.swell.shared.protocol.ControllerCommand.GetDeployment;
import io.swell.shared.protocol.ControllerCommand.GetHosts;
import io.swell.shared.protocol.ControllerCommand.GetStatus;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.OrderNodes;
import io.swell.shared.protocol.ControllerCommand.PauseScaling;
import io.swell.shared.protocol.ControllerCommand.ResumeScaling;
import io.swell.shared.protocol.ControllerCommand.ScaleByHand;
import io.swell.shared.protocol.ControllerCommand.SetReportInterval;
import io.swell.shared.protocol.OrderAnswer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Answers operators' questions and carries out their commands, on the controller's thread. */
public final class OperatorRequests {

    private final ControllerState state;
    private final SavedTexts saved;
    private final Deployer deployer;
    private final DeploymentChanges changes;
    private final PoolChanges pools;
    private final CanaryTrials trials;
    private final Duration reportExpiry;
    private final LongConsumer cycle;

    /** @param cycle runs a cycle immediately, so that a command and its answer see the effect of all earlier messages */
    public OperatorRequests(
            ActorContext<ControllerCommand> context,
            Duration reportExpiry,
            LongSupplier wallMillis,
            ControllerState state,
            AppliedDeployments deployments,
            SavedTexts saved,
            Deployer deployer,
            LongConsumer cycle) {
        this.state = state;
        this.saved = saved;
        this.deployer = deployer;
        this.changes = new DeploymentChanges(context, state, deployments, saved, deployer, wallMillis);
        this.pools = new PoolChanges(context, state, saved, wallMillis);
        this.trials = new CanaryTrials(context, state, deployments, saved, deployer, wallMillis);
        this.reportExpiry = reportExpiry;
        this.cycle = cycle;
    }

    public void addTo(MessageCases cases) {
        addQuestions(cases, state.status());
        addCommands(cases);
        addLaterSteps(cases);
    }

    private void addQuestions(MessageCases cases, StatusBoard status) {
        cases.onQuestion(
                        GetStatus.class,
                        (get, now) -> get.replyTo().tell(status.page(get.from(), get.decisions(), now, state.pace())))
                .onQuestion(
                        GetDeployment.class, (get, now) -> get.replyTo().tell(status.deployment(get.deployment(), now)))
                .onQuestion(GetMetrics.class, (get, now) -> get.replyTo().tell(status.metrics(now, state.pace())))
                .onQuestion(
                        GetConfiguration.class,
                        (get, now) -> get.replyTo().tell(status.configuration(get.deployment())))
                .onQuestion(GetHosts.class, (get, now) -> get.replyTo().tell(status.hosts(get.after())))
                .onQuestion(FindRemoved.class, (find, now) -> find.replyTo().tell(status.removed(find.deployments())));
    }

    private void addCommands(MessageCases cases) {
        cases.onChange(PauseScaling.class, (pause, now) -> override(OperatorOrder.of(pause), pause.replyTo(), now))
                .onChange(
                        ResumeScaling.class, (resume, now) -> override(OperatorOrder.of(resume), resume.replyTo(), now))
                .onChange(ScaleByHand.class, (scale, now) -> override(OperatorOrder.of(scale), scale.replyTo(), now))
                .onChange(ChangeDeployment.class, this::change)
                .onChange(SetReportInterval.class, (change, now) -> changes.take(change, reportExpiry, now))
                .onChange(ChangePool.class, (change, now) -> pools.take(change))
                .onChange(OrderNodes.class, (order, now) -> pools.take(order));
    }

    /** The answers and timers that a command waits for. */
    private void addLaterSteps(MessageCases cases) {
        cases.onChange(HandlersChecked.class, (answer, now) -> updateTrialsIf(changes.checked(answer, now)))
                .onChange(DeploymentChanges.AskAgain.class, (timer, now) -> changes.askAgain())
                .onChange(AnswersOverdue.class, (timer, now) -> updateTrialsIf(changes.answersOverdue(timer, now)))
                .onChange(CanaryTrials.Check.class, (timer, now) -> updateTrialsIf(trials.check(now)))
                .onChange(DeploymentChanges.Kept.class, (kept, now) -> changes.kept(kept))
                .onChange(DeploymentChanges.IntervalKept.class, (kept, now) -> changes.intervalKept(kept))
                .onChange(PoolChanges.PoolKept.class, (kept, now) -> pools.kept(kept));
    }

    private void change(ChangeDeployment change, long nowMicros) {
        cycle.accept(nowMicros);
        updateTrialsIf(changes.take(change, nowMicros));
    }

    /** Answers once the command is carried out and saved; the target may be lower if a budget has no room. */
    private void override(OperatorOrder order, ActorRef<OrderAnswer> replyTo, long nowMicros) {
        cycle.accept(nowMicros);
        Optional<OrderAnswer> refusal = deployer.refusal(order);
        if (refusal.isPresent()) {
            replyTo.tell(refusal.get());
            return;
        }
        deployer.order(order, nowMicros);
        cycle.accept(nowMicros);
        OrderAnswer answer = OrderAnswer.accepted(order.deployment(), deployer.target(order.deployment()));
        saved.saveOverride(order.deployment())
                .thenAccept(durability -> replyTo.tell(answer.withWarning(durability.warning())));
    }

    private void updateTrialsIf(boolean hasChanged) {
        if (hasChanged) {
            trials.update();
        }
    }

    /** Continues the canaries of earlier controllers. */
    public void resumeTrials() {
        trials.update();
    }

    public void count(CanaryReading reading) {
        trials.take(reading);
    }

    /** Asks a new host whether it has the handlers of all applied configurations. */
    public void askNewHost(ProcessId host) {
        changes.askNewHost(host);
    }

    /** Saves the progress of rolls and drains; to be called after each cycle. */
    public void saveProgress() {
        pools.saveProgress();
    }
}
