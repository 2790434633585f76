package io.swell.cli.doctor;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.typesafe.config.Config;
import io.swell.replica.RequestHandler;
import io.swell.shared.config.DeploymentConfig;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds request and response classes of configured handlers that no receiver can create. Whether a value can be sent also
 * depends on its content, which only the first call shows.
 */
public final class MessageClasses {

    private MessageClasses() {}

    /** Skips classes that the loader lacks, and those that the configuration binds to a serializer. */
    public static List<String> findings(List<DeploymentConfig> deployments, Config config, ClassLoader loader) {
        List<Class<?>> bound = config.getObject("akka.actor.serialization-bindings").entrySet().stream()
                .filter(binding -> !"java".equals(binding.getValue().unwrapped())) // Java serialization is off
                .flatMap(binding -> load(binding.getKey(), loader).stream())
                .toList();
        return deployments.stream()
                .map(deployment -> deployment.handler().strip())
                .distinct()
                .flatMap(handler -> load(handler, loader).stream())
                .flatMap(handler -> findings(handler, bound).stream())
                .distinct()
                .toList();
    }

    private static List<String> findings(Class<?> handler, List<Class<?>> bound) {
        TypeFactory types = TypeFactory.defaultInstance();
        try {
            return Stream.of(types.findTypeParameters(types.constructType(handler), RequestHandler.class))
                    .map(JavaType::getRawClass)
                    .filter(type -> isPlain(type) && bound.stream().noneMatch(it -> it.isAssignableFrom(type)))
                    .flatMap(type -> problem(type).map(it -> type.getName() + " cannot be sent, since " + it).stream())
                    .toList();
        } catch (TypeNotPresentException | LinkageError e) {
            return List.of(
                    "the messages of " + handler.getName() + " cannot be loaded (" + e + "): add the missing jar");
        }
    }

    /** Whether it is a class of the application without annotations, which may tell Jackson how to create it. */
    private static boolean isPlain(Class<?> type) {
        return !type.getModule().isNamed()
                && !Modifier.isAbstract(type.getModifiers())
                && !Iterable.class.isAssignableFrom(type)
                && type.getAnnotations().length == 0
                && Stream.concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                        .allMatch(member -> member.getAnnotations().length == 0);
    }

    private static Optional<String> problem(Class<?> type) {
        if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
            return Optional.of("it is an inner class: make it static");
        }
        boolean needsConstructor =
                Stream.of(type.getDeclaredFields()).anyMatch(field -> Modifier.isTransient(field.getModifiers()));
        return needsConstructor && Stream.of(type.getDeclaredConstructors()).noneMatch(MessageClasses::isCallable)
                ? Optional.of("it has transient fields and no constructor that a receiver can call: add one without"
                        + " parameters, or compile it with javac -parameters")
                : Optional.empty();
    }

    private static boolean isCallable(Constructor<?> constructor) {
        return Stream.of(constructor.getParameters())
                .allMatch(it -> it.isNamePresent() || it.getAnnotations().length > 0);
    }

    private static Optional<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }
}
