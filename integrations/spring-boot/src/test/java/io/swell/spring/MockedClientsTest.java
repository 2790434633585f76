package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.swell.Swell;
import io.swell.spring.StartTest.Greeter;
import java.time.Clock;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

class MockedClientsTest {

    /** It runs in another application. */
    public interface Quotes {
        int cents();
    }

    public interface Hours {
        int now();
    }

    @SwellDeployment("hours")
    record ClockHours(Clock missingInTests) implements Hours {
        @Override
        public int now() {
            return 0;
        }
    }

    record Checkout(@SwellClient("quotes") Quotes quotes, Hours hours) {}

    @Nested
    @DirtiesContext
    @ExtendWith(OutputCaptureExtension.class)
    @SpringBootTest(
            classes = {Checkout.class, ClockHours.class, StartTest.Hello.class, Applications.OnlySwell.class},
            webEnvironment = WebEnvironment.NONE,
            properties = {
                "swell.deployments.greeter.autoscaling.min-replicas=3",
                "swell.deployments.greeter.autoscaling.max-replicas=3",
                "swell.deployments.greeter.resources.cpu=40",
                "swell.deployments.greeter.autoscaling.share-when-quiet=false"
            })
    class WithANode {
        @MockitoBean
        Quotes quotes;

        @MockitoBean
        Hours hours;

        @MockitoSpyBean
        Greeter greeter;

        @Test
        void mocksReplaceClientsAndASpySeesTheirCalls(
                @Autowired Checkout checkout, @Autowired Swell swell, CapturedOutput output) {
            when(quotes.cents()).thenReturn(42);
            when(hours.now()).thenReturn(12);

            assertThat(checkout.quotes().cents()).isEqualTo(42);
            assertThat(checkout.hours().now()).isEqualTo(12);
            assertThat(swell.client("hours", Hours.class).now())
                    .as("its replica has the mock")
                    .isEqualTo(12);
            assertThat(greeter.greet("Ada")).isEqualTo("Hello, Ada");
            verify(greeter).greet("Ada");
            assertThat(output)
                    .doesNotContain("cannot be created")
                    .contains(
                            "Outside of this test, the minimum replicas of greeter reserve cpu 120, and the only node offers cpu 100");
        }
    }

    @Nested
    @SpringJUnitConfig(Checkout.class)
    class InASlice {
        @MockitoBean
        Quotes quotes;

        @MockitoBean
        Hours hours;

        @Test
        void aMockIsInjectedAndNoNodeStarts(@Autowired Checkout checkout, @Autowired ApplicationContext context) {
            assertThat(checkout.quotes()).isSameAs(quotes);
            assertThat(context.getBeanNamesForType(Swell.class)).isEmpty();
        }
    }
}
