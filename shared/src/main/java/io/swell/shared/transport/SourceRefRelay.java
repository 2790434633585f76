package io.swell.shared.transport;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.SerializationExtension;
import akka.stream.RemoteStreamRefActorTerminatedException;
import akka.stream.SourceRef;
import akka.stream.StreamRefResolver;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.StreamCall.Opened;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Carries the elements of a {@link SourceRef} that came from another process as a stream of Swell. Akka would drop them when a
 * connection is full, and cannot encode classes without a binding. The relay of the ref's own process reads the ref.
 */
final class SourceRefRelay implements StreamReader.Format<Object> {

    private static final String NAME = "swell-source-refs";

    private final ActorSystem<?> system;
    private final PayloadChannel channel;

    private SourceRefRelay(ActorSystem<?> system, PayloadChannel channel) {
        this.system = system;
        this.channel = channel;
    }

    static void start(ActorSystem<?> system, PayloadChannel channel) {
        SourceRefRelay relay = new SourceRefRelay(system, channel);
        system.systemActorOf(Behaviors.receive(relay::serve), NAME, Props.empty());
        PayloadFormat.receiveSourceRefs(system, relay::arrived);
    }

    private Behavior<Execute> serve(ActorContext<Execute> context, Execute request) {
        Source<Object, ?> source = StreamRefResolver.get(system)
                .resolveSourceRef((String) decode(request.request()))
                .getSource();
        OutgoingStream stream = new OutgoingStream(
                OutgoingStream.publisherOf(source, system),
                PayloadFormat.get(system).any(),
                Thrown::of);
        ActorRef<Object> sender =
                context.spawnAnonymous(StreamSender.create(stream, system.executionContext()::execute));
        channel.answer(
                new RequestCompleted(0, encode(new Opened(sender, "")), false, false), request.replyTo(), () -> {});
        return Behaviors.same();
    }

    /** The result is a ref of Akka again, which the application may send on. */
    private SourceRef<?> arrived(SourceRef<?> ref) {
        String name = StreamRefResolver.get(system).toSerializationFormat(ref);
        ActorRefResolver resolver = ActorRefResolver.get(system);
        Address address = resolver.resolveActorRef(name).path().address();
        if (address.hasLocalScope()) {
            return ref;
        }
        ActorRef<Execute> relay = resolver.resolveActorRef(address + "/system/" + NAME);
        Flow.Publisher<Object> relayed = subscriber -> StreamReader.start(system, open(relay, name), this, subscriber);
        return Source.lazySource(() -> JavaFlowSupport.Source.fromPublisher(relayed))
                .runWith(StreamRefs.sourceRef(), system);
    }

    private CompletableFuture<Object> open(ActorRef<Execute> relay, String ref) {
        Duration timeout = StreamSender.READER_TIMEOUT;
        return AskPattern.<Execute, HandleCommand>ask(
                        relay,
                        replyTo ->
                                new Execute(0, encode(ref), timeout, replyTo, 0, 0, CallContext.NONE, CallChain.NONE),
                        timeout,
                        system.scheduler())
                .thenApply(reply -> decode(((RequestCompleted) reply).response()))
                .toCompletableFuture();
    }

    private Payload encode(Object value) {
        try {
            return Payload.of(value).encode(SerializationExtension.get(system));
        } catch (NotSerializableException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Object decode(Payload payload) {
        try {
            return payload.decode(SerializationExtension.get(system));
        } catch (NotSerializableException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Object element(TypedValue element) throws NotSerializableException {
        return Objects.requireNonNull(element.as(PayloadFormat.get(system).any()));
    }

    @Override
    public Throwable failed(RequestFailed failure) {
        return new RemoteStreamRefActorTerminatedException(failure.message());
    }

    @Override
    public Throwable lost(Opened stream) {
        return new RemoteStreamRefActorTerminatedException(
                "the process of the stream, " + stream.sender().path().address() + ", has ended");
    }

    @Override
    public Throwable instead(@Nullable Object response, @Nullable Throwable failure) {
        return new RemoteStreamRefActorTerminatedException("the process of the stream does not answer: " + failure);
    }
}
