package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.Swell;
import io.swell.spring.StartTest.Greeter;
import java.net.URI;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringExtensionConfig;

/** The profile has the ports and seed nodes of production. */
@DirtiesContext
@SpringBootTest(
        classes = {StartTest.Hello.class, Applications.OnlySwell.class},
        webEnvironment = WebEnvironment.NONE,
        properties = "spring.profiles.active=production")
@SpringExtensionConfig(
        useTestClassScopedExtensionContext = true) // or the outer class would get the inner one's context
class TestContextsTest {

    private final Swell first;
    private final Greeter firstGreeter;

    TestContextsTest(@Autowired Swell first, @SwellClient("greeter") Greeter firstGreeter) {
        this.first = first;
        this.firstGreeter = firstGreeter;
    }

    @Nested
    @TestPropertySource(properties = "swell.replica-host.resources.cpu=7")
    class WithAnotherContext {

        @Test
        void bothAreClustersOfTheirOwnAndATestsPropertiesWin(@Autowired Swell second) throws Exception {
            URI http = second.http().orElseThrow();

            assertThat(second.system().address()).isNotEqualTo(first.system().address());
            assertThat(firstGreeter.greet("Ada")).isEqualTo("Hello, Ada");
            assertThat(Applications.post(http, "/greeter", "\"Bo\"").body()).isEqualToIgnoringNewLines("\"Hello, Bo\"");
            assertThat(second.system().settings().config().getInt("swell.replica-host.resources.cpu"))
                    .isEqualTo(7);
        }
    }
}
