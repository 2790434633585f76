package io.swell.service;

import io.swell.replica.RequestHandlerFactory;
import io.swell.service.running.ServiceHandlers;
import io.swell.shared.protocol.payload.GenericTypes;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The methods of a service's interface, inherited ones included. Immutable.
 *
 * <p>Calls name a method by its name alone, so only a {@code default} method may overload another one. It runs at the caller.
 *
 * @param <S> the interface
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class ServiceDescription<S> {

    /** Interfaces that an object has for other reasons than to be called. Spring's sample applications are not the framework. */
    private static final Pattern FOREIGN =
            Pattern.compile("(javax?|jakarta|scala|kotlin|groovy|org\\.springframework(?!\\.samples\\.))\\.");

    private final Class<S> type;
    private final Map<String, ServiceMethod> methods = new TreeMap<>();

    /** Leaves out the methods that have problems. */
    private ServiceDescription(Class<S> type, List<String> problems) {
        this.type = type;
        if (!type.isInterface() || type.isSealed() || type.isAnnotation()) {
            problems.add("it must be an interface that is not sealed");
            return;
        }
        Arrays.stream(type.getMethods())
                .filter(ServiceDescription::isForCallers)
                .collect(Collectors.groupingBy(Method::getName, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(sameName -> add(sameName, problems));
        if (methods.isEmpty() && problems.isEmpty()) {
            problems.add("it has no method");
        }
    }

    /**
     * Describes an interface.
     *
     * @throws IllegalArgumentException if it cannot be a service; names all problems
     */
    public static <S> ServiceDescription<S> of(Class<S> type) {
        List<String> problems = new ArrayList<>();
        ServiceDescription<S> description = new ServiceDescription<>(type, problems);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(type.getName() + " cannot be a service: " + String.join("; ", problems));
        }
        return description;
    }

    /**
     * The problems for which {@link #of} refuses an interface, and those that a further check finds in its other methods.
     *
     * @hidden
     */
    public static List<String> problemsOf(Class<?> type, Function<ServiceMethod, List<String>> check) {
        List<String> problems = new ArrayList<>();
        new ServiceDescription<>(type, problems).methods().forEach(method -> problems.addAll(check.apply(method)));
        return problems.stream().distinct().toList();
    }

    /**
     * Describes the {@linkplain #interfaceOf interface} that this class implements.
     *
     * @return empty if there is none
     * @throws IllegalArgumentException if there are several, or the interface cannot be a service
     */
    public static Optional<ServiceDescription<?>> ofImplementation(Class<?> implementation) {
        return interfaceOf(implementation).map(ServiceDescription::of);
    }

    /**
     * Finds the interface through which this class is called. Interfaces of Java, of Swell and of Spring do not count, nor do those
     * without methods.
     *
     * @return empty if there is none
     * @throws IllegalArgumentException if there are several
     */
    public static Optional<Class<?>> interfaceOf(Class<?> implementation) {
        List<Class<?>> all = Stream.<Class<?>>iterate(implementation, it -> it != null, Class::getSuperclass)
                .flatMap(it -> Arrays.stream(it.getInterfaces()))
                .filter(it -> !FOREIGN.matcher(it.getName()).lookingAt())
                .filter(it -> Arrays.stream(it.getMethods()).anyMatch(ServiceDescription::isForCallers))
                .distinct()
                .toList();
        List<Class<?>> widest = all.stream()
                .filter(it -> all.stream().noneMatch(other -> other != it && it.isAssignableFrom(other)))
                .toList();
        if (widest.size() > 1) {
            throw new IllegalArgumentException(implementation.getName() + " implements "
                    + widest.stream().map(Class::getName).collect(Collectors.joining(" and "))
                    + "; a service has one interface, which may extend others");
        }
        return widest.stream().findAny();
    }

    private static boolean isForCallers(Method method) {
        Class<?> declaring = method.getDeclaringClass();
        return !Modifier.isStatic(method.getModifiers())
                && !method.isSynthetic()
                && !isOf(Object.class, method)
                && !(AutoCloseable.class.isAssignableFrom(declaring) && isOf(AutoCloseable.class, method))
                && !(declaring.getEnclosingClass() == null
                        && declaring.getName().startsWith("io.swell."));
    }

    private static boolean isOf(Class<?> type, Method method) {
        return Arrays.stream(type.getMethods())
                .anyMatch(it -> it.getName().equals(method.getName())
                        && Arrays.equals(it.getParameterTypes(), method.getParameterTypes()));
    }

    private void add(List<Method> sameName, List<String> problems) {
        // An interface that narrows an inherited method has both forms; the narrowest comes first.
        List<ServiceMethod> called = sameName.stream()
                .filter(method -> sameName.size() == 1 || !method.isDefault())
                .sorted(Comparator.comparingLong(method -> sameName.stream()
                        .filter(other -> method.getDeclaringClass().isAssignableFrom(other.getDeclaringClass()))
                        .count()))
                .map(method -> new ServiceMethod(type, method))
                .toList();
        if (called.isEmpty()) {
            return;
        }
        ServiceMethod method = called.getFirst();
        if (called.stream().map(ServiceDescription::signature).distinct().count() > 1) {
            problems.add(method + " is overloaded; rename one, or make it a default method that calls the other");
        } else if (method.method().getTypeParameters().length > 0) {
            problems.add(method + " has a type variable, whose class the other process cannot know");
        } else {
            method.exceptionRules().problems().forEach(problem -> problems.add(method + ": " + problem));
            methods.put(method.name(), method);
        }
    }

    private static List<Class<?>> signature(ServiceMethod method) {
        return method.parameters().stream()
                .<Class<?>>map(it -> GenericTypes.rawClass(it.type()))
                .toList();
    }

    public Class<S> type() {
        return type;
    }

    /** In the order of their names. */
    public List<ServiceMethod> methods() {
        return List.copyOf(methods.values());
    }

    public Optional<ServiceMethod> method(String name) {
        return Optional.ofNullable(methods.get(name));
    }

    /** The service as handlers, for wherever those are expected, such as {@code Swell.registerHandler}. */
    public RequestHandlerFactory handlers(ServiceFactory<? extends S> factory) {
        return new ServiceHandlers<>(this, factory);
    }

    @Override
    public String toString() {
        return type.getName() + methods.keySet();
    }
}
