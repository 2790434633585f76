package io.swell.shared.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.concurrent.TrieMap;

/** Which of a router's messages may leave their node. */
@SuppressWarnings({"serial", "UnusedVariable", "UnusedMethod"}) // the codec uses them
class LossyCopiesTest {

    record Box(Object content) {}

    static final class Booking {
        transient int retries = 3;
        transient @Nullable String coupon;
        final transient Object lock = new Object();
        final transient List<String> notes = new ArrayList<>();
        transient @Nullable Logger log;
    }

    static final class Tally {
        final transient Map<String, Integer> counts = new ConcurrentHashMap<>();
    }

    static final class Search {
        final List<String> words;
        transient Pattern pattern;

        Search(List<String> words) {
            words.add("end");
            this.words = words;
            this.pattern = Pattern.compile(words.get(0));
        }
    }

    static final class Key {
        String text = "key";
        transient int hash;

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.text.equals(text);
        }

        @Override
        public int hashCode() {
            hash = hash == 0 ? text.hashCode() : hash;
            return hash;
        }
    }

    record Delay(TimeUnit unit) {}

    static final class Login {
        transient int passwordHash;
    }

    static final class Restored implements Serializable {
        transient int size;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
        }
    }

    static final class Resolved implements Serializable {
        transient int size;

        private Object readResolve() {
            return this;
        }
    }

    static final class Cancellable {
        volatile boolean isCancelled;
    }

    record Hooked(@JsonIgnore @Nullable Object hook) {}

    static final class Styled {
        @JsonIgnore
        Runnable format = Thread::onSpinWait;
    }

    static final class Folder {
        final List<Folder> children = new ArrayList<>();

        @JsonBackReference
        @Nullable
        Folder parent;
    }

    static final class Snapshot extends AtomicInteger {}

    static final class Jammed extends RuntimeException {
        final @Nullable Thread worker;

        Jammed(@Nullable Thread worker) {
            this.worker = worker;
        }
    }

    private static final ActorTestKit KIT =
            ActorTestKit.create(ConfigFactory.parseString("swell.values.copy-local = true"));
    private static final PayloadFormat FORMAT = PayloadFormat.get(KIT.system());

    static {
        Stream.of(LossyCopiesTest.class.getDeclaredClasses()).forEach(FORMAT::declare);
        FORMAT.register(types -> types.convert(Snapshot.class, Integer.class, Snapshot::get, it -> new Snapshot()));
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static <T> T with(T value, Consumer<T> change) {
        change.accept(value);
        return value;
    }

    private static Search search() {
        return new Search(new ArrayList<>(List.of("a+")));
    }

    /** It has a parent and a sibling. */
    private static Folder subfolder() {
        Folder root = new Folder();
        root.children.addAll(List.of(new Folder(), new Folder()));
        root.children.forEach(it -> it.parent = root);
        return root.children.getFirst();
    }

    private static Box deep(Object value) {
        return new Box(List.of(Map.of("key", Optional.of(value))));
    }

    static Stream<Object> whole() {
        return Stream.of(
                new Booking(),
                with(new Booking(), it -> it.log = LoggerFactory.getLogger("bookings")),
                search(),
                with(new Key(), it -> assertThat(it.hashCode()).isNotZero()),
                with(new Restored(), it -> it.size = 1),
                with(new Resolved(), it -> it.size = 1),
                new Hooked(null),
                new Hooked("text"),
                new Styled(),
                subfolder(),
                new Snapshot(),
                new Delay(TimeUnit.DAYS),
                new TimeoutException("late"),
                new Jammed(null));
    }

    static Stream<Object> lossy() {
        return Stream.of(
                with(new Booking(), it -> it.coupon = "SPRING"),
                with(new Booking(), it -> it.retries = 0),
                with(new Booking(), it -> it.notes.add("window")),
                new Tally(),
                with(search(), it -> it.pattern = Pattern.compile("b+")),
                with(new Login(), it -> it.passwordHash = -1),
                new Cancellable(),
                new Hooked(Thread.currentThread()),
                new Hooked(new AtomicInteger()),
                with(new Styled(), it -> it.format = Thread::dumpStack),
                new AtomicBoolean(),
                new AtomicReference<>("text"),
                new ConcurrentHashMap<>(),
                ConcurrentHashMap.newKeySet(),
                new ConcurrentHashMap<>().values(),
                new ConcurrentSkipListSet<>(),
                new CopyOnWriteArrayList<>(),
                new LinkedBlockingQueue<>(),
                Collections.synchronizedList(new ArrayList<>()),
                Collections.synchronizedMap(new HashMap<>()),
                Collections.newSetFromMap(new ConcurrentHashMap<>()),
                new TrieMap<>(),
                new Jammed(Thread.currentThread()),
                new IllegalStateException(new ArrayStoreException("no node knows it")));
    }

    @ParameterizedTest
    @MethodSource("whole")
    void aMessageTravelsIfItsCopyLacksNothing(Object value) throws Exception {
        assertThat(FORMAT.decode(FORMAT.encodeDeclared(deep(value)).toWire())).isInstanceOf(Box.class);
    }

    @ParameterizedTest
    @MethodSource("lossy")
    void aMessageStaysIfItsCopyWouldDifferButACallStillTravels(Object value) throws Exception {
        assertThatThrownBy(() -> FORMAT.encodeDeclared(deep(value))).isInstanceOf(NotSerializableException.class);

        assertThat(FORMAT.decode(FORMAT.encode(deep(value)))).isInstanceOf(Box.class);
    }

    @Test
    void whatNoCallCanCarryStaysToo() {
        assertThat(List.of(new LongAdder(), new CountDownLatch(1), new LinkedTransferQueue<>()))
                .allSatisfy(it -> assertThatThrownBy(() -> FORMAT.encodeDeclared(deep(it)))
                        .hasMessageContaining("would not be shared"));
    }

    @Test
    void theRefusalNamesTheField() {
        assertThatThrownBy(() -> FORMAT.encodeDeclared(new Box(with(new Booking(), it -> it.coupon = "SPRING"))))
                .hasMessageContaining("Box.content.coupon is transient");
    }

    @Test
    void theCheckLeavesTheMessageUnchanged() throws Exception {
        Search search = search();

        FORMAT.encodeDeclared(search);

        assertThat(search.words).containsExactly("a+", "end");
    }

    @Test
    void anExceptionIsNoFaultOfAReply() throws Exception {
        assertThat(FORMAT.decode(FORMAT.encodeWhole(new Box(new Jammed(Thread.currentThread())))))
                .isInstanceOf(Box.class);
    }

    @Test
    void aTestCopiesOnlyTheMessagesThatWouldTravel() throws Exception {
        Box counter = new Box(new AtomicInteger());

        assertThat(FORMAT.localMessage(counter).local()).isSameAs(counter);
        assertThat(FORMAT.localMessage(new Box("text")).local()).isNull();
        assertThatThrownBy(() -> FORMAT.localMessage(new Box(Thread.currentThread())))
                .isInstanceOf(NotSerializableException.class);
    }
}
