package com.acme;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.swell.service.Expected;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A service with types of all kinds. Most methods return what they get. */
@SuppressWarnings("ArrayRecordComponent")
public interface Zoo {

    record Scalars(
            boolean flag,
            byte small,
            char letter,
            long count,
            double weight,
            BigDecimal price,
            BigInteger huge,
            UUID id,
            URI link,
            byte[] photo,
            int[] sizes,
            Diet diet) {}

    record Times(
            Instant instant,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            LocalDateTime local,
            LocalDate date,
            LocalTime time,
            YearMonth month,
            Duration duration) {}

    record Maybe(
            Optional<Diet> diet,
            OptionalInt age,
            @Nullable String name,
            @Nullable Page<String> notes) {}

    enum Diet {
        MEAT,
        @JsonProperty("plants")
        PLANTS
    }

    record Page<T>(List<T> items) {}

    sealed interface Animal {
        record Cat(String name) implements Animal {}

        record Herd(List<Animal> members) implements Animal {}
    }

    sealed interface Result<T> {
        record Ok<T>(T value) implements Result<T> {}

        record Failed<T>(String why) implements Result<T> {}
    }

    sealed interface Ticket {
        enum Free implements Ticket {
            CHILD
        }

        record Paid(int cents) implements Ticket {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Pond.class, name = "pond"),
        @JsonSubTypes.Type(value = Cage.class, name = "cage")
    })
    interface Home {}

    record Pond(int depth) implements Home {}

    record Cage(int bars) implements Home {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    sealed interface Meal {
        record Hay(int bales) implements Meal {}

        record Fish(int count) implements Meal {}
    }

    record Code(@JsonValue String text) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public Code {}
    }

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Annotated(
            String firstName,
            @JsonProperty("$ref") String reference,
            @JsonIgnore String hidden,

            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            String password,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> tags,
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate born,
            @JsonFormat(shape = JsonFormat.Shape.STRING) long serial,
            Code code) {}

    final class Keeper {
        public @Nullable String name;
        public int age;

        @JsonUnwrapped(prefix = "at_")
        public Place place = new Place();
    }

    final class Place {
        public int row;
    }

    interface Store {
        record Item(int count) {}
    }

    interface Kitchen {
        record Item(String food) {}
    }

    /** Has the name of the document's own schema. */
    record Problem(Store.Item stored, Kitchen.Item cooked) {}

    abstract sealed class Refusal extends Exception {
        private static final long serialVersionUID = 1L;
    }

    final class Closed extends Refusal {
        private static final long serialVersionUID = 1L;
        final LocalDate until = LocalDate.of(2030, 1, 31);
    }

    final class Full extends Refusal {
        private static final long serialVersionUID = 1L;
    }

    default Scalars scalars(Scalars given) {
        return given;
    }

    default Times times(Times given) {
        return given;
    }

    default Maybe maybe(Maybe given) {
        return given;
    }

    default CompletionStage<Result<Page<Animal>>> generic(Result<Page<Animal>> given) {
        return CompletableFuture.completedFuture(given);
    }

    default Map<Diet, Set<Home>> homes(Map<Diet, Set<Home>> given) {
        return given;
    }

    default Ticket ticket(Ticket given) {
        return given;
    }

    default Meal meal(Meal given) {
        return given;
    }

    default Annotated annotated(Annotated given) {
        return given;
    }

    default Keeper keeper(Keeper given) {
        return given;
    }

    default Problem names(Problem given) {
        return given;
    }

    default @Nullable Animal find(String name, Optional<Diet> diet) {
        return diet.isEmpty() ? null : new Animal.Cat(name);
    }

    default void enter(boolean isLate) throws Refusal {
        throw isLate ? new Closed() : new Full();
    }

    @Expected(type = NoSuchElementException.class, status = 404)
    default void visit(String animal) {
        throw new NoSuchElementException("no " + animal);
    }

    default void sweep() {}

    default Source<Animal, NotUsed> parade() {
        return Source.from(List.of(new Animal.Cat("Tom"), new Animal.Herd(List.of())));
    }
}
