package io.swell.equivalence;

import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Feature.setup;
import static io.swell.equivalence.Feature.typed;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.Status;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.Serializers;
import akka.util.ByteString;
import io.swell.equivalence.Protocol.Ask;
import io.swell.equivalence.Protocol.Basket;
import io.swell.equivalence.Protocol.Colour;
import io.swell.equivalence.Protocol.Envelope;
import io.swell.equivalence.Protocol.EqualAsk;
import io.swell.equivalence.Protocol.Flush;
import io.swell.equivalence.Protocol.JsonAsk;
import io.swell.equivalence.Protocol.JsonReply;
import io.swell.equivalence.Protocol.OutOfStock;
import io.swell.equivalence.Protocol.Parcel;
import io.swell.equivalence.Protocol.PlainAsk;
import io.swell.equivalence.Protocol.Refusal;
import io.swell.equivalence.Protocol.Stamped;
import io.swell.equivalence.Protocol.Task;
import java.time.LocalDate;
import java.util.AbstractList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Akka's chapters on serialization, and the messages that a pool takes without any. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class SerializationFeatures {

    static final String SETTINGS = """
            akka.actor.serializers.stamping = "io.swell.equivalence.SerializationFeatures$TripCounter"
            akka.actor.serialization-bindings {
              "io.swell.equivalence.Protocol$Stamped" = stamping
              "io.swell.equivalence.Protocol$Json" = jackson-json
            }
            """;

    private static final String MEGABYTE = "x".repeat(1_000_000);

    public static final class TripCounter extends SerializerWithStringManifest {
        @Override
        public int identifier() {
            return 4711;
        }

        @Override
        public String manifest(Object value) {
            return "stamped";
        }

        @Override
        public byte[] toBinary(Object value) {
            return new byte[] {(byte) ((Stamped) value).trips()};
        }

        @Override
        public Object fromBinary(byte[] bytes, String manifest) {
            return new Stamped(bytes[0] + 1);
        }
    }

    private SerializationFeatures() {}

    private static <M> Feature taking(Class<M> type, BiConsumer<M, Trace> handler) {
        return typed(trace -> Behaviors.receive(Object.class)
                .onMessage(type, message -> {
                    handler.accept(message, trace);
                    return Behaviors.same();
                })
                .build());
    }

    /** Its actor traces whether it gets the very message that was sent, or an equal one. */
    private static Feature comparing(Function<Caller, Protocol> message) {
        Map<Trace, Protocol> sent = new ConcurrentHashMap<>();
        return taking(
                        Object.class,
                        (got, trace) -> trace.actor(
                                got == sent.get(trace) ? "the same" : got.equals(sent.get(trace)) ? "equal" : "a copy"))
                .when(caller -> caller.tell(sent.computeIfAbsent(caller.trace, trace -> message.apply(caller))));
    }

    static Feature takesARecordWithoutASerializer() {
        return taking(Parcel.class, (parcel, trace) -> trace.actor(parcel))
                .when(caller -> caller.tell(
                        new Parcel(List.of("tea", "jam"), Map.of("tea", 80), Optional.of(LocalDate.of(2020, 2, 29)))))
                .shows("actor: Parcel[items=[tea, jam], grams={tea=80}, due=Optional[2020-02-29]]");
    }

    static Feature takesAndAnswersWithJackson() {
        return taking(JsonAsk.class, (ask, trace) -> ask.replyTo().tell(new JsonReply(ask.number() + 1, "ü")))
                .when(caller -> caller.tell(new JsonAsk(1, caller.replyTo())))
                .shows("caller: JsonReply[number=2, text=ü]");
    }

    static Feature usesItsOwnSerializerOnlyBetweenNodes() {
        return reacting((actor, message, trace) -> {
                    trace.actor(message);
                    reply(actor, message);
                })
                .when(caller -> caller.tell(new Stamped(0)))
                .shows("actor: Stamped[trips=0]", "caller: Stamped[trips=0]")
                .butBetweenNodes(Difference.COPIES, "actor: Stamped[trips=1]", "caller: Stamped[trips=2]");
    }

    static Feature takesAnEnumsConstant() {
        return comparing(caller -> Colour.RED).shows("actor: the same");
    }

    static Feature takesASingleton() {
        return comparing(caller -> Flush.THE_ONLY).shows("actor: the same");
    }

    static Feature sharesAMutableObject() {
        return comparing(caller -> new Basket())
                .shows("actor: the same")
                .butBetweenNodes(Difference.COPIES, "actor: a copy");
    }

    static Feature takesAPlainClassWithAReplyTo() {
        return comparing(caller -> new PlainAsk(caller.replyTo()))
                .shows("actor: the same")
                .butBetweenNodes(Difference.COPIES, "actor: a copy");
    }

    static Feature takesARecordWithAReplyTo() {
        return comparing(caller -> new Ask("a", caller.replyTo()))
                .shows("actor: the same")
                .butInLocalPool(PoolDifference.EQUAL_MESSAGE, "actor: equal")
                .butWithSwell(Difference.EQUAL_MESSAGE, "actor: equal")
                .butBetweenNodes(Difference.COPIES, "actor: a copy");
    }

    static Feature answersAPlainClassWithEquals() {
        return taking(EqualAsk.class, (ask, trace) -> ask.replyTo.tell(List.of(ask.text)))
                .when(caller -> caller.tell(new EqualAsk("a", caller.replyTo())))
                .shows("caller: [a]");
    }

    static Feature answersANestedReplyTo() {
        return taking(Envelope.class, (envelope, trace) -> envelope.content().answer("opened"))
                .when(caller -> caller.tell(new Envelope(new Ask("a", caller.replyTo()))))
                .shows("caller: opened");
    }

    static Feature takesALambda() {
        return taking(Task.class, (task, trace) -> trace.actor(task.code().get()))
                .when(caller -> caller.tell(new Task(() -> "done", caller.trace.mark("task"))))
                .shows("actor: done")
                .butBetweenNodes(Difference.COPIES, "dead letter: task");
    }

    static Feature leavesALazyListUnread() {
        return taking(Parcel.class, (parcel, trace) -> trace.actor(parcel.grams()))
                .when(caller -> caller.tell(new Parcel(lazyList(caller.trace), Map.of("tea", 80), Optional.empty())))
                .shows("actor: {tea=80}")
                .butBetweenNodes(Difference.COPIES, "list: read", "actor: {tea=80}");
    }

    private static List<String> lazyList(Trace trace) {
        return new AbstractList<>() {
            private boolean isRead;

            @Override
            public synchronized String get(int index) {
                if (!isRead) {
                    isRead = true;
                    trace.note("list", "read");
                }
                return "tea";
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }

    static Feature repliesWithAnExceptionInARecord() {
        return typed(trace -> onAsk(ask -> ask.answer(new Refusal(new OutOfStock(ask.text())))))
                .when(caller ->
                        caller.note(((Refusal) caller.ask("milk")).cause().getMessage()))
                .shows("script: milk");
    }

    static Feature takesAMegabyteAndAnswersWithBytes() {
        return typed(trace -> onAsk(ask -> ask.answer(ByteString.fromString(ask.text()))))
                .when(caller -> caller.note(
                        ((ByteString) caller.ask(MEGABYTE)).utf8String().equals(MEGABYTE)))
                .shows("script: true");
    }

    static Feature answersWithAMegabyteInAStatus() {
        return reacting((actor, message, trace) -> reply(actor, new Status.Success(Optional.of(new byte[1_000_000]))))
                .when(caller -> caller.note(((byte[]) ((Optional<?>) caller.ask("a")).orElseThrow()).length))
                .shows("script: 1000000");
    }

    static Feature answersWithATextThatIsLargeOnlyInBytes() {
        String text = "€".repeat(100_000);
        return typed(trace -> onAsk(ask -> ask.answer(text)))
                .when(caller -> caller.note(caller.ask("a").equals(text)))
                .shows("script: true");
    }

    static Feature answersWithAMegabyteThroughJackson() {
        return typed(trace -> onAsk(ask -> {
                    ask.answer(new JsonReply(0, noise()));
                    return ask.answer("end");
                }))
                .when(caller -> caller.sendFrom(
                        caller.spawn(
                                Feature.props(
                                        caller.trace,
                                        (asker, reply, trace) ->
                                                trace.note("asker", reply instanceof JsonReply ? "large" : reply)),
                                "asker"),
                        "a"))
                .shows("asker: large", "asker: end")
                .butBetweenNodes(Difference.LARGE_REPLY, "asker: end");
    }

    /** A megabyte that Jackson's serializer cannot compress. */
    private static String noise() {
        byte[] bytes = new byte[750_000];
        new Random(0).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    static Feature storesItsSenderAsAText() {
        return reacting((actor, message, trace) -> {
                    String path = Serialization.serializedActorPath(actor.getSender());
                    ActorRef resolved = ((ExtendedActorSystem)
                                    actor.getContext().getSystem())
                            .provider()
                            .resolveActorRef(path);
                    resolved.tell("with its address: " + path.contains("@127.0.0.1:"), actor.getSelf());
                })
                .whenSent("a")
                .shows("caller: with its address: true");
    }

    static Feature storesItsReplyToAsAText() {
        return setup((context, trace) -> onAsk(ask -> {
                    ActorRefResolver resolver = ActorRefResolver.get(context.getSystem());
                    String path = resolver.toSerializationFormat(ask.replyTo());
                    resolver.resolveActorRef(path).tell("with its address: " + path.contains("@127.0.0.1:"));
                    return Behaviors.same();
                }))
                .whenSent("a")
                .shows("caller: with its address: true");
    }

    static Feature serializesAMessageItself() {
        return setup((context, trace) -> Behaviors.receiveMessage(message -> {
                    Serialization serialization = SerializationExtension.get(context.getSystem());
                    var serializer = serialization.findSerializerFor(message);
                    JsonAsk copy = (JsonAsk) serialization
                            .deserialize(
                                    serialization.serialize(message).get(),
                                    serializer.identifier(),
                                    Serializers.manifestFor(serializer, message))
                            .get();
                    copy.replyTo().tell("equal: " + copy.equals(message));
                    return Behaviors.same();
                }))
                .when(caller -> caller.tell(new JsonAsk(1, caller.replyTo())))
                .shows("caller: equal: true");
    }
}
