package io.swell.shared.codec;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** One actor system writes and another reads. */
@SuppressWarnings("serial")
class ConstantsAndExceptionsTest {

    interface Signal {}

    static final class Flush implements Signal {
        static final Signal ONLY = new Flush();

        private Flush() {}
    }

    static final class Pause implements Signal {}

    static final class Level {
        static final Level OFF = new Level(0);
        static final Level DEFAULT = new Level(0);
        final int number;

        Level(int number) {
            this.number = number;
        }
    }

    static class Overdrawn extends RuntimeException {
        final long cents;
        final List<Throwable> attempts = List.of(this);
        final Thread clerk = Thread.currentThread();

        Overdrawn(long cents, @Nullable Throwable cause) {
            super("account", cause);
            this.cents = cents;
        }

        @Override
        public String getMessage() {
            return super.getMessage() + " lacks " + cents;
        }
    }

    /** The reader does not know it. */
    static final class Frozen extends Overdrawn {
        Frozen() {
            super(9, null);
        }
    }

    static final class DriverError extends SQLException {
        DriverError() {
            super("deadlock", "40001", 3);
        }
    }

    record Refusal(Overdrawn why) {}

    record Outcome(Throwable error) implements Serializable {}

    private static final Pause PAUSE = new Pause();

    private static final ActorTestKit HERE = ActorTestKit.create();
    private static final ActorTestKit THERE = ActorTestKit.create();

    static {
        Stream.of(Flush.class, Pause.class, Level.class, Refusal.class, Outcome.class)
                .forEach(PayloadFormat.get(THERE.system())::declare);
    }

    @AfterAll
    static void stop() {
        HERE.shutdownTestKit();
        THERE.shutdownTestKit();
    }

    @SuppressWarnings("unchecked")
    private static <T> T travel(T value) throws NotSerializableException {
        return (T) PayloadFormat.get(THERE.system())
                .decode(PayloadFormat.get(HERE.system()).encode(value));
    }

    @Test
    void aConstantArrivesAsItselfUnderAnyName() throws Exception {
        List<Object> constants = List.of(Flush.ONLY, PAUSE, Level.OFF, Level.DEFAULT, PAUSE);

        assertThat(travel(constants)).isEqualTo(constants);
    }

    @Test
    void anObjectThatOnlyLooksLikeAConstantStaysAnother() throws Exception {
        assertThat(travel(new Level(0))).isNotIn(Level.OFF, Level.DEFAULT);
        assertThat(travel(new Pause())).isNotSameAs(PAUSE);
    }

    @Test
    void anExceptionKeepsItsMessageFieldsTraceAndCauses() throws Exception {
        Overdrawn sent = new Overdrawn(250, new UncheckedIOException("ledger", new IOException("disk")));

        Overdrawn arrived = travel(new Refusal(sent)).why();

        assertThat(arrived).hasMessage("account lacks 250");
        assertThat(arrived.attempts).singleElement().isInstanceOf(Overdrawn.class);
        assertThat(arrived.cents).isEqualTo(250);
        assertThat(arrived.getStackTrace()[0].getLineNumber()).isEqualTo(sent.getStackTrace()[0].getLineNumber());
        assertThat(arrived.getCause()).isInstanceOf(UncheckedIOException.class).hasMessage("ledger");
        assertThat(arrived).rootCause().isExactlyInstanceOf(IOException.class).hasMessage("disk");
    }

    @Test
    void anUnknownExceptionArrivesAsItsNearestKnownClass() throws Exception {
        assertThat(travel(new Outcome(new Frozen())).error())
                .isExactlyInstanceOf(Overdrawn.class)
                .hasMessage("account lacks 9");
        assertThat(travel(new Outcome(new DriverError())).error())
                .isExactlyInstanceOf(SQLException.class)
                .hasMessage("deadlock")
                .matches(it -> ((SQLException) it).getSQLState().equals("40001"));
    }

    @Test
    void causesThatFormACircleAreCut() throws Exception {
        Exception first = new IllegalStateException("first");
        first.initCause(new IllegalArgumentException("second", first));

        assertThat(travel(first)).hasMessage("first").cause().isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void javaSerializationIsUsedOnlyWhereAkkaAllowsIt() throws Exception {
        Outcome value = new Outcome(new IOException("disk"));
        ActorTestKit allowing =
                ActorTestKit.create(ConfigFactory.parseString("akka.actor.allow-java-serialization = on"));
        try {
            int ofJava = SerializationExtension.get(allowing.system())
                    .findSerializerFor(value)
                    .identifier();

            assertThat(PayloadFormat.get(allowing.system()).encode(value).serializerId())
                    .isEqualTo(ofJava);
            assertThat(PayloadFormat.get(HERE.system()).encode(value).serializerId())
                    .isEqualTo(PayloadFormat.IDENTIFIER);
        } finally {
            allowing.shutdownTestKit();
        }
    }
}
