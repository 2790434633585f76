package io.swell.controller.status.history;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.HistoryCommand.GetHistory;
import io.swell.shared.protocol.HistoryCommand.KeepCopy;
import io.swell.shared.protocol.history.DeploymentHistory;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps the last hour of all deployments on a thread of its own. It subscribes to the samples that the controller of
 * its process publishes, and answers queries. The two processes that would host the controller next have copies, so
 * that only the last seconds are lost in a fail-over.
 */
public final class HistoryActor extends AbstractBehavior<HistoryCommand> {

    /** The history is lost only if these processes and the controller's are lost within seconds. */
    private static final int COPIES = 2;

    /** Published by the controller when it starts, and when deployments were removed. */
    public record DeploymentsChanged(Collection<DeploymentId> deployed) implements HistoryCommand.Local {}

    private record Sampled(ClusterSample sample) implements HistoryCommand.Local {}

    private final ClusterHistory history = new ClusterHistory();
    private final HistoryCopies copies = new HistoryCopies(history);
    private final Supplier<List<ActorRef<HistoryCommand>>> copyKeepers;

    /**
     * Starts with an empty history.
     *
     * @param copyKeepers the other processes' history actors, the next host of the controller first
     */
    public static Behavior<HistoryCommand> create(Supplier<List<ActorRef<HistoryCommand>>> copyKeepers) {
        return Behaviors.setup(context -> new HistoryActor(context, copyKeepers));
    }

    private HistoryActor(ActorContext<HistoryCommand> context, Supplier<List<ActorRef<HistoryCommand>>> copyKeepers) {
        super(context);
        this.copyKeepers = copyKeepers;
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        ClusterSample.class, context.messageAdapter(ClusterSample.class, Sampled::new)));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        DeploymentsChanged.class, context.getSelf().narrow()));
    }

    @Override
    public Receive<HistoryCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Sampled.class, this::onSampled)
                .onMessage(DeploymentsChanged.class, this::onDeploymentsChanged)
                .onMessage(GetHistory.class, this::onGetHistory)
                .onMessage(KeepCopy.class, this::onKeepCopy)
                .build();
    }

    private Behavior<HistoryCommand> onSampled(Sampled message) {
        history.add(message.sample());
        copies.update(copyKeepers.get().stream().limit(COPIES).toList());
        return this;
    }

    private Behavior<HistoryCommand> onDeploymentsChanged(DeploymentsChanged message) {
        history.keepOnly(new HashSet<>(message.deployed()));
        return this;
    }

    private Behavior<HistoryCommand> onKeepCopy(KeepCopy message) {
        message.copies().forEach(history::take);
        message.replays().forEach(history::takeReplay);
        message.served().forEach(history::add);
        return this;
    }

    private Behavior<HistoryCommand> onGetHistory(GetHistory asked) {
        Collection<DeploymentId> wanted =
                asked.deployments().isEmpty() ? history.deploymentsAfter(asked.after()) : asked.deployments();
        HistoryPage page = new HistoryPage();
        for (DeploymentId deployment : wanted) {
            if (!page.add(
                    parts(deployment, asked), asked.wantsReplay() ? history.replay(deployment) : Optional.empty())) {
                break;
            }
        }
        asked.replyTo()
                .tell(new HistoryAnswer(
                        history.knownMillis(),
                        history.sinceMillis(),
                        history.watchedMillis(),
                        page.found(),
                        !page.isFull(),
                        page.replays()));
        return this;
    }

    private List<DeploymentHistory> parts(DeploymentId deployment, GetHistory asked) {
        if (asked.stepMillis() == GetHistory.AS_KEPT) {
            return history.all(deployment);
        }
        int step = asked.stepMillis();
        long end = asked.steps() == 1 ? history.knownMillis() : (history.knownMillis() + step - 1) / step * step;
        return List.of(history.steps(deployment, step, end - (long) step * asked.steps(), asked.steps()));
    }
}
