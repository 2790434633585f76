package io.swell.bench.trial;

import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.ChildCommands;
import io.swell.spring.NodeCustomizer;
import io.swell.spring.boot.SwellAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.web.embedded.EmbeddedWebServerFactoryCustomizerAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The Spring application of {@link LoadTrial}. A request waits for as long as its caller says, as a web request or as a call of a service. */
@ImportAutoConfiguration({
    SwellAutoConfiguration.class,
    ServletWebServerFactoryAutoConfiguration.class,
    EmbeddedWebServerFactoryCustomizerAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class
})
@RestController
public class ShopNode {

    /** A folder with a file for each node that is ready, named after its port. */
    static final String PORTS = "trial.ports";

    static final String IS_WEB = "trial.web";

    /** The service. */
    public interface Shop {
        String order(long millis, long notBeforeEpochMillis);
    }

    public static void main(String[] arguments) throws IOException {
        ChildCommands commands = new ChildCommands();
        System.setOut(System.err);
        ApplicationContext context = new SpringApplicationBuilder(ShopNode.class)
                .web(Boolean.getBoolean(IS_WEB) ? WebApplicationType.SERVLET : WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .run(arguments);
        if (!Swell.isPoolProcess()) {
            commands.serve();
        } else if (Boolean.getBoolean(IS_WEB)) {
            showReadiness(context);
        }
    }

    @GetMapping("/orders/{millis}/{notBefore}")
    String order(@PathVariable("millis") long millis, @PathVariable("notBefore") long notBeforeEpochMillis) {
        Rig.sleep(Duration.ofMillis(millis + Math.max(0, notBeforeEpochMillis - System.currentTimeMillis())));
        return "ordered";
    }

    @Bean
    NodeCustomizer service() {
        return node -> {
            if (!Boolean.getBoolean(IS_WEB)) {
                node.service("shop", Shop.class, replica -> this::order);
            }
        };
    }

    /** Asks as a readiness probe does. */
    private static void showReadiness(ApplicationContext context) throws IOException {
        Path file =
                Path.of(System.getProperty(PORTS), context.getEnvironment().getRequiredProperty("local.server.port"));
        file.toFile().deleteOnExit();
        ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
        while (true) {
            if (availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) {
                Files.writeString(file, "");
            } else {
                Files.deleteIfExists(file);
            }
            Rig.sleep(Duration.ofSeconds(1));
        }
    }
}
