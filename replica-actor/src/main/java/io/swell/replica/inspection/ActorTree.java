package io.swell.replica.inspection;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.typed.Behavior;
import akka.actor.typed.internal.adapter.ActorAdapter;
import akka.actor.typed.javadsl.StashBuffer;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An actor and its descendants at one moment, seen from another thread. It sends them nothing and runs none of their code. What it reads
 * of an actor's state is exact only while that actor is idle.
 *
 * @param cells of those that have started and not ended
 * @param isStarting whether one has no cell yet
 */
public record ActorTree(List<ActorCell> cells, boolean isStarting) {

    public record State(List<RunningTimer> timers, boolean hasStashed) {}

    public static ActorTree of(ActorRef root) {
        List<ActorRef> actors = new ArrayList<>(List.of(root));
        List<ActorCell> cells = new ArrayList<>();
        boolean isStarting = false;
        for (int i = 0; i < actors.size(); i++) {
            if (actors.get(i) instanceof ActorRefWithCell actor) { // a child on another node has none
                if (!(actor.underlying() instanceof ActorCell cell)) {
                    isStarting = true;
                } else if (!cell.mailbox().isClosed()) {
                    cells.add(cell);
                    actors.addAll(CollectionConverters.asJavaCollection(actor.children()));
                }
            }
        }
        return new ActorTree(cells, isStarting);
    }

    Set<ActorRef> actors() {
        return cells.stream().map(ActorCell::self).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether none runs, has messages or awaits its supervisor. */
    public boolean isIdle() {
        return !isStarting && cells.stream().map(ActorCell::mailbox).allMatch(ActorTree::isIdle);
    }

    private static boolean isIdle(Mailbox mailbox) {
        return !mailbox.hasMessages()
                && !mailbox.hasSystemMessages()
                && !mailbox.isScheduled()
                && !mailbox.isSuspended();
    }

    /** Empty if an actor has changed its timers during the look. */
    public Optional<State> state() {
        return timers().map(timers ->
                new State(timers, cells.stream().map(ActorCell::actor).anyMatch(ActorTree::hasStashed)));
    }

    /** The same for the timers alone. */
    Optional<List<RunningTimer>> timers() {
        try {
            return Optional.of(cells.stream().flatMap(RunningTimer::of).toList());
        } catch (RuntimeException _) { // the map of an FSM is mutable
            return Optional.empty();
        }
    }

    private static boolean hasStashed(@Nullable Object actor) {
        if (actor instanceof ActorAdapter<?> typed) {
            Behavior<?> behavior = typed.currentBehavior();
            Object context = AkkaInternals.read(typed, "_ctx");
            return behavior != null
                    && context != null
                    && Stashes.ofTyped(behavior, context).stream().anyMatch(StashBuffer::nonEmpty);
        }
        Vector<Envelope> stash = Stashes.ofClassic(actor);
        return stash != null && stash.nonEmpty();
    }
}
