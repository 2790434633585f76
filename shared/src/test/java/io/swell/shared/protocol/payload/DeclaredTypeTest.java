package io.swell.shared.protocol.payload;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.swell.shared.protocol.service.ServiceCall.Returned;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The types that ordinary interfaces have are not refused, and their values arrive unchanged. */
class DeclaredTypeTest {

    enum Color {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "green";
            }
        }
    }

    record Tree<T>(T value, List<Tree<T>> children) {}

    sealed interface Either<L, R> {
        record Left<L, R>(L value) implements Either<L, R> {}

        record Right<L, R>(R value) implements Either<L, R> {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Card.class))
    interface Payment {}

    record Card(String holder) implements Payment {}

    static class Animal {
        String name = "any";
    }

    static final class Dog extends Animal {
        int tricks = 3;
    }

    private static final ActorTestKit KIT = ActorTestKit.create();

    /** Each field is one case. */
    static final class Values {
        long primitive = 7;
        char letter = 'x';
        Color constantWithBody = Color.GREEN;
        EnumSet<Color> constants = EnumSet.of(Color.RED);
        Map<Color, List<Long>> byConstant = Map.of(Color.RED, List.of(1L));
        Map<UUID, Instant> byId = Map.of(new UUID(1, 2), Instant.ofEpochSecond(5, 6));
        Map<LocalDate, BigDecimal> byDay = Map.of(LocalDate.of(2030, 1, 31), new BigDecimal("1.50"));
        Map<String, Object> loose = Map.of("a", 1L, "b", List.of("c"));
        Set<? extends Card> wildcard = Set.of(new Card("a"));
        Duration duration = Duration.ofNanos(1);
        OptionalInt maybe = OptionalInt.of(1);
        Locale locale = Locale.CANADA_FRENCH;
        Currency currency = Currency.getInstance("EUR");
        byte[] bytes = {1, -1};
        float[][] matrix = {{0.1f}};
        Card[] array = {new Card("a")};
        Tree<Short> recursive = new Tree<>((short) 1, List.of(new Tree<>((short) 2, List.of())));
        Either<String, Long> sealed = new Either.Right<>(1L);
        Map<Integer, Optional<Either<Card, Long>>> nested = Map.of(1, Optional.of(new Either.Left<>(new Card("a"))));
        Payment listed = new Card("a");
        Animal subclass = new Dog();
        JsonNode tree = JsonNodeFactory.instance.objectNode().put("a", 1);
        Done done = Done.getInstance();
        ActorRef<String> actor = KIT.<String>createTestProbe().ref();
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    static Stream<Field> fields() {
        return Arrays.stream(Values.class.getDeclaredFields()).filter(field -> !field.isSynthetic());
    }

    @ParameterizedTest
    @MethodSource("fields")
    void arrivesUnchanged(Field field) throws Exception {
        PayloadFormat format = PayloadFormat.get(KIT.system());
        Type type = GenericTypes.of(Values.class).resolve(field.getGenericType());
        Object value = field.get(new Values());
        DeclaredType declared = format.declared(type, field.getName());

        assertThat(format.problemsOf(type, field.getName())).isEmpty();
        Returned response = (Returned) format.decode(format.encode(new Returned(declared.of(value))));
        Object arrived = response.result().as(declared);
        if (value instanceof Dog) {
            assertThat(arrived).isInstanceOf(Dog.class);
        } else {
            assertThat(arrived).isEqualTo(value);
        }
    }
}
