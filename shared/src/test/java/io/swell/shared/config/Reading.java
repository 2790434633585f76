package io.swell.shared.config;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Reads configuration that a test sets on top of {@code reference.conf}. */
final class Reading {

    private Reading() {}

    static Config over(String... hocon) {
        return ConfigFactory.parseString(String.join("\n", hocon)).withFallback(ConfigFactory.defaultReference());
    }

    static SwellSettings settings(String... hocon) {
        return SwellSettings.fromConfig(over(hocon));
    }

    /** The one deployment declared with this content. */
    static DeploymentConfig deployment(String... content) {
        return settings("swell.deployments.it {", String.join("\n", content), "}")
                .deployments()
                .get(0);
    }

    /** The problems of a whole configuration, each with key, rule and value. */
    static Stream<String> problems(String... hocon) {
        return problemsOf(() -> settings(hocon)).stream()
                .map(it -> new ConfigProblem(it.key(), it.rule(), it.value(), "").toString());
    }

    /** The problems of the one deployment declared with this content, without its path. */
    static Stream<String> problemsOfDeployment(String... content) {
        return problems("swell.deployments.it {", String.join("\n", content), "}")
                .map(line -> line.replace("swell.deployments.it.", ""));
    }

    static List<ConfigProblem> problemsOf(ThrowingCallable reading) {
        return catchThrowableOfType(InvalidConfiguration.class, reading).problems();
    }

    static List<DeploymentConfig> deployments(Path file) {
        return ConfigurationFile.read(file).settings().deployments();
    }
}
