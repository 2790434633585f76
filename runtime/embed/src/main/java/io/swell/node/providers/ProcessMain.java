package io.swell.node.providers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigLoadingStrategy;
import com.typesafe.config.ConfigParseOptions;
import io.swell.node.NodeMain;
import io.swell.node.remoting.NodeSecret;
import io.swell.shared.text.Failures;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Main of a process that {@link ProcessesProvider} starts. Its arguments are a file for the cause, should the start fail, and its {@link OptionsFile}. */
public final class ProcessMain {

    /** Makes {@code ConfigFactory.load()} return the configuration of this process in place of {@code application.conf}. */
    public static final class Loading implements ConfigLoadingStrategy {
        @Override
        public Config parseApplicationConfig(ConfigParseOptions options) {
            return given;
        }
    }

    private static volatile Config given = ConfigFactory.empty();

    private ProcessMain() {}

    public static void main(String[] arguments) throws IOException {
        new OptionsFile(Path.of(arguments[1])).delete();
        BufferedReader parent = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String line = parent.readLine();
        if (line == null) {
            return;
        }
        try {
            ProcessConfig config = ProcessConfig.parse(line);
            ParentWatch.start(parent);
            start(config);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            try {
                Files.writeString(Path.of(arguments[0]), Failures.rootCause(e), StandardOpenOption.CREATE_NEW);
                // As the JVM would for the program's own main, whose logging may not be set up yet.
                Thread main = Thread.currentThread();
                main.getUncaughtExceptionHandler().uncaughtException(main, e);
            } finally {
                System.exit(1);
            }
        }
    }

    private static void start(ProcessConfig config) throws ReflectiveOperationException {
        given = config.whole();
        if (!config.secret().isEmpty()) {
            NodeSecret.adopt(config.secret());
        }
        System.setProperty("config.strategy", Loading.class.getName());
        // System properties also override a file that the program loads by its name.
        config.own()
                .entrySet()
                .forEach(setting ->
                        setProperty(setting.getKey(), setting.getValue().unwrapped()));
        ConfigFactory.invalidateCaches();
        if (config.mainClass().isEmpty()) {
            NodeMain.startRejoining(config.system(), ConfigFactory.load());
        } else {
            Class<?> program = Class.forName(
                    config.mainClass(), true, Thread.currentThread().getContextClassLoader());
            MainMethod.run(program, config.arguments());
        }
    }

    /** Keeps a property of {@code java-options}. */
    private static void setProperty(String key, Object value) {
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                setProperty(key + "." + i, list.get(i));
            }
        } else if (!key.contains("\"")) {
            System.getProperties().putIfAbsent(key, value.toString());
        }
    }
}
