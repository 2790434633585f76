package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.shared.config.SwellSettings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Configurations and scripts that were written for version 0.1 still work. {@code .ci/api} checks the same for programs. */
class CompatibilityTest {

    /** The methods in {@code management.view} are the fields of the JSON that scripts read. */
    @Test
    void everyFieldOfTheEndpointsJsonStillExists() throws IOException, ClassNotFoundException {
        List<String> missing = new ArrayList<>();
        for (String line : methods()) {
            Class<?> type = Class.forName(line.substring(0, line.indexOf(' ')));
            if (Arrays.stream(type.getMethods()).map(it -> line(type, it)).noneMatch(line::equals)) {
                missing.add(line);
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void everyConfigurationKeyIsStillRead() {
        SwellSettings settings =
                SwellSettings.fromConfig(ConfigFactory.parseResources(getClass(), "/version-0.1/application.conf")
                        .withFallback(ConfigFactory.defaultReference()));

        assertThat(settings.deployments()).hasSize(1);
    }

    private static String line(Class<?> type, Method method) {
        String parameters = Arrays.stream(method.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(","));
        return type.getName() + " " + method.getReturnType().getTypeName() + " " + method.getName() + "(" + parameters
                + ")";
    }

    private static List<String> methods() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(CompatibilityTest.class.getResourceAsStream("/version-0.1/json-fields.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
