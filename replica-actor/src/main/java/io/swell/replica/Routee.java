package io.swell.replica;

import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.replica.turns.ClassicActor;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An actor that runs as a replica, with what Swell must know about its start and its end. Immutable.
 *
 * <pre>{@code
 * Routee.of(Ledger.create()).readyWhenRegistered(Ledger.KEY).withStopMessage(Ledger.Stop.INSTANCE)
 * }</pre>
 *
 * @param <M> class of the actor's messages
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class Routee<M> {

    /**
     * Where a message's reply goes.
     *
     * @param replace copies the message with another {@code replyTo}
     * @hidden
     */
    public record ReplyTo<M>(ActorRef<Object> ref, Function<ActorRef<Object>, M> replace) {}

    private enum Kind {
        TYPED,
        CLASSIC,
        CLASSIC_REPLYING_LATER
    }

    /** What only the messages of a router need. */
    private record Routing<M>(
            Kind kind,
            Optional<Props> props,
            Function<M, Optional<ReplyTo<M>>> replyTos,
            Optional<ServiceKey<?>> key) {}

    private final Behavior<M> behavior;
    private final Optional<ServiceKey<?>> readyKey;
    private final Optional<M> stopMessage;
    private final Routing<M> routing;

    private Routee(
            Behavior<M> behavior, Optional<ServiceKey<?>> readyKey, Optional<M> stopMessage, Routing<M> routing) {
        this.behavior = behavior;
        this.readyKey = readyKey;
        this.stopMessage = stopMessage;
        this.routing = routing;
    }

    private Routee(Behavior<M> behavior, Optional<Props> props) {
        this(
                behavior,
                Optional.empty(),
                Optional.empty(),
                new Routing<>(
                        props.isEmpty() ? Kind.TYPED : Kind.CLASSIC,
                        props,
                        message -> Optional.empty(),
                        Optional.empty()));
    }

    /** An actor that is ready when its setup has returned, and that is stopped without a message. */
    public static <M> Routee<M> of(Behavior<M> behavior) {
        Objects.requireNonNull(behavior, "the behavior must not be null");
        return new Routee<>(behavior, Optional.empty());
    }

    /** The same for a classic actor. If it throws, it is restarted, as under any classic parent. */
    public static Routee<Object> ofClassic(Props props) {
        Objects.requireNonNull(props, "the props must not be null");
        return new Routee<>(ClassicActor.behavior(props), Optional.of(props));
    }

    /**
     * For an actor that goes on loading after its setup. Its replica gets no request, and replaces no other, until the actor or one of its
     * children has registered with the receptionist under this key.
     */
    public Routee<M> readyWhenRegistered(ServiceKey<?> key) {
        Objects.requireNonNull(key, "the key must not be null");
        return new Routee<>(behavior, Optional.of(key), stopMessage, routing);
    }

    /**
     * For an actor whose work Swell cannot see, such as a buffer without a timer. It gets this message after its last request, whenever its
     * replica moves, is scaled down or ends with its node, and must then stop itself. Swell waits for that instead of its timers. Only a
     * shutdown, or a written {@code longest-job} or {@code graceful-shutdown-timeout}, sets a deadline.
     */
    public Routee<M> withStopMessage(M message) {
        Objects.requireNonNull(message, "the stop message must not be null");
        return new Routee<>(behavior, readyKey, Optional.of(message), routing);
    }

    /**
     * Names the {@code replyTo} of a class in which Swell cannot find it, since that is neither a record nor a case class. Its messages then
     * count as load until their first reply, and a drain waits for it. They also keep a written {@code max-ongoing-requests} until then.
     *
     * <pre>{@code
     * Routee.of(Tax.create()).withReplyTo(Add.class, Add::replyTo, (add, to) -> new Add(add.net(), to))
     * }</pre>
     *
     * @param copy returns the message with another {@code replyTo}, which passes all replies straight on
     */
    public <T extends M, R> Routee<M> withReplyTo(
            Class<T> type, Function<T, ActorRef<R>> replyTo, BiFunction<T, ActorRef<R>, T> copy) {
        Objects.requireNonNull(type, "the type must not be null");
        Objects.requireNonNull(replyTo, "replyTo must not be null");
        Objects.requireNonNull(copy, "copy must not be null");
        Function<M, Optional<ReplyTo<M>>> replyTos = message -> type.isInstance(message)
                ? Optional.ofNullable(replyTo.apply(type.cast(message)))
                        .map(ref -> new ReplyTo<M>(
                                ref.unsafeUpcast(), other -> copy.apply(type.cast(message), other.narrow())))
                : routing.replyTos.apply(message);
        return with(new Routing<>(routing.kind, routing.props, replyTos, routing.key));
    }

    /**
     * Lets each message with a {@code sender()} keep its slot until the reply. Only a written {@code max-ongoing-requests} needs that.
     *
     * @throws IllegalStateException if the actor is typed
     */
    public Routee<M> withReplyToSender() {
        if (!isClassic()) {
            throw new IllegalStateException("only a classic actor has a sender; name the replyTo with withReplyTo");
        }
        return with(new Routing<>(Kind.CLASSIC_REPLYING_LATER, routing.props, routing.replyTos, routing.key));
    }

    /**
     * For a change-over from a group router, or back to one: {@code NodeBuilder.actor} registers each actor with the receptionist under this
     * key, and lets it serve for some seconds after its deregistration. Messages that come this way do not count as load.
     */
    public Routee<M> withServiceKey(ServiceKey<? extends M> key) {
        Objects.requireNonNull(key, "the key must not be null");
        return with(new Routing<>(routing.kind, routing.props, routing.replyTos, Optional.of(key)));
    }

    private Routee<M> with(Routing<M> other) {
        return new Routee<>(behavior, readyKey, stopMessage, other);
    }

    public Behavior<M> behavior() {
        return behavior;
    }

    public Optional<ServiceKey<?>> readyKey() {
        return readyKey;
    }

    public Optional<M> stopMessage() {
        return stopMessage;
    }

    public Optional<ServiceKey<?>> serviceKey() {
        return routing.key;
    }

    /** Empty for a typed actor. */
    public Optional<Props> props() {
        return routing.props;
    }

    public boolean isClassic() {
        return routing.kind != Kind.TYPED;
    }

    public boolean repliesToSender() {
        return routing.kind == Kind.CLASSIC_REPLYING_LATER;
    }

    /**
     * Empty unless {@link #withReplyTo} has named one for the message.
     *
     * @hidden
     */
    public Optional<ReplyTo<M>> replyToOf(M message) {
        return routing.replyTos.apply(message);
    }
}
