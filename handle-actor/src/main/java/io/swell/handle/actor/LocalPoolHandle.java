package io.swell.handle.actor;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.LocalPoolTable;
import io.swell.handle.directory.Routes;
import io.swell.handle.routing.OngoingRequests;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.Optional;

/**
 * The part of a {@link HandleActor} that only the handle of a local pool has. It takes the replicas from the pool, and only the limits from the
 * controller. So the pool works while there is no controller, and its messages never leave the JVM.
 */
public final class LocalPoolHandle {

    sealed interface Command extends HandleActor.Own, DeadLetterSuppression {}

    /** Comes before the pool's first message. */
    public record Open(RoutingLimits limits, LocalPoolListener pool) implements HandleActor.Own {}

    public record Started(ReplicaId replica, ActorRef<ReplicaCommand> ref) implements Command {}

    public record Drains(ReplicaId replica) implements Command {}

    public record Ended(ReplicaId replica) implements Command {}

    public record AtMaximum(boolean is) implements Command {}

    public enum Stopped implements Command {
        INSTANCE
    }

    private final LocalPoolTable table;
    private final LocalPoolListener pool;
    private RoutingLimits limits;
    private boolean isAtMaximum;
    private int target;

    /** The routes for which the pool has been told that messages wait. */
    private long toldVersion;

    LocalPoolHandle(DeploymentId deployment, Open open) {
        this.limits = open.limits();
        this.table = new LocalPoolTable(deployment, forHandle());
        this.pool = open.pool();
    }

    /** The pool itself holds its actors for a broadcast, and knows whether it may add one. */
    private RoutingLimits forHandle() {
        return limits.withLocalPools(Optional.empty())
                .withHold(BroadcastHold.HELD)
                .withAtMaximum(isAtMaximum);
    }

    Routes routes() {
        return table.routes();
    }

    /** Takes in the limits of the controller's routes, unless it does not know of the pools yet. */
    void follow(RoutingLimits ofController) {
        ofController.localPools().ifPresent(allowed -> {
            target = allowed.target();
            limits = ofController;
            table.setLimits(forHandle());
            pool.limitsChanged(limits);
        });
    }

    void onCommand(Command command) {
        switch (command) {
            case Started(ReplicaId replica, ActorRef<ReplicaCommand> ref) -> table.add(replica, ref);
            case Drains(ReplicaId replica) -> table.delist(replica);
            case Ended(ReplicaId replica) -> table.end(replica);
            case AtMaximum(boolean is) -> {
                isAtMaximum = is;
                table.setLimits(forHandle());
            }
            case Stopped _ -> table.stop();
        }
    }

    /** To be called after each message of the handle. */
    void noteWaiting(OngoingRequests ongoing) {
        RunningReplicas running = ongoing.replicas();
        if (running.version() == toldVersion || !ongoing.hasWaiting()) {
            return;
        }
        int wanted = running.replicas().size() + ongoing.waiting();
        if (running.lacksPool()) {
            toldVersion = running.version();
            pool.unseenWorkWaits(wanted);
        } else if (running.replicas().size() < target) {
            toldVersion = running.version();
            pool.messagesWait(wanted);
        }
    }
}
