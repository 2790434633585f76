package io.swell.handle.intake;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.HandleLink;
import io.swell.handle.queue.WaitingMemory;
import io.swell.handle.queue.WaitingMemory.Size;
import io.swell.handle.size.RequestSize;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes of the open messages or calls of one sender, on the thread that sends them. The limit of the queue applies only once the
 * handle has seen a message, and mailboxes on the way there could fill the heap first.
 *
 * <p>Of small messages it measures a sample, each of which counts for those before it. Once it has met a large one, it measures all for a while.
 * Thread-safe; threads that race only change the sample.
 */
public final class Intake {

    /** Stands for the room of a message that was not measured. */
    public static final Runnable UNCOUNTED = () -> {};

    /** Measuring a small message takes about as long as passing it on. */
    private static final int LONGEST_GAP = 64;

    /** The messages that are all measured after a large or a refused one. */
    private static final int MEASURED_AFTER_LARGE = 256;

    /** For each actor system, since the messages in its mailboxes end with it. */
    private record Memory(WaitingMemory ofHandles, WaitingMemory ofPools) implements Extension {}

    /** A deployment may take half of the heap, which is twice what its queue may. A local pool may take as much as its queue. */
    private static final ExtensionId<Memory> MEMORY = new ExtensionId<>() {
        @Override
        public Memory createExtension(ActorSystem<?> system) {
            long heap = Runtime.getRuntime().maxMemory();
            return new Memory(
                    new WaitingMemory(heap / 3 * 2, RequestSize::atAGlance),
                    new WaitingMemory(heap, RequestSize::atAGlance));
        }
    };

    private final DeploymentId deployment;
    private final HandleLink link;
    private final Function<ActorSystem<?>, WaitingMemory> memory;

    /** The refusals that the handle has yet to count. */
    private final AtomicInteger refused = new AtomicInteger();

    /** From one measured message to the next, and what is left of that. */
    private int gap = 1;

    private int untilMeasured = 1;
    private int measuresAll;

    public Intake(DeploymentId deployment, HandleLink link, Function<ActorSystem<?>, WaitingMemory> memory) {
        this.deployment = deployment;
        this.link = link;
        this.memory = memory;
    }

    public static WaitingMemory ofHandles(ActorSystem<?> system) {
        return MEMORY.apply(system).ofHandles();
    }

    public static WaitingMemory ofPools(ActorSystem<?> system) {
        return MEMORY.apply(system).ofPools();
    }

    /** To be called for each message: whether to {@link #measure} it. */
    public boolean isDue() {
        return --untilMeasured <= 0;
    }

    /** Returns what frees the message's room, to be run once at its end; null if it is refused. */
    public @Nullable Runnable measure(Object message) {
        WaitingMemory room = memory.apply(link.system());
        Size size = room.sizeOfRequest(message);
        boolean isLarge = size.largeParts().stream().anyMatch(part -> !room.holds(part.object()));
        Runnable release = room.hold(deployment, size, isLarge ? 1 : gap);
        measuresAll = isLarge || release == null ? MEASURED_AFTER_LARGE : Math.max(0, measuresAll - 1);
        gap = measuresAll > 0 ? 1 : ThreadLocalRandom.current().nextInt(1, LONGEST_GAP);
        untilMeasured = gap;
        if (release == null && !link.isPaused() && refused.getAndIncrement() == 0) {
            link.actor().tell(new HandleActor.Refused(refused));
        }
        return release;
    }

    /** Whether one of the latest messages was large. */
    public boolean hasMetLarge() {
        return measuresAll > 0;
    }

    public RequestOutcome.Rejected refusal() {
        return WaitingMemory.refusal(deployment);
    }
}
