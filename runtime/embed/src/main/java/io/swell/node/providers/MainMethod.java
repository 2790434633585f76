package io.swell.node.providers;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts a program as the command {@code java} does: its main method need not be public or static, nor have a parameter (JLS 12.1.4). */
final class MainMethod {

    private MainMethod() {}

    static void run(Class<?> program, List<String> arguments) throws ReflectiveOperationException {
        Method main = find(program, String[].class)
                .or(() -> find(program))
                .orElseThrow(() -> new NoSuchMethodException(program.getName() + " has no main method"));
        main.setAccessible(true);
        Object instance = Modifier.isStatic(main.getModifiers()) ? null : instanceOf(program);
        if (main.getParameterCount() == 0) {
            main.invoke(instance);
        } else {
            main.invoke(instance, (Object) arguments.toArray(String[]::new));
        }
    }

    /** The public methods come first, since they include those of interfaces, and need no class that only a private method names. */
    private static Optional<Method> find(Class<?> program, Class<?>... parameters) {
        Stream<Method> declared = Stream.<Class<?>>iterate(program, Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()));
        return Stream.concat(Stream.of(program.getMethods()), declared)
                .filter(method -> method.getName().equals("main")
                        && Arrays.equals(method.getParameterTypes(), parameters)
                        && method.getReturnType() == void.class
                        && !Modifier.isPrivate(method.getModifiers()))
                .findFirst();
    }

    private static Object instanceOf(Class<?> program) throws ReflectiveOperationException {
        Constructor<?> constructor = program.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }
}
