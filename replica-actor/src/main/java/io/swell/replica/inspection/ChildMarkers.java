package io.swell.replica.inspection;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.Identify;
import akka.dispatch.Envelope;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import akka.dispatch.UnboundedDequeBasedMailbox;
import akka.dispatch.UnboundedMailbox;
import io.swell.shared.trace.NestedCalls;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * Tells when a child begins and ends the work that an actor has just passed to it. For a message without a reply, that takes the reply's place. The
 * child gets an {@link Identify} as a marker, which Akka answers behind that work without the child's code. A mailbox that may be the
 * program's is polled instead; see {@link ActorProbe}. Thread-safe.
 */
public final class ChildMarkers {

    /** Of a parent's children, and of the markers at one child. Both bound the time of a search, since a mailbox counts one by one. */
    private static final int MOST = 32;

    /** One message's work. */
    public interface Task {
        /** It has waited for the child until now. */
        void begins(long nowNanos);

        void isDone(long tookNanos);
    }

    /** The marked tasks of one child, and since when it is at the first. */
    private record Line(List<Task> tasks, long sinceNanos) {}

    private final ActorRef actor;
    private final NestedCalls nested;
    private final Map<ActorRef, Line> marked = new ConcurrentHashMap<>();

    /** Before the first message, or when one last had to wait; negative before that. The actor's thread only. */
    private int firstWorkers = -1;

    public ChildMarkers(ActorRef actor, NestedCalls nested) {
        this.actor = actor;
        this.nested = nested;
    }

    /** To be called before each turn. */
    public void turnBegins() {
        if (firstWorkers < 0) {
            firstWorkers = workersBelow(actor);
        }
    }

    /**
     * The descendants that can work at a time, once a task follows this one; 0 if the actor spawns them as it needs them. That ends when
     * a task has to wait for one.
     */
    public int lanesWith(ActorRef worker) {
        int workers = workersBelow(actor);
        Line line = marked.get(worker);
        if (line != null && line.tasks.size() > 1) {
            firstWorkers = workers;
        }
        return workers == firstWorkers && workers < MOST ? workers : 0;
    }

    /** Those without children of their own, up to {@link #MOST}. */
    private int workersBelow(ActorRef parent) {
        int count = 0;
        if (parent instanceof ActorRefWithCell ref) {
            for (Iterator<ActorRef> children = ref.children().iterator(); count < MOST && children.hasNext(); ) {
                ActorRef child = children.next();
                count += nested.isHandle(child.path()) ? 0 : Math.max(1, workersBelow(child));
            }
        }
        return count;
    }

    /** A descendant with work that no marker follows; null if there is none. */
    public @Nullable ActorRef findWorker() {
        return workerBelow(actor);
    }

    private @Nullable ActorRef workerBelow(ActorRef parent) {
        if (!(parent instanceof ActorRefWithCell ref)) {
            return null;
        }
        Iterator<ActorRef> children = ref.children().iterator();
        for (int i = 0; i < MOST && children.hasNext(); i++) {
            ActorRef child = children.next();
            ActorRef worker = hasUnmarkedWork(child) ? child : workerBelow(child);
            if (worker != null) {
                return worker;
            }
        }
        return null;
    }

    private boolean hasUnmarkedWork(ActorRef child) {
        if (!(child instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell)) {
            return false;
        }
        Line line = marked.get(child);
        int markers = line == null ? 0 : line.tasks.size();
        int inMailbox = isPlain(cell.mailbox().messageQueue()) ? 2 * markers : markers;
        return markers < MOST && loadOf(cell) > inMailbox && !nested.isHandle(child.path());
    }

    /** Whether an {@link ActorProbe} would be over at once. */
    public static boolean isIdle(ActorRef child) {
        return child instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell && loadOf(cell) == 0;
    }

    private static int loadOf(ActorCell cell) {
        int waiting = cell.numberOfMessages();
        Envelope current = cell.currentMessage();
        return waiting + (current == null || current.message() instanceof Identify ? 0 : 1);
    }

    /** In a bounded, sorted or shared mailbox, a marker could do harm. So it could in a program's subclass of a plain one. */
    static boolean isPlain(MessageQueue queue) {
        Class<?> type = queue.getClass();
        return type == NodeMessageQueue.class
                || type == UnboundedMailbox.MessageQueue.class
                || type == UnboundedDequeBasedMailbox.MessageQueue.class;
    }

    /** Follows the task at the worker, and at any child to which that passes it. */
    public void follow(ActorRef worker, Task task) {
        marked.merge(
                worker,
                new Line(List.of(task), System.nanoTime()),
                (old, added) -> new Line(
                        Stream.concat(old.tasks.stream(), Stream.of(task)).toList(), old.sinceNanos));
        new ActorProbe(worker, () -> hasPassed(worker, task)).send();
    }

    /** The longest time for which a child has been at one task while another waits for it. */
    public long longestHoldUpNanos(long nowNanos) {
        marked.keySet().removeIf(ActorProbe::hasEnded); // a marker can be lost with its mailbox
        return marked.values().stream()
                .filter(line -> line.tasks.size() > 1)
                .mapToLong(line -> nowNanos - line.sinceNanos)
                .max()
                .orElse(0);
    }

    private void hasPassed(ActorRef worker, Task task) {
        long nowNanos = System.nanoTime();
        Line before = marked.get(worker);
        Line rest = marked.computeIfPresent(
                worker,
                (same, line) -> line.tasks.size() == 1
                        ? null
                        : new Line(List.copyOf(line.tasks.subList(1, line.tasks.size())), nowNanos));
        if (rest != null) {
            rest.tasks.getFirst().begins(nowNanos);
        }
        ActorRef next = workerBelow(worker);
        if (next == null) {
            task.isDone(before == null ? 0 : nowNanos - before.sinceNanos);
        } else {
            follow(next, task);
        }
    }
}
