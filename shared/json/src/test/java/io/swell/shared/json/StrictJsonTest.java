package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.input.BadInput;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictJsonTest {

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Item(@JsonProperty("item_name") String name, int count) {}

    interface Open {}

    record Order(
            @Nullable List<Item> items,
            @Nullable Payment payment,
            @Nullable BigDecimal price,
            @Nullable Map<Integer, Boolean> flags,
            @Nullable Instant due,
            @Nullable Open open) {}

    record Loose(
            Optional<String> optional,
            OptionalInt number,
            @Nullable String nullable,
            @JsonIgnore String ignored,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int omitted,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> empty,
            Settings settings) {}

    static final class Settings {
        int size = 7;
    }

    record Tree(List<Tree> children) {}

    private static final ActorTestKit KIT = ActorTestKit.create();

    private final PayloadJson json = PayloadJson.get(KIT.system()).strict();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"items":[{"count":1}]}                      | request.items[0].item_name is missing and must be text in double quotes
            {"items":[{"item_name":""}]}                 | request.items[0].count is missing and must be a whole number
            {"items":[{"item_name":null,"count":1}]}     | request.items[0].item_name must not be null
            {"items":[{"item_name":"","count":null}]}    | request.items[0].count must not be null
            {"items":[{"item_name":"","count":1e3}]}     | request.items[0].count must be a whole number, was: 1e3
            {"items":[{"count":3000000000}]}             | request.items[0].count is out of range, was: 3000000000
            {"payment":{"@type":"Card"}}                 | request.payment.number is missing and must be text in double quotes
            {"price":1e999999999}                        | request.price is out of range: 1e999999999 does not fit a decimal (exponents up to 9999)
            {"price":1e99999999999}                      | request.price must be a number, was: 1e99999999999
            {"flags":{"one":true}}                       | each name in request.flags must be a whole number
            {"flags":{"1":[]}}                           | request.flags.1 must be true or false, was: []
            {"due":1e30}                                 | request.due must be such as "2030-01-31T12:00:00Z", was: 1e30
            {"open":{}}                                  | request.open has a type that cannot be created from JSON; declare a record, or a sealed interface
            {"a\\nb":1}                                  | request.a\\nb is not known: fields are due, flags, items, open, payment, price
            {"price":1,"price":2}                        | request has a field twice, at line 1, column 19
            {"price":1                                   | request is not JSON: it ends too early, at line 1, column 11
            {price:1}                                    | request is not JSON, at line 1, column 2
            {} {}                                        | request must be one JSON value, but another begins, at line 1, column 4
            """)
    void aRefusalIsOnePlainLineThatNamesThePlace(String request, String problem) {
        assertThatThrownBy(() -> json.read(request, Order.class))
                .isInstanceOf(BadInput.class)
                .hasMessage(problem);
    }

    @Test
    void aLargeRequestIsShownInPart() {
        String large = "{\"items\": [" + "{\"item_name\": \"\", \"count\": 1},".repeat(5_000) + "["
                + "{},\n".repeat(5_000) + "{}]]}";

        assertThatThrownBy(() -> json.read(large, Order.class))
                .hasMessageStartingWith("request.items[5000] must be such as")
                .hasMessageEndingWith("was: [" + "{}, ".repeat(19) + "{},…");
    }

    @Test
    void fieldsThatSaySoMayBeMissing() {
        Loose read = (Loose) json.read("{\"settings\": {}}", Loose.class);

        assertThat(read.optional()).isEmpty();
        assertThat(read.number()).isEmpty();
        assertThat(read.empty()).isEmpty();
        assertThat(read.settings().size).isEqualTo(7);
    }

    @Test
    void theOperatorsRouteStillFillsInMissingFields() {
        assertThat(PayloadJson.get(KIT.system()).read("{\"item_name\": \"a\"}", Item.class))
                .isEqualTo(new Item("a", 0));
    }

    @Test
    void nestingAndNumbersHaveLimitsThatTextDoesNotCountFor() {
        assertThat(json.read("{\"children\":[".repeat(100) + "]}".repeat(100), Tree.class))
                .isInstanceOf(Tree.class);
        assertThat(json.read("\"\\\"" + "[1".repeat(300) + "7".repeat(5_000) + "\"", String.class))
                .asString()
                .hasSize(5_601);
        assertThat(json.read("7".repeat(999), BigDecimal.class)).isEqualTo(new BigDecimal("7".repeat(999)));

        assertThatThrownBy(() -> json.read("[".repeat(100_000), Object.class))
                .hasMessage("request is nested more than 200 levels deep, at character 201");
        assertThatThrownBy(() -> json.members("[" + "7".repeat(100_000), List.of("a", "b")))
                .hasMessage("request has a number of 1000 digits or more, at character 1001");
    }
}
