package io.swell.replica.life;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.sysmsg.DeathWatchNotification;
import io.swell.replica.inspection.ActorTree;
import io.swell.replica.serving.ReplicaMailbox;
import io.swell.replica.turns.TurnQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a shutdown from waiting for the actors that have called {@code System.exit}. That call waits for the shutdown, so they never end.
 * Their parents and watchers are told that they have.
 *
 * <p>Akka does not say which actor runs on a thread. So they are found by elimination: as soon as no more actors stay in one message than
 * there are threads of actors in that call, those are the ones.
 */
public final class ExitingActors {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private final ExtendedActorSystem system;
    private final BooleanSupplier terminates;
    private final Set<ActorCell> ended = new HashSet<>();

    private ExitingActors(ExtendedActorSystem system, BooleanSupplier terminates) {
        this.system = system;
        this.terminates = terminates;
    }

    /**
     * For the beginning of a shutdown that the JVM's exit has caused.
     *
     * @param terminates whether the last phase has begun. Only replicas end before that, since the end of another actor may end the system
     */
    public static void follow(ActorSystem system, BooleanSupplier terminates) {
        Thread.ofPlatform()
                .daemon()
                .name("swell-exiting-actors")
                .start(new ExitingActors((ExtendedActorSystem) system, terminates)::run);
    }

    private void run() {
        try {
            for (long exiting = exitingThreads();
                    exiting > 0 && !system.whenTerminated().isCompleted();
                    exiting = exitingThreads()) {
                Map<ActorCell, Optional<Envelope>> before = running();
                Thread.sleep(BETWEEN_LOOKS);
                Map<ActorCell, Optional<Envelope>> after = running();
                List<ActorCell> blocked = before.keySet().stream()
                        .filter(cell -> after.containsKey(cell)
                                && isSame(
                                        Objects.requireNonNull(before.get(cell)),
                                        Objects.requireNonNull(after.get(cell))))
                        .toList();
                if (blocked.size() + ended.size() == exiting) {
                    blocked.forEach(this::endIfDue);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private long exitingThreads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(it -> it.getKey().getName().startsWith(system.name() + "-"))
                .filter(it -> isIn(it.getValue(), Runtime.class, "exit") && isIn(it.getValue(), Mailbox.class, "run"))
                .count();
    }

    private static boolean isIn(StackTraceElement[] stack, Class<?> type, String method) {
        return Stream.of(stack)
                .anyMatch(frame -> frame.getClassName().equals(type.getName())
                        && frame.getMethodName().equals(method));
    }

    /** Each with its message; an actor has none while it starts or stops. */
    private Map<ActorCell, Optional<Envelope>> running() {
        return ActorTree.of(system.provider().rootGuardian()).cells().stream()
                .filter(cell -> cell.mailbox().isScheduled() && !ended.contains(cell))
                .collect(Collectors.toMap(cell -> cell, cell -> Optional.ofNullable(cell.currentMessage())));
    }

    @SuppressWarnings("ReferenceEquality") // equal messages may follow each other
    private static boolean isSame(Optional<Envelope> one, Optional<Envelope> other) {
        return one.orElse(null) == other.orElse(null);
    }

    /** The child of a replica's actor takes that actor with it, whose message it may have. */
    private void endIfDue(ActorCell cell) {
        Optional<ActorCell> ofReplica = Stream.iterate(cell, Objects::nonNull, ExitingActors::parentOf)
                .filter(it -> it.mailbox().messageQueue() instanceof TurnQueue
                        || it.mailbox().messageQueue() instanceof ReplicaMailbox.Messages)
                .findFirst();
        if (ofReplica.isPresent() || terminates.getAsBoolean()) {
            ended.add(cell);
            ofReplica.ifPresent(ActorCell::stop);
            cell.tellWatchersWeDied();
            cell.parent().sendSystemMessage(new DeathWatchNotification(cell.self(), true, false));
        }
    }

    private static @Nullable ActorCell parentOf(ActorCell cell) {
        return cell.parent() instanceof ActorRefWithCell parent && parent.underlying() instanceof ActorCell its
                ? its
                : null;
    }
}
