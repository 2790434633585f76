package io.swell.spring.boot;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.spring.servers.SharedPorts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;

/** How this application was started, so that a pool with the provider {@code processes} can start it again. */
record Launch(Optional<Class<?>> mainClass, List<String> arguments) {

    private static final String PROFILES = "--spring.profiles.active=";

    /** Adds the launch to the context as a bean, and keeps the ports of a pool's processes apart. */
    static final class Listener implements ApplicationListener<ApplicationPreparedEvent> {

        @Override
        public void onApplicationEvent(ApplicationPreparedEvent event) {
            ConfigurableApplicationContext context = event.getApplicationContext();
            SharedPorts.prepare(context);
            if (!Swell.isPoolProcess() && !context.getBeanFactory().containsSingleton("swellLaunch")) {
                List<String> arguments =
                        withProfiles(event.getArgs(), context.getEnvironment().getActiveProfiles());
                context.getBeanFactory()
                        .registerSingleton("swellLaunch", new Launch(mainOf(event.getSpringApplication()), arguments));
            }
        }
    }

    /** In a test, Spring's main class is the test. */
    private static Optional<Class<?>> mainOf(SpringApplication application) {
        return Stream.concat(
                        Stream.ofNullable(application.getMainApplicationClass()), application.getAllSources().stream())
                .<Class<?>>flatMap(source -> source instanceof Class<?> type ? Stream.of(type) : Stream.empty())
                .filter(type -> ReflectionUtils.findMethod(type, "main", String[].class) != null
                        || ReflectionUtils.findMethod(type, "main") != null)
                .findFirst();
    }

    private static List<String> withProfiles(String[] given, String[] profiles) {
        List<String> arguments = new ArrayList<>(List.of(given));
        if (profiles.length > 0 && arguments.stream().noneMatch(argument -> argument.startsWith(PROFILES))) {
            arguments.add(PROFILES + String.join(",", profiles));
        }
        return arguments;
    }

    Config poolDefaults() {
        Map<String, Object> processes = new HashMap<>();
        mainClass.ifPresent(type -> processes.put("main-class", type.getName()));
        processes.put("arguments", arguments);
        // Devtools would run the main method of the process a second time.
        processes.put("java-options", List.of("-Dspring.devtools.restart.enabled=false"));
        return ConfigFactory.parseMap(processes, "the start of this application")
                .atPath("swell.node-pool-defaults.processes");
    }
}
