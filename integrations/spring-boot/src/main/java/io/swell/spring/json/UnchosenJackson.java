package io.swell.spring.json;

import io.swell.node.WebStarter;
import io.swell.spring.beans.StartRefused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Keeps Spring Boot from using Jackson 2 where only Swell has brought it. Jackson 2 is part of Swell's API, so it must be on the class
 * path. Its {@code Jdk8Module} shows that the application has chosen it: Spring Boot's starters bring that module, and Swell's does not.
 * The web starter brings no Jackson that Spring could find.
 */
final class UnchosenJackson implements AutoConfigurationImportFilter, ApplicationListener<ApplicationPreparedEvent> {

    private static final String MAPPER = "spring.http.converters.preferred-json-mapper";
    private static final String FORMER_MAPPER = "spring.mvc.converters.preferred-json-mapper";
    private static final String OF_ACTUATOR =
            "org.springframework.boot.actuate.autoconfigure.endpoint.jackson.Jackson2EndpointAutoConfiguration";

    private static final String BOOT_3_CONVERTERS =
            "org.springframework.boot.autoconfigure.http.HttpMessageConvertersAutoConfiguration";
    private static final Map<String, String> BOOT_4_MODULES = Map.of(
            "gson", "org.springframework.boot.gson.autoconfigure.GsonAutoConfiguration",
            "jsonb", "org.springframework.boot.jsonb.autoconfigure.JsonbAutoConfiguration");

    @Override
    public boolean[] match(String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[configurations.length];
        for (int i = 0; i < matches.length; i++) {
            matches[i] = !OF_ACTUATOR.equals(configurations[i]) || isChosen(UnchosenJackson.class.getClassLoader());
        }
        return matches;
    }

    /** Spring Boot 3 prefers Jackson to Gson and JSON-B as soon as it finds it. */
    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
        ClassLoader classes = event.getApplicationContext().getClassLoader();
        if (isChosen(classes)
                || !ClassUtils.isPresent("org.springframework.web.client.RestTemplate", classes)
                || ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", classes)
                || environment.containsProperty(MAPPER)
                || environment.containsProperty(FORMER_MAPPER)) {
            return;
        }
        otherMapper(classes).ifPresent(mapper -> {
            refuseSwitches(mapper, event.getSpringApplication(), classes);
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("Swell's choice of JSON", Map.of(MAPPER, mapper)));
        });
    }

    /** The property reaches only the converters that Spring Boot creates. */
    private static void refuseSwitches(String mapper, SpringApplication application, @Nullable ClassLoader classes) {
        List<String> switching = new ArrayList<>(OwnHttpClients.in(application.getAllSources(), classes));
        if (application.getWebApplicationType() != WebApplicationType.NONE
                && !ClassUtils.isPresent(BOOT_3_CONVERTERS, classes)
                && !ClassUtils.isPresent(BOOT_4_MODULES.getOrDefault(mapper, ""), classes)) {
            switching.add("the web server");
        }
        if (!switching.isEmpty()) {
            throw new StartRefused("Swell brings Jackson 2, which Spring prefers to " + mapper + ", so the JSON of "
                    + String.join(", ", switching) + " would change. Create clients with Spring Boot's builders, or set"
                    + " their JSON converter; for the server, add spring-boot-starter-" + mapper + ". Then set "
                    + MAPPER
                    + "=" + mapper + ".");
        }
    }

    private static Optional<String> otherMapper(@Nullable ClassLoader classes) {
        if (ClassUtils.isPresent("com.google.gson.Gson", classes)) {
            return Optional.of("gson");
        }
        return ClassUtils.isPresent("jakarta.json.bind.Jsonb", classes) ? Optional.of("jsonb") : Optional.empty();
    }

    /** The second class is of Actuator 3, which depends on Jackson 2. */
    static boolean isChosen(@Nullable ClassLoader classes) {
        return WebStarter.isPresent()
                || ClassUtils.isPresent("com.fasterxml.jackson.datatype.jdk8.Jdk8Module", classes)
                || ClassUtils.isPresent("org.springframework.boot.actuate.health.Health", classes);
    }
}
