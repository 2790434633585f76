package io.swell.cli.doctor;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.typesafe.config.Config;
import io.swell.replica.RequestHandler;
import io.swell.shared.codec.KnownClasses;
import io.swell.shared.codec.ValueCodecs;
import io.swell.shared.codec.modules.LibraryModules;
import io.swell.shared.config.DeploymentConfig;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/**
 * Asks the codecs which request and response types of configured handlers cannot be sent. Whether a value can be sent also depends on
 * its content, which only calls show.
 */
public final class MessageClasses {

    private MessageClasses() {}

    /** Skips classes that the loader lacks, and those that the configuration binds to a serializer. */
    public static List<String> findings(List<DeploymentConfig> deployments, Config config, ClassLoader loader) {
        List<Class<?>> handlers = deployments.stream()
                .map(deployment -> deployment.handler().strip())
                .distinct()
                .flatMap(handler -> load(handler, loader).stream())
                .toList();
        if (handlers.isEmpty()) {
            return List.of();
        }
        boolean allowsJava = config.getBoolean("akka.actor.allow-java-serialization");
        List<Class<?>> bound = config.getObject("akka.actor.serialization-bindings").entrySet().stream()
                .filter(binding ->
                        allowsJava || !"java".equals(binding.getValue().unwrapped()))
                .flatMap(binding -> load(binding.getKey(), loader).stream())
                .toList();
        try {
            ValueCodecs codecs = codecs(config, loader);
            return handlers.stream()
                    .flatMap(handler -> findings(handler, bound, codecs).stream())
                    .distinct()
                    .toList();
        } catch (ServiceConfigurationError | LinkageError e) {
            return List.of(
                    "a ValueModule cannot be loaded (" + e + "): correct META-INF/services, or add the missing jar");
        }
    }

    /** Those of a node, without starting its actor system. */
    private static ValueCodecs codecs(Config config, ClassLoader loader) {
        ObjectMapper mapper = new ObjectMapper();
        config.getStringList("akka.serialization.jackson.jackson-modules").stream()
                .flatMap(name -> load(name, loader).flatMap(MessageClasses::module).stream())
                .forEach(mapper::registerModule);
        ValueCodecs codecs =
                new ValueCodecs(mapper, new KnownClasses(mapper.getTypeFactory(), LibraryModules.present(loader)));
        codecs.registerModulesOf(loader);
        return codecs;
    }

    /** Akka too goes on without a module that it cannot create. */
    private static Optional<Module> module(Class<?> type) {
        try {
            return Optional.of((Module) type.getConstructor().newInstance());
        } catch (ReflectiveOperationException | ClassCastException | LinkageError _) {
            return Optional.empty();
        }
    }

    private static List<String> findings(Class<?> handler, List<Class<?>> bound, ValueCodecs codecs) {
        TypeFactory types = TypeFactory.defaultInstance();
        try {
            JavaType[] messages = types.findTypeParameters(types.constructType(handler), RequestHandler.class);
            return Stream.iterate(0, i -> i < messages.length, i -> i + 1)
                    .filter(i -> bound.stream().noneMatch(messages[i]::isTypeOrSubTypeOf))
                    .flatMap(i -> codecs
                            .of(messages[i])
                            .problemsOfClasses(handler.getSimpleName() + (i == 0 ? ": request" : ": response"))
                            .stream())
                    .toList();
        } catch (TypeNotPresentException | LinkageError e) {
            return List.of(
                    "the messages of " + handler.getName() + " cannot be loaded (" + e + "): add the missing jar");
        }
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty();
        }
    }
}
