package io.swell.shared.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonMappersTest {

    /** As a module whose library is missing. */
    public static final class Incomplete extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(SetupContext context) {
            throw new NoClassDefFoundError("com/acme/Money");
        }
    }

    public static final class Sound extends SimpleModule {
        private static final long serialVersionUID = 1L;

        public Sound() {
            super("sound");
        }
    }

    @Test
    void aModuleThatCannotBeLoadedTakesNoOtherWithIt(@TempDir Path folder) throws IOException {
        Files.write(
                Files.createDirectories(folder.resolve("META-INF/services"))
                        .resolve(com.fasterxml.jackson.databind.Module.class.getName()),
                List.of("com.acme.MissingModule", Incomplete.class.getName(), Sound.class.getName()));
        ObjectMapper mapper = new ObjectMapper();

        try (URLClassLoader classes = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            JsonMappers.registerModulesOnClassPath(mapper, classes);
        }

        assertThat(mapper.getRegisteredModuleIds()).contains("sound");
    }
}
