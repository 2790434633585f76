package io.swell.replica.inspection;

import static io.swell.replica.inspection.AkkaInternals.read;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.FSM;
import akka.actor.Timers;
import akka.actor.typed.internal.adapter.ActorAdapter;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A timer of an actor: one of its typed or classic {@code TimerScheduler} or of its {@code FSM}, or its receive or state timeout. Akka
 * lists none of them in public, so they are read from its fields.
 *
 * @param task the scheduler's task for the next firing. A periodic timer has a new one after each
 */
public record RunningTimer(Identity id, boolean repeats, Cancellable task) {

    public record Identity(ActorRef actor, Object key) {

        boolean isBelow(Identity other) {
            for (akka.actor.ActorPath path = actor.path(); !path.equals(path.root()); path = path.parent()) {
                if (path.parent().equals(other.actor.path())) {
                    return true;
                }
            }
            return false;
        }

        /** A key may be a message with a user's data, so only a constant is named. */
        public String words() {
            return switch (key) {
                case Timeout timeout -> timeout == Timeout.RECEIVE ? "its receive timeout" : "its state timeout";
                case Enum<?> constant -> "its timer " + constant.name();
                case String name -> "its timer " + name;
                default -> "its timer " + key.getClass().getSimpleName().replace("$", "");
            };
        }
    }

    private enum Timeout {
        RECEIVE,
        STATE
    }

    static Stream<RunningTimer> of(ActorCell cell) {
        ActorRef self = cell.self();
        Object actor = cell.actor();
        Object scheduler = actor instanceof ActorAdapter<?>
                ? read(read(actor, "_ctx"), "$$_timer")
                : actor instanceof Timers ? read(actor, "Timers$$_timers") : null;
        Stream<RunningTimer> ofScheduler = byKey(read(scheduler, "timers"))
                .flatMap(it -> of(
                        self,
                        it.getKey(),
                        Boolean.TRUE.equals(read(it.getValue(), "repeat")),
                        read(it.getValue(), "task")));
        Stream<RunningTimer> ofCell =
                cell.receiveTimeout().isFinite() && read(cell, "$$receiveTimeoutData") instanceof Tuple2<?, ?> data
                        ? of(self, Timeout.RECEIVE, true, data._2())
                        : Stream.empty();
        return Stream.of(
                        ofScheduler,
                        ofCell,
                        actor instanceof FSM<?, ?> ? ofFsm(self, actor) : Stream.<RunningTimer>empty())
                .flatMap(timers -> timers);
    }

    private static Stream<RunningTimer> ofFsm(ActorRef self, Object fsm) {
        return Stream.concat(
                of(self, Timeout.STATE, false, read(fsm, "FSM$$timeoutFuture")),
                byKey(read(fsm, "FSM$$timers"))
                        .flatMap(it -> of(
                                self,
                                it.getKey(),
                                ((FSM.Timer) it.getValue()).mode().repeat(),
                                read(it.getValue(), "ref"))));
    }

    private static Stream<? extends Map.Entry<?, ?>> byKey(@Nullable Object timers) {
        return timers instanceof scala.collection.Map<?, ?> map
                ? CollectionConverters.asJava(map).entrySet().stream()
                : Stream.empty();
    }

    /** Akka's handle of a periodic task is a reference to the task of its next run. */
    private static Stream<RunningTimer> of(ActorRef actor, Object key, boolean repeats, @Nullable Object handle) {
        return switch (handle) {
            case Option<?> option when option.isDefined() -> of(actor, key, repeats, option.get());
            case AtomicReference<?> periodic -> of(actor, key, repeats, periodic.get());
            case Cancellable task -> Stream.of(new RunningTimer(new Identity(actor, key), repeats, task));
            case null, default -> Stream.empty();
        };
    }
}
