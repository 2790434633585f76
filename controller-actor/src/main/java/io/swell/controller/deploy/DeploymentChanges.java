package io.swell.controller.deploy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.HostBook;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.deploy.applied.ChangeJudge;
import io.swell.controller.deploy.applied.ChangeJudge.Verdict;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.controller.saved.Durability;
import io.swell.controller.saved.SavedTexts;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.DurationText;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ChangeAnswer.Outcome;
import io.swell.shared.protocol.ChangeAnswer.Storage;
import io.swell.shared.protocol.ChangeAnswer.UnableNode;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.SetReportInterval;
import io.swell.shared.protocol.IntervalAnswer;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Carries out changes of deployments while the cluster runs, and saves them before operators get an answer. If a change starts
 * replicas, all hosts are asked first whether they have the handler.
 */
public final class DeploymentChanges {

    /** Of one shard. A larger one would exceed Artery's frame of 256 KiB and be lost. */
    private static final int MOST_CHARACTERS = 100 * 1_024;

    private final ActorContext<ControllerCommand> context;
    private final Term term;
    private final ReplicaFleet fleet;
    private final HostBook hosts;
    private final ReportPace pace;
    private final AppliedDeployments deployments;
    private final ChangeJudge judge;
    private final SavedTexts memory;
    private final Deployer deployer;
    private final LongSupplier wallMillis;
    private final HandlerQuestions questions;
    private final List<Waiting> waiting = new ArrayList<>();
    private boolean isIntervalSaved = true;

    /** A change that waits until all hosts have answered whether they have its handler. */
    private record Waiting(ChangeDeployment change, String version) {}

    /** The change no longer waits for hosts that have not answered. */
    public record AnswersOverdue(ChangeDeployment change) implements ControllerCommand.Local {}

    /** The change is saved, or that has failed. */
    public record Kept(ActorRef<ChangeAnswer> replyTo, ChangeAnswer answer, Durability durability)
            implements ControllerCommand.Local {}

    /** The same for the interval of reports. */
    public record IntervalKept(ActorRef<IntervalAnswer> replyTo, IntervalAnswer answer, Durability durability)
            implements ControllerCommand.Local {}

    /** Time to ask hosts again that have not answered. */
    public enum AskAgain implements ControllerCommand.Local {
        INSTANCE
    }

    public DeploymentChanges(
            ActorContext<ControllerCommand> context,
            ControllerState state,
            AppliedDeployments deployments,
            SavedTexts memory,
            Deployer deployer,
            LongSupplier wallMillis) {
        this.context = context;
        this.term = state.term();
        this.fleet = state.fleet();
        this.hosts = state.hosts();
        this.pace = state.pace();
        this.deployments = deployments;
        this.judge = new ChangeJudge(deployments);
        this.memory = memory;
        this.deployer = deployer;
        this.wallMillis = wallMillis;
        this.questions = new HandlerQuestions(
                state,
                () -> context.scheduleOnce(HandlerQuestions.ANSWER_TIMEOUT, context.getSelf(), AskAgain.INSTANCE));
    }

    /** Returns whether something has changed; the next cycle carries it out. */
    public boolean take(ChangeDeployment change, long nowMicros) {
        if (!deployer.knowsWhatRuns()) {
            change.replyTo()
                    .tell(new ChangeAnswer(
                            change.deployment(),
                            Outcome.NOT_YET,
                            0,
                            List.of(),
                            false,
                            List.of(),
                            "",
                            Deployer.HAS_JUST_BEGUN,
                            List.of()));
            return false;
        }
        Verdict verdict = judge(change);
        if (verdict.needsNewReplicas() && !hosts.all().isEmpty()) {
            DeploymentConfig config = verdict.configuration().orElseThrow();
            waiting.add(new Waiting(change, HandlerQuestions.versionOf(config)));
            questions.ask(config);
            context.scheduleOnce(HandlerQuestions.ANSWER_TIMEOUT, context.getSelf(), new AnswersOverdue(change));
            return false;
        }
        return carryOut(change, verdict, nowMicros);
    }

    /** Changes how often processes report, if that is allowed. */
    public void take(SetReportInterval change, Duration reportExpiry, long nowMicros) {
        Duration before = deployments.reportInterval();
        String objection = judge.objection(change.interval(), reportExpiry);
        IntervalAnswer answer = new IntervalAnswer(before, objection);
        if (!objection.isEmpty() || change.dryRun() || (change.interval().equals(before) && isIntervalSaved)) {
            change.replyTo().tell(answer);
            return;
        }
        deployments.reportEvery(change.interval());
        pace.setInterval(change.interval(), nowMicros);
        context.getLog()
                .info(
                        "An operator changed how often processes report. interval={}",
                        DurationText.of(change.interval()));
        isIntervalSaved = false;
        context.pipeToSelf(
                memory.saveCommand(change.interval(), wallMillis.getAsLong()),
                (durability, never) -> new IntervalKept(change.replyTo(), answer, durability));
    }

    /** Answers the operator. */
    public void intervalKept(IntervalKept kept) {
        isIntervalSaved = kept.durability().isComplete();
        kept.replyTo().tell(kept.answer().withWarning(kept.durability().warning()));
    }

    private Verdict judge(ChangeDeployment change) {
        Verdict verdict = judge.judge(change.deployment(), change.configuration(), change.version());
        return change.canaryShare() > 0
                        && verdict.configuration()
                                .filter(DeploymentConfig::isServer)
                                .isPresent()
                ? new Verdict(
                        verdict.answer()
                                .refused("a server can have no canary, since its load balancer chooses the node"),
                        Optional.empty())
                : verdict;
    }

    /** Returns whether something has changed. */
    public boolean checked(HandlersChecked answer, long nowMicros) {
        questions.answered(answer);
        return carryOutWhere(each -> questions.isAnswered(each.version()), nowMicros);
    }

    /** Returns whether something has changed. */
    public boolean answersOverdue(AnswersOverdue overdue, long nowMicros) {
        return carryOutWhere(each -> each.change().equals(overdue.change()), nowMicros);
    }

    private boolean carryOutWhere(Predicate<Waiting> which, long nowMicros) {
        List<Waiting> ready = waiting.stream().filter(which).toList();
        waiting.removeAll(ready);
        boolean changed = false;
        for (Waiting each : ready) {
            changed |= carryOut(each.change(), judge(each.change()), nowMicros);
        }
        if (!ready.isEmpty()) {
            questions.forgetAllBut(Stream.concat(
                    deployments.inUse().map(HandlerQuestions::versionOf),
                    waiting.stream().map(Waiting::version)));
        }
        return changed;
    }

    private boolean carryOut(ChangeDeployment change, Verdict judged, long nowMicros) {
        Verdict verdict =
                judged.configuration().map(config -> withNodes(judged, config)).orElse(judged);
        if (!verdict.isChange()) {
            change.replyTo().tell(verdict.answer());
            return false;
        }
        DeploymentId id = change.deployment();
        long nowMillis = wallMillis.getAsLong();
        boolean isTried = change.canaryShare() > 0 && verdict.canBeTried();
        double share = isTried ? change.canaryShare() : 0;
        long untilMillis = nowMillis + change.canaryMillis();
        AppliedDeployment applied = deployments.entry(verdict, share, untilMillis, term, nowMillis);
        ChangeAnswer answer = withStorage(verdict.answer(), applied);
        if (change.dryRun() || !answer.wasTaken()) {
            change.replyTo().tell(answer);
            return false;
        }
        deployments.make(verdict, applied);
        context.getLog()
                .info(
                        "An operator has changed a deployment. deployment={} change={} version={} keys={}",
                        id,
                        answer.outcome(),
                        applied.version(),
                        answer.differences().stream().map(Difference::key).toList());
        if (!isTried) {
            verdict.configuration()
                    .ifPresentOrElse(
                            config -> deployer.deploy(config, applied.status(), nowMicros),
                            () -> deployer.withdraw(id));
        }
        context.pipeToSelf(
                memory.saveCommand(id, applied),
                (durability, never) -> new Kept(change.replyTo(), answer.at(applied.version()), durability));
        deployments.forgetRemoved().ifPresent(memory::forgetRemoval);
        return true;
    }

    /**
     * Adds the room that a change takes to its answer, or refuses the change if its shard has too little. Removals are never refused.
     *
     * @param entry that the change would save
     */
    private ChangeAnswer withStorage(ChangeAnswer answer, AppliedDeployment entry) {
        DeploymentId changed = answer.deployment();
        int shard = Kind.APPLIED.shard(changed.name());
        int before = deployments.characters(changed::equals);
        int others =
                deployments.characters(other -> !other.equals(changed) && Kind.APPLIED.shard(other.name()) == shard);
        Storage storage = new Storage(shard, entry.text().length() - before, MOST_CHARACTERS - others - before);
        return storage.added() > storage.free() && entry.configuration().isPresent()
                ? answer.refused(changed + " needs " + storage.added() + " characters where " + storage.free() + " of "
                        + MOST_CHARACTERS + " are free for applied configurations; put large texts of handler-config"
                        + " into files")
                : answer.with(storage);
    }

    /** Answers the operator. */
    public void kept(Kept kept) {
        Durability durability = kept.durability();
        deployments.saved(kept.answer().deployment(), durability.isComplete());
        kept.replyTo()
                .tell(
                        durability.byMajority()
                                ? kept.answer().withWarning(durability.warning())
                                : kept.answer().notKept());
    }

    /** Names the hosts that cannot run the configuration. If none can, a change that needs new replicas is refused. */
    private Verdict withNodes(Verdict verdict, DeploymentConfig config) {
        List<UnableNode> unable = fleet.unable(HandlerQuestions.versionOf(config)).entrySet().stream()
                .map(node -> new UnableNode(node.getKey().address(), node.getValue()))
                .toList();
        ChangeAnswer answer = verdict.answer().with(unable);
        boolean isNowhere = !unable.isEmpty() && unable.size() == hosts.all().size();
        return new Verdict(
                isNowhere && verdict.needsNewReplicas()
                        ? answer.refused(
                                "no node can run it: " + unable.getFirst().why())
                        : answer,
                verdict.configuration());
    }

    /** Asks a new host whether it has the handlers of all applied configurations. */
    public void askNewHost(ProcessId host) {
        questions.askNewHost(host, deployments.changed());
    }

    /** Asks hosts again that have not answered. */
    public void askAgain() {
        questions.repeat();
    }
}
