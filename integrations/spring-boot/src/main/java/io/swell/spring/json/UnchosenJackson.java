package io.swell.spring.json;

import io.swell.node.WebStarter;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

    private static final Logger LOG = LoggerFactory.getLogger(UnchosenJackson.class);

    private static final String MAPPER = "spring.http.converters.preferred-json-mapper";
    private static final String FORMER_MAPPER = "spring.mvc.converters.preferred-json-mapper";
    private static final String OF_ACTUATOR =
            "org.springframework.boot.actuate.autoconfigure.endpoint.jackson.Jackson2EndpointAutoConfiguration";

    @Override
    public boolean[] match(String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[configurations.length];
        for (int i = 0; i < matches.length; i++) {
            matches[i] = !OF_ACTUATOR.equals(configurations[i]) || isChosen();
        }
        return matches;
    }

    /** Spring Boot 3 prefers Jackson to Gson and JSON-B as soon as it finds it. */
    @Override
    public void onApplicationEvent(ApplicationPreparedEvent event) {
        ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
        if (event.getSpringApplication().getWebApplicationType() != WebApplicationType.SERVLET
                || isChosen()
                || has("tools.jackson.databind.ObjectMapper")
                || environment.containsProperty(MAPPER)
                || environment.containsProperty(FORMER_MAPPER)) {
            return;
        }
        otherMapper().ifPresent(mapper -> {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("Swell's choice of JSON", Map.of(MAPPER, mapper)));
            LOG.warn(
                    "Swell brings Jackson 2, and sets {}={} so that this application keeps its JSON. A RestTemplate or RestClient that"
                            + " is made without Spring Boot's builder now uses Jackson, as does the server of Spring Boot 4 without"
                            + " Boot's module for that library. Set the property yourself to end this warning.",
                    MAPPER,
                    mapper);
        });
    }

    private static Optional<String> otherMapper() {
        if (has("com.google.gson.Gson")) {
            return Optional.of("gson");
        }
        return has("jakarta.json.bind.Jsonb") ? Optional.of("jsonb") : Optional.empty();
    }

    /** The second class is of Actuator 3, which depends on Jackson 2. */
    static boolean isChosen() {
        return WebStarter.isPresent()
                || has("com.fasterxml.jackson.datatype.jdk8.Jdk8Module")
                || has("org.springframework.boot.actuate.health.Health");
    }

    private static boolean has(String type) {
        return ClassUtils.isPresent(type, UnchosenJackson.class.getClassLoader());
    }
}
