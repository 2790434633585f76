package io.swell.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The application's own actor system, and starts that fail. */
@ExtendWith(OutputCaptureExtension.class)
class StartTest {

    private static final AtomicReference<ActorSystem<?>> SYSTEM = new AtomicReference<>();

    public interface Greeter {
        String greet(String name);
    }

    static class Hello {
        @Bean
        @SwellDeployment("greeter")
        Greeter greeter() {
            return name -> "Hello, " + name;
        }
    }

    static class OwnSystem {
        @Bean
        ActorSystem<Void> system(SwellConfig config) {
            return ActorSystem.create(Behaviors.empty(), "shop", config.get());
        }
    }

    static class SystemWithoutProperties {
        @Bean
        ActorSystem<?> system() {
            SYSTEM.set(ActorSystem.create(
                    Behaviors.empty(),
                    "shop",
                    NodeMain.withDefaults(ConfigFactory.parseString("akka.remote.artery.canonical.port = 0"))));
            return requireNonNull(SYSTEM.get());
        }
    }

    static class FailsLater {
        @Bean
        String failure(Swell swell) {
            SYSTEM.set(swell.system());
            throw new IllegalStateException("no database");
        }
    }

    @SwellDeployment("plain")
    static class WithoutInterface {}

    @SwellDeployment("twin")
    record Twin() implements Greeter {
        @Override
        public String greet(String name) {
            return name;
        }
    }

    static class OtherTwin {
        @Bean
        @SwellDeployment("twin")
        Greeter otherTwin() {
            return name -> name;
        }
    }

    record WrongClient(@SwellClient("greeter") String greeter) {}

    private static void assertRefused(CapturedOutput output, String text, Class<?> source, String... arguments) {
        assertThatThrownBy(() -> Applications.small(Hello.class, source).run(arguments));
        assertThat(output.getOut().substring(output.getOut().lastIndexOf("APPLICATION FAILED TO START")))
                .contains("Swell cannot start:", text)
                .doesNotContain("\tat ");
    }

    private static void assertSystemEnds() {
        assertThat(requireNonNull(SYSTEM.get()).getWhenTerminated()).succeedsWithin(Applications.PATIENCE);
    }

    @Test
    void theApplicationsSystemIsTakenAndEndsWithTheContext() {
        ActorSystem<?> system;
        try (ConfigurableApplicationContext context =
                Applications.small(Hello.class, OwnSystem.class).run()) {
            system = context.getBean(Swell.class).system();

            assertThat(system.name()).isEqualTo("shop");
            assertThat(context.getBean(Greeter.class).greet("Ada")).isEqualTo("Hello, Ada");
        }
        assertThat(system.getWhenTerminated()).isCompleted();
    }

    @Test
    void propertiesThatTheApplicationsSystemLacksAreRefused(CapturedOutput output) {
        assertRefused(
                output,
                "swell.http.port does not reach the application's actor system: create that with the bean SwellConfig"
                        + " (application.yaml:12)",
                SystemWithoutProperties.class);
        assertSystemEnds();
    }

    @Test
    void aRunWithoutItsWebServerHasNoNodeUntilItAsksForOne(CapturedOutput output) {
        try (ConfigurableApplicationContext job = Applications.small()
                .run(
                        "--spring.profiles.active=shop",
                        "--swell.management.enabled=true",
                        "--swell.management.port=0",
                        "--logging.level.io.swell.node.shutdown.LeavingTime=info")) {
            assertThat(output).doesNotContain("When asked to end");

            SYSTEM.set(job.getBean(Swell.class).system());
            assertThat(output).contains("When asked to end");
        }
        assertSystemEnds();
    }

    @Test
    void theNodeEndsIfAnotherBeanFails() {
        assertThatThrownBy(
                        () -> Applications.small(Hello.class, FailsLater.class).run())
                .hasRootCauseMessage("no database");
        assertSystemEnds();
    }

    @Test
    void mistakesAreReportedWithoutAStackTrace(CapturedOutput output) throws Exception {
        assertRefused(output, "swell.htp is not a known key (nearest: http)", Hello.class, "--swell.htp.port=1");
        assertRefused(output, "(nearest: greter)", Hello.class, "--swell.deployments.greter.replicas=3");
        assertRefused(output, "WithoutInterface must implement the interface of a service", WithoutInterface.class);
        assertRefused(output, "both have @SwellDeployment(\"twin\")", Twins.class);
        assertRefused(output, "or JsonClient, was: java.lang.String", WrongClient.class);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = "--akka.remote.artery.canonical.port=" + taken.getLocalPort();
            assertRefused(output, "cannot listen at 127.0.0.1:" + taken.getLocalPort(), Hello.class, port);
        }
    }

    @Import({Twin.class, OtherTwin.class})
    static class Twins {}
}
