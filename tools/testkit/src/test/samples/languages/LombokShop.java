package samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.testkit.SampleService;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lombok.Builder;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.Getter;
import lombok.NonNull;
import lombok.Singular;
import lombok.Value;
import lombok.experimental.Accessors;
import lombok.experimental.StandardException;
import lombok.experimental.SuperBuilder;
import lombok.extern.jackson.Jacksonized;

public class LombokShop implements SampleService {

    @Value
    @Builder
    @Jacksonized
    public static class Order {
        @NonNull
        Customer customer;

        @Singular
        List<Payment> payments;

        @Singular
        Set<String> tags;

        @Singular
        Map<Long, Price> prices;

        @Builder.Default
        String note = "none";
    }

    @Data
    @Accessors(fluent = true)
    public static class Customer {
        private boolean isActive = true;

        @JsonIgnore
        private String password;
    }

    @Value(staticConstructor = "of")
    @EqualsAndHashCode(cacheStrategy = EqualsAndHashCode.CacheStrategy.LAZY)
    public static class Price {
        long cents;
    }

    @Getter
    @SuperBuilder
    @EqualsAndHashCode
    @JsonSubTypes(@JsonSubTypes.Type(Card.class))
    public static class Payment {
        private final int cents;
    }

    @SuperBuilder
    @EqualsAndHashCode(callSuper = true)
    public static class Card extends Payment {
        private final String number;

        @Getter(lazy = true)
        private final String masked = "*" + number.substring(1);
    }

    @StandardException
    public static class Unpaid extends Exception {}

    public interface Orders {
        Order place(Order order) throws Unpaid;
    }

    @Override
    public void register(NodeBuilder node) {
        node.service("lombok", Orders.class, replica -> order -> {
            if (order.getPayments().isEmpty()) {
                throw new Unpaid("nothing was paid", new IllegalStateException("no card"));
            }
            return order;
        });
    }

    @Override
    public void assertAnswers(Swell caller) throws Exception {
        Orders orders = caller.client("lombok", Orders.class);
        Order order = Order.builder()
                .customer(new Customer().isActive(false).password("secret"))
                .payment(Card.builder().cents(5).number("42").build())
                .payment(Payment.builder().cents(7).build())
                .tags(List.of("z", "a", "m"))
                .price(1L, Price.of(12))
                .note(null)
                .build();

        Order arrived = orders.place(order);

        assertThat(arrived).isNotSameAs(order).isEqualTo(order);
        assertThat(arrived.getTags()).containsExactly("z", "a", "m").isUnmodifiable();
        assertThat(((Card) arrived.getPayments().get(0)).getMasked()).isEqualTo("*2");
        assertThatThrownBy(() -> orders.place(Order.builder().customer(new Customer()).build()))
                .isInstanceOf(Unpaid.class)
                .hasMessage("nothing was paid")
                .hasRootCauseMessage("no card");
    }
}
