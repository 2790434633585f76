package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.JsonClient;
import io.swell.handle.CallOptions;
import io.swell.service.ExceptionPolicy;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What {@code NodeBuilder} offers to integrations with a framework. */
class FrameworkHooksTest {

    private static final Config SHOP = ConfigFactory.parseString("swell.deployments.shop {}");

    public interface Shop {
        void fail(String how);
    }

    public interface Overloaded {
        void find(int id);

        void find(String name);

        Thread worker();
    }

    public interface Unsendable {
        void run(Runnable task);
    }

    static class NotFoundIsAnAnswer implements ExceptionPolicy {

        @Override
        public OptionalInt statusOf(Throwable thrown) {
            return thrown instanceof NoSuchElementException ? OptionalInt.of(404) : OptionalInt.empty();
        }
    }

    private static void fail(String how) {
        throw switch (how) {
            case "missing" -> new NoSuchElementException("no lamp");
            case "general" -> new RuntimeException("broken");
            default -> new ArithmeticException("by zero");
        };
    }

    @Test
    void aPolicyMakesAnExceptionAnAnswerAndAConditionKeepsTheNodeFromBeingReady() {
        AtomicReference<Optional<String>> whyNotReady = new AtomicReference<>(Optional.empty());
        try (SwellTestKit kit = SwellTestKit.start(
                SHOP,
                node -> node.exceptions(new NotFoundIsAnAnswer())
                        .readiness(whyNotReady::get)
                        .service("shop", Shop.class, replica -> FrameworkHooksTest::fail))) {
            Shop shop = kit.swell().client("shop", Shop.class);

            assertThatThrownBy(() -> shop.fail("missing"))
                    .isExactlyInstanceOf(NoSuchElementException.class)
                    .hasMessage("no lamp");
            assertThatThrownBy(() -> shop.fail("general"))
                    .isExactlyInstanceOf(RuntimeException.class)
                    .hasMessage("broken");
            assertThatThrownBy(() -> shop.fail("other")).isExactlyInstanceOf(ArithmeticException.class);
            assertThat(kit.swell().jsonClient("shop").call(CallOptions.defaults(), "fail", "\"missing\""))
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isInstanceOfSatisfying(
                            JsonClient.Threw.class,
                            threw -> assertThat(threw.status()).isEqualTo(404));

            assertThat(kit.swell().condition().whyNotReady()).isEmpty();
            whyNotReady.set(Optional.of("the cache is cold"));
            assertThat(kit.swell().condition().whyNotReady()).contains("the cache is cold");
        }
    }

    @Test
    void oneStartNamesTheProblemsOfAllInterfaces() {
        assertThatThrownBy(() -> SwellTestKit.start(
                        SHOP,
                        node -> node.checkService(Overloaded.class)
                                .service("shop", Unsendable.class, replica -> Runnable::run)))
                .hasMessageContainingAll(
                        "Overloaded.find is overloaded", "Overloaded.worker: result", "Unsendable.run: task");
    }
}
