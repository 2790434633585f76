package io.swell.service.running;

import io.swell.service.Expected;
import io.swell.shared.codec.ExceptionCopies;
import io.swell.shared.protocol.JsonCall;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which exceptions of one method are normal results (answers) rather than failures: those that are {@link Expected}, and those
 * of the application that it declares. An exception of Java or of a library is declared because the compiler demands it. It means that
 * something is broken, so it must be logged and counted, or a version that fails every call would pass its canary. Immutable.
 */
public final class ExceptionRules {

    /**
     * An exception as an answer.
     *
     * @param type its nearest class that is declared or annotated
     * @param showsFields whether callers over HTTP get the fields of that class; those of a library were not written for them
     */
    record Answered(Class<?> type, int status, boolean showsFields) {
        List<Field> shownFields() {
            return showsFields ? ExceptionFormat.fieldsOf(type).toList() : List.of();
        }
    }

    /** They would make every defect an answer. */
    static final Set<Class<?>> TOO_GENERAL =
            Set.of(Throwable.class, Exception.class, RuntimeException.class, Error.class);

    /** Second parts of package names that many organisations share, as in {@code io.github.name} and {@code uk.co.name}. */
    private static final Set<String> SHARED_DOMAINS = Set.of(
            "github",
            "gitlab",
            "bitbucket",
            "apache",
            "eclipse",
            "springframework",
            "co",
            "com",
            "org",
            "net",
            "ac",
            "edu",
            "gov");

    private static final int LONGEST_TOP_LEVEL_DOMAIN = 3;

    private final List<Class<?>> interfaces;
    private final List<Expected> annotations;
    private final Map<Class<?>, Integer> expected = new LinkedHashMap<>();
    private final List<Class<?>> declared;
    private final Set<Class<?>> known;
    private final Set<Class<?>> own;

    public ExceptionRules(Class<?> service, Method method) {
        this.interfaces = List.of(service, method.getDeclaringClass());
        this.annotations = Stream.of(method, method.getDeclaringClass(), service)
                .distinct()
                .flatMap(it -> Arrays.stream(it.getAnnotationsByType(Expected.class)))
                .toList();
        annotations.forEach(it -> expected.putIfAbsent(it.type(), it.status()));
        this.declared = Stream.concat(Arrays.stream(method.getExceptionTypes()), expected.keySet().stream())
                .filter(type -> !TOO_GENERAL.contains(type))
                .distinct()
                .toList();
        this.known = declared.stream().flatMap(ExceptionFormat::withPermitted).collect(Collectors.toUnmodifiableSet());
        this.own = known.stream().filter(this::isOfApplication).collect(Collectors.toUnmodifiableSet());
    }

    /** Those after {@code throws}, and those that the method or its interface expects. */
    public List<Class<?>> declared() {
        return declared;
    }

    /** Whether it is a declared class of the application. */
    boolean isOwn(Class<?> type) {
        return own.contains(type);
    }

    /** What is wrong with the annotations. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (Expected annotation : annotations) {
            if (TOO_GENERAL.contains(annotation.type())) {
                problems.add("@Expected needs a type that is more specific than "
                        + annotation.type().getSimpleName());
            }
            problemOf(annotation.type(), annotation.status()).ifPresent(problems::add);
        }
        known.stream()
                .flatMap(ExceptionRules::classesOf)
                .distinct()
                .forEach(type -> annotatedStatus(type)
                        .flatMap(status -> problemOf(type, status))
                        .ifPresent(problems::add));
        return problems;
    }

    static boolean isStatusOfAnswer(int status) {
        return status >= 400 && status <= 499;
    }

    private static Optional<String> problemOf(Class<?> type, int status) {
        return isStatusOfAnswer(status)
                ? Optional.empty()
                : Optional.of(
                        "the status of @Expected must be from 400 to 499, was " + status + " for " + type.getName());
    }

    /** Empty if it is a failure. That includes a class with a wrong status, which the start cannot see unless it is declared. */
    Optional<Answered> asAnswer(Class<?> thrown) {
        return classesOf(thrown)
                .flatMap(type -> Optional.ofNullable(expected.get(type)).or(() -> annotatedStatus(type)).stream())
                .findFirst()
                .or(() -> classesOf(thrown).filter(own::contains).findFirst().map(_ -> JsonCall.Reply.DEFAULT_STATUS))
                .filter(status -> problemOf(thrown, status).isEmpty())
                .map(status -> {
                    Class<?> nearest = classesOf(thrown)
                            .filter(type -> known.contains(type)
                                    || annotatedStatus(type).isPresent())
                            .findFirst()
                            .orElseThrow();
                    return new Answered(
                            nearest,
                            status,
                            own.contains(nearest) || annotatedStatus(nearest).isPresent());
                });
    }

    private static Optional<Integer> annotatedStatus(Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotationsByType(Expected.class))
                .map(Expected::status)
                .findFirst();
    }

    private static Stream<Class<?>> classesOf(Class<?> thrown) {
        return Stream.iterate(thrown, it -> it != Throwable.class, Class::getSuperclass);
    }

    private boolean isOfApplication(Class<?> exception) {
        return !ExceptionCopies.isOfJava(exception)
                && interfaces.stream()
                        .anyMatch(service -> organisationOf(service.getPackageName())
                                        .equals(organisationOf(exception.getPackageName()))
                                || isInSameJar(service, exception));
    }

    /** The part of a package's name that its authors own: {@code com.acme}, {@code io.github.acme} or {@code shop}. */
    static String organisationOf(String packageName) {
        List<String> parts = List.of(packageName.split("\\.", -1));
        int length = parts.size() == 1 || parts.getFirst().length() > LONGEST_TOP_LEVEL_DOMAIN
                ? 1
                : SHARED_DOMAINS.contains(parts.get(1)) ? 3 : 2;
        return String.join(".", parts.subList(0, Math.min(length, parts.size())));
    }

    /** A jar that has Swell too has been merged from all libraries, and tells nothing. */
    private static boolean isInSameJar(Class<?> service, Class<?> exception) {
        Optional<String> jar = jarOf(service);
        return jar.isPresent() && jar.equals(jarOf(exception)) && !jar.equals(jarOf(ExceptionRules.class));
    }

    private static Optional<String> jarOf(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .map(Object::toString);
    }
}
