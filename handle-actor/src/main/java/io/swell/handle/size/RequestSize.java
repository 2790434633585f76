package io.swell.handle.size;

import akka.actor.ActorPath;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.queue.WaitingMemory.Part;
import io.swell.handle.queue.WaitingMemory.Size;
import io.swell.shared.transport.ReplyRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that a request takes, by following its fields. Encoding it would be exact, but a call within the JVM is
 * never encoded. The time is bounded: of a large collection, the first elements stand for all, and {@link DeepSize} takes over if the
 * request has too many objects or levels.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class RequestSize {

    /** From this size on, it matters whether requests share an object. */
    static final long LARGE = 16 * 1_024;

    private static final int MOST_OBJECTS = 2_000;
    private static final int MOST_LEVELS = 64;

    /** The names of Akka's references that stand for no actor. */
    private static final Set<String> UNREAD = Set.of("ignore", "deadLetters");

    private final List<Part> largeParts = new ArrayList<>(0);

    /** The objects that lead to the present one, so that a cycle ends. */
    private final List<Object> path = new ArrayList<>();

    private int objects;
    private boolean isTooDeep;
    private boolean hasLocalActor;

    private RequestSize() {}

    /** The predicate says whether an object is counted already, as a {@link Part} of another request. */
    public static Size of(Object request, Predicate<Object> isCounted) {
        RequestSize walk = new RequestSize();
        try {
            long bytes = walk.measure(request, true);
            return walk.isTooDeep ? DeepSize.of(request, isCounted) : new Size(bytes, walk.largeParts);
        } catch (RuntimeException
                | LinkageError _) { // a collection that is changed meanwhile, or a field of a missing class
            return new Size(0, walk.largeParts);
        }
    }

    /** The same in some microseconds. A request with too many objects or levels counts only with the large values that were met. */
    public static Size atAGlance(Object request) {
        RequestSize walk = new RequestSize();
        try {
            long bytes = walk.measure(request, true);
            return new Size(walk.isTooDeep ? 0 : bytes, walk.largeParts);
        } catch (RuntimeException | LinkageError _) {
            return new Size(0, walk.largeParts);
        }
    }

    /** Whether the value may refer to an actor of this JVM, such as that of an ask. */
    public static boolean hasLocalActor(@Nullable Object value) {
        RequestSize walk = new RequestSize();
        try {
            walk.measure(value, false);
            return walk.hasLocalActor || walk.isTooDeep;
        } catch (RuntimeException | LinkageError _) {
            return true;
        }
    }

    /** @param isExact false within elements that stand for others, whose bytes must all be returned */
    private long measure(@Nullable Object value, boolean isExact) {
        if (value == null || isTooDeep || isOnPath(value)) {
            return 0;
        }
        if (path.size() == MOST_LEVELS || ++objects > MOST_OBJECTS) {
            isTooDeep = true;
            return 0;
        }
        hasLocalActor |= isLocalActor(value);
        path.add(value);
        double[] below = {0};
        long own = ObjectLayout.visit(
                value, (child, times) -> below[0] += times * (double) measure(child, isExact && times == 1));
        path.remove(path.size() - 1);
        long bytes = own + (long) Math.min(1e15, below[0]);
        if (isExact && bytes >= LARGE && !isTooDeep) {
            largeParts.add(new Part(value, bytes));
            return 0;
        }
        return bytes;
    }

    private static boolean isLocalActor(Object value) {
        Object ref = value instanceof ActorRef<?> typed ? classicOf(typed) : value;
        if (ref instanceof ReplyRef) { // its path costs an ask
            return true;
        }
        return (ref instanceof akka.actor.ActorRef classic && isOfLocalReader(classic.path()))
                || (ref instanceof ActorRef<?> other && isOfLocalReader(other.path()));
    }

    private static boolean isOfLocalReader(ActorPath path) {
        return path.address().hasLocalScope()
                && !(path.parent() instanceof RootActorPath && UNREAD.contains(path.name()));
    }

    /** A reference of a test kit has no classic one. */
    private static Object classicOf(ActorRef<?> typed) {
        try {
            return Adapter.toClassic(typed);
        } catch (UnsupportedOperationException _) {
            return typed;
        }
    }

    private boolean isOnPath(Object value) {
        for (Object above : path) {
            if (above == value) {
                return true;
            }
        }
        return false;
    }
}
