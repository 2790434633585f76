package io.swell.shared.protocol.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.ActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.stream.Materializer;
import akka.stream.SourceRef;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.payload.Payload.Encoded;
import java.io.NotSerializableException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One actor system writes and another reads. Only {@link Bound} has a configured serializer. */
class PayloadTest {

    sealed interface Shape permits Circle, Square {}

    record Circle(double radius) implements Shape {}

    record Square(double side, @Nullable Shape inner) implements Shape {}

    enum Colour {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "green";
            }
        }
    }

    record Order(
            String text,
            long number,
            Optional<Colour> colour,
            List<Shape> shapes,
            Map<Integer, Instant> times,
            Duration duration,
            ZonedDateTime when) {}

    record Box<T>(T content) {}

    record WithRefs(ActorRef<String> replyTo, SourceRef<String> lines) {}

    record Bytes(byte[] bytes) {}

    /** Its type says nothing about the content, so its reader needs a class name. */
    record Anything(Object content) {}

    record Unheard(String text) {}

    /** Immutable; with two constructors, Jackson cannot tell which one to call. */
    static final class Parcel {
        private final String id;
        private final List<Integer> grams;
        private final @Nullable Shape shape;

        private Parcel(String id, List<Integer> grams, @Nullable Shape shape) {
            this.id = Objects.requireNonNull(id);
            this.grams = List.copyOf(grams);
            this.shape = shape;
        }

        Parcel(String id, int grams) {
            this(id, List.of(grams), null);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Parcel parcel
                    && parcel.id.equals(id)
                    && parcel.grams.equals(grams)
                    && Objects.equals(parcel.shape, shape);
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, grams, shape);
        }
    }

    /** As Kotlin compiles {@code sealed interface Verdict { data class Price(…); object TooHeavy }}. */
    sealed interface Verdict permits Price, TooHeavy {}

    record Price(long cents) implements Verdict {}

    static final class TooHeavy implements Verdict {
        static final TooHeavy INSTANCE = new TooHeavy();

        private TooHeavy() {}
    }

    record Offer(Parcel parcel, List<Verdict> verdicts) {}

    /** A copy would lack the transient field, and the constructor is as if the names of its parameters were not known. */
    static final class Counting {
        @SuppressWarnings("unused")
        private final int start;

        private final transient AtomicInteger count;

        @JsonCreator(mode = JsonCreator.Mode.DISABLED)
        Counting(int start, int count) {
            this.start = start;
            this.count = new AtomicInteger(count);
        }
    }

    record Loop(List<Loop> members) {
        static Loop closed() {
            Loop loop = new Loop(new ArrayList<>());
            loop.members.add(loop);
            return loop;
        }

        @Override
        public String toString() {
            return "loop";
        }
    }

    /** Records which classes are requested. */
    private static final class NotingLoader extends ClassLoader {
        private final Set<String> asked = ConcurrentHashMap.newKeySet();

        NotingLoader() {
            super(PayloadTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            asked.add(name);
            return super.loadClass(name, resolve);
        }
    }

    private static final Config CONFIG = ConfigFactory.parseString("""
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    akka.cluster.jmx.enabled = off
                    akka.actor.serialization-bindings."io.swell.shared.protocol.payload.PayloadTest$Bound" = jackson-cbor
                    """).withFallback(ConfigFactory.load());

    record Bound(String text) {}

    private static final ActorTestKit HERE = ActorTestKit.create(CONFIG);
    private static final NotingLoader LOADER = new NotingLoader();
    private static final ActorSystem THERE = ActorSystem.create("there", CONFIG, LOADER);
    private static final Serialization WRITER = SerializationExtension.get(HERE.system());
    private static final Serialization READER = SerializationExtension.get(THERE);

    @AfterAll
    static void stop() throws Exception {
        HERE.shutdownTestKit();
        THERE.terminate();
        THERE.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    private static Object travel(Object value) throws NotSerializableException {
        Payload encoded = Payload.of(value).encode(WRITER);
        return Payload.fromWire(encoded.toWire()).decode(READER);
    }

    static Stream<Object> values() {
        Order order = new Order(
                "text",
                1L << 40,
                Optional.of(Colour.GREEN),
                List.of(new Circle(1.5), new Square(2, new Circle(1))),
                Map.of(7, Instant.ofEpochSecond(1, 999_999_999)),
                Duration.ofNanos(5),
                ZonedDateTime.parse("2024-02-03T04:05:06.7+01:00[Europe/Berlin]"));
        return Stream.of(
                order,
                List.of(order, order),
                Map.of("orders", List.of(order), "count", 1L),
                new Box<>(new Circle(3)),
                Colour.GREEN,
                Set.of(Colour.RED),
                Map.of(1, "one"),
                "half an emoji \uD83D",
                List.of(1, 2L, 3.5, "four", Duration.ofDays(5), true),
                new Bound("x"),
                "text",
                Optional.of("text"),
                Optional.of(order),
                Optional.of(new Bound("x")),
                Optional.empty(),
                Done.getInstance(),
                5L);
    }

    @ParameterizedTest
    @MethodSource("values")
    void aProcessReadsRecordsThatItsHandlesOrHandlersDeclare(Object value) throws Exception {
        PayloadFormat.get(THERE).declare(Order.class);
        PayloadFormat.get(THERE).declare(Box.class);
        PayloadFormat.get(HERE.system()).encode(value);
        assertThat(travel(value)).isEqualTo(value);
    }

    @Test
    void immutableClassesAndSingletonsArriveAsTheyWere() throws Exception {
        PayloadFormat.get(THERE).declare(Offer.class);
        Offer offer =
                new Offer(new Parcel("a", List.of(1, 2), new Circle(1)), List.of(new Price(3), TooHeavy.INSTANCE));

        PayloadFormat.get(HERE.system()).encode(offer);

        assertThat(travel(offer)).isEqualTo(offer);
    }

    @Test
    void aClassThatIsMoreThanItsFieldsIsRefusedWithACure() {
        Counting counting = new Counting(1, 2);
        assertThat(counting.count.get()).isEqualTo(2);
        assertThatThrownBy(() -> PayloadFormat.get(HERE.system()).encode(counting))
                .isInstanceOf(NotSerializableException.class)
                .hasMessageContaining("javac -parameters");
    }

    interface Handler<Q, A> {}

    static final class Summing implements Handler<List<Square>, Box<Unheard>> {}

    @Test
    void aHandlerDeclaresItsRequestAndResponseTypes() throws Exception {
        PayloadFormat.get(THERE).declare(Box.class);
        assertThatThrownBy(() -> travel(new Box<>(new Unheard("x"))))
                .isInstanceOf(NotSerializableException.class)
                .hasMessageContaining("$Unheard is not known to this process")
                .hasMessageContaining("Swell.accept");

        PayloadFormat.get(THERE).declareParameters(Summing.class, Handler.class);

        assertThat(travel(new Box<>(new Unheard("x")))).isEqualTo(new Box<>(new Unheard("x")));
        assertThat(travel(List.of(new Square(1, null)))).isEqualTo(List.of(new Square(1, null)));
    }

    @Test
    void refsToActorsAndStreamsWorkOnTheOtherSide() throws Exception {
        PayloadFormat.get(THERE).declare(WithRefs.class);
        TestProbe<String> probe = HERE.createTestProbe();
        SourceRef<String> lines = Source.from(List.of("one", "two"))
                .runWith(StreamRefs.sourceRef(), Materializer.matFromSystem(HERE.system()));

        WithRefs arrived = (WithRefs) travel(new WithRefs(probe.getRef(), lines));

        arrived.replyTo().tell("hello");
        probe.expectMessage("hello");
        assertThat(arrived.lines()
                        .getSource()
                        .runWith(Sink.seq(), THERE)
                        .toCompletableFuture()
                        .get(20, TimeUnit.SECONDS))
                .containsExactly("one", "two");
        assertThat((List<?>) travel(List.of(probe.getRef()))).singleElement().isInstanceOf(ActorRef.class);
    }

    static Stream<Object> unsendable() {
        Runnable lambda = () -> {};
        return Stream.of(lambda, new Anything(lambda), Loop.closed(), new Object(), Thread.currentThread());
    }

    @ParameterizedTest
    @MethodSource("unsendable")
    void aValueThatCannotBeSentIsRefused(Object value) {
        assertThatThrownBy(() -> PayloadFormat.get(HERE.system()).encode(value))
                .isInstanceOf(NotSerializableException.class)
                .hasMessageContaining(value.getClass().getName());
    }

    @Test
    void aRecordWithAnArrayIsNotRefusedForItsEquality() throws Exception {
        PayloadFormat.get(HERE.system()).encode(new Bytes(new byte[0]));
        PayloadFormat.get(HERE.system()).encode(new Bytes(new byte[] {1, 2}));
        PayloadFormat.get(THERE).declare(Bytes.class);
        assertThat(((Bytes) travel(new Bytes(new byte[] {1, 2}))).bytes()).containsExactly(1, 2);
    }

    @Test
    void aClassNameInAMessageDoesNotLoadTheClass() throws Exception {
        String name = "io.swell.shared.protocol.Spelled";
        byte[] written = Payload.of(new Anything("x")).encode(WRITER).toWire().bytes();
        String text = new String(written, java.nio.charset.StandardCharsets.ISO_8859_1);
        String own = Anything.class.getName();
        byte[] forged = text.replace(own, (name + " ".repeat(own.length())).substring(0, own.length()))
                .getBytes(java.nio.charset.StandardCharsets.ISO_8859_1);
        Serialization serialization = READER;
        int jackson = serialization.serializerFor(Bound.class).identifier();
        int wire =
                serialization.serializerFor(HandleCommand.RequestUnknown.class).identifier();
        for (Encoded stranger : List.of(
                new Encoded(PayloadFormat.IDENTIFIER, name, forged),
                new Encoded(jackson, name, new byte[] {(byte) 0xa0}),
                new Encoded(wire, name, new byte[] {(byte) 0xa0}))) {
            assertThatThrownBy(() -> Payload.fromWire(stranger).decode(READER))
                    .isInstanceOf(NotSerializableException.class);
        }
        assertThat(LOADER.asked).isNotEmpty().doesNotContain(name);
    }

    @Test
    void withinAJvmTheObjectIsPassedOnUnchanged() throws Exception {
        Object value = new Unheard("x");

        assertThat(Payload.of(value).decode(WRITER)).isSameAs(value);
        assertThat(Payload.of(value).encodedSize()).isZero();
    }

    @Test
    void usesTheSerializerThatIsBoundToAClass() throws Exception {
        Payload encoded = Payload.of("hello").encode(WRITER);

        assertThat(encoded.decode(WRITER)).isEqualTo("hello");
        assertThat(encoded.encodedSize()).isEqualTo(5);
        assertThat(encoded.encode(WRITER)).isSameAs(encoded);
    }

    @Test
    void anErrorForUnreadableBytesNamesTheirClass() {
        Payload unreadable = Payload.fromWire(new Encoded(123_456, "com.acme.Gone", new byte[] {1}));

        assertThatThrownBy(() -> unreadable.decode(WRITER))
                .isInstanceOf(NotSerializableException.class)
                .hasMessageContaining("cannot read com.acme.Gone");
    }
}
