package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import io.swell.shared.input.BadInput;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadJsonTest {

    enum Size {
        SMALL,
        LARGE
    }

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Voucher(BigDecimal worth) implements Payment {}

    record Item(Size size, int count) {
        Item {
            if (count < 0) {
                throw new IllegalArgumentException("count is negative");
            }
        }
    }

    record Order(List<Item> items, Payment payment, Optional<Instant> due, Map<Size, Double> prices, byte[] logo) {}

    record Tree(String name, List<Tree> children) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "round"))
    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    private static final ActorTestKit KIT = ActorTestKit.create();

    private final PayloadJson json = PayloadJson.get(KIT.system());

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void anExampleHasAllFieldsAndCanBeReadAndWrittenAgain() throws Exception {
        String example = json.example(Order.class).toString();

        assertThat(example).isEqualTo("""
                {"items":[{"size":"SMALL","count":1}],"payment":{"@type":"Card","number":"text"},\
                "due":"2030-01-31T12:00:00Z","prices":{"SMALL":1.5},"logo":"QmFzZTY0"}""");
        assertThat(json.write(json.read(example, Order.class), Order.class)).isEqualTo(example);
    }

    @Test
    void anExampleEndsWhereATypeContainsItself() {
        assertThat(json.example(Tree.class)).hasToString("{\"name\":\"text\",\"children\":[]}");
    }

    @Test
    void theApplicationsAnnotationsNameSubtypes() {
        String example = json.example(Shape.class).toString();

        assertThat(example).isEqualTo("{\"kind\":\"round\",\"radius\":1}");
        assertThat(json.read(example, Shape.class)).isEqualTo(new Circle(1));
    }

    @Test
    void elementsOfASealedTypeAreWrittenWithTheirNames() throws Exception {
        Type payments = new TypeReference<List<Payment>>() {}.getType();

        assertThat(json.write(List.of(new Voucher(new BigDecimal("9.90"))), payments))
                .isEqualTo("[{\"@type\":\"Voucher\",\"worth\":9.90}]");
    }

    @Test
    void aDeclaredSubtypeNeedsNoName() {
        assertThat(json.read("{\"number\":\"7\"}", Card.class)).isEqualTo(new Card("7"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"items":[{"cuont":1}]}              | request.items[0].cuont is not known: fields are count, size
            {"items":[{"count":1.5}]}            | request.items[0].count must be a whole number, was: 1.5
            {"items":[{"size":"HUGE"}]}          | request.items[0].size must be one of "SMALL", "LARGE", was: "HUGE"
            {"items":[{"count":-1}]}             | request.items[0] is not valid: count is negative
            {"items":7}                          | request.items must be such as [{"size":"SMALL","count":1}], was: 7
            {"due":"soon"}                       | request.due must be such as "2030-01-31T12:00:00Z", was: "soon"
            {"payment":{}}                       | request.payment must have "@type" with one of Card, Voucher
            {"payment":{"@type":"java.io.File"}} | request.payment must have "@type" with one of Card, Voucher
            "an order"                           | request must be such as {"items":
            null                                 | request is missing and must be such as {"items":
            """)
    void namesTheFieldThatDoesNotFit(String request, String problem) {
        assertThatThrownBy(() -> json.read(request, Order.class))
                .isInstanceOf(BadInput.class)
                .hasMessageStartingWith(problem);
    }
}
