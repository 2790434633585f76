package io.swell.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class EditorMetadataTest {

    @Test
    void describesEveryKeyAndGivesDeploymentsAClassWithAllOfTheirs(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("jar");
        EditorMetadata.main(new String[] {folder.resolve("sources").toString(), jar.toString()});

        Map<String, Config> described = new HashMap<>();
        ConfigFactory.parseFile(jar.resolve("META-INF/spring-configuration-metadata.json")
                        .toFile())
                .getConfigList("properties")
                .forEach(property -> described.put(property.getString("name"), property));
        Config reference = ConfigFactory.defaultReference();
        assertThat(reference.withOnlyPath("swell").entrySet())
                .allMatch(key -> described.keySet().stream().anyMatch(key.getKey()::startsWith));
        assertThat(described.values())
                .noneMatch(property -> property.getString("description").isBlank());
        assertThat(described.get("swell.http.port")).matches(port -> port.getInt("defaultValue") == 8000);
        assertThat(described.get("swell.deployments"))
                .extracting(deployments -> deployments.getString("type"))
                .isEqualTo("java.util.Map<java.lang.String,io.swell.spring.keys.Deployment>");

        Map<String, Object> keys = new HashMap<>();
        reference.getConfig("swell.deployment-defaults").entrySet().stream()
                .filter(key -> !key.getKey().endsWith("policies"))
                .forEach(key -> keys.put("it." + key.getKey(), key.getValue().unwrapped()));
        try (URLClassLoader classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            Class<?> deployment = classes.loadClass("io.swell.spring.keys.Deployment");
            assertThat(new Binder(new MapConfigurationPropertySource(keys))
                            .bind("it", Bindable.of(deployment), new NoUnboundElementsBindHandler(BindHandler.DEFAULT))
                            .isBound())
                    .isTrue();
        }
    }
}
