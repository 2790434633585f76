package io.swell.spring.checks;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the JPA entities in the arguments and results of a service, also within collections, pages and records. */
final class SignatureEntities {

    private static final Set<String> STORES = Set.of(
            "jakarta.persistence.EntityManager",
            "jakarta.persistence.EntityManagerFactory",
            "org.springframework.data.repository.Repository");

    private final Set<Type> visited = new HashSet<>();
    private final Set<Class<?>> classes = new HashSet<>();
    private final Set<String> entities = new TreeSet<>();

    private SignatureEntities() {}

    /**
     * The methods that let JPA write into an argument, which could fail a call after its commit, each as a sentence with the cure.
     *
     * @param type the bean's class
     * @param injected the types of what it injects
     */
    static List<String> lostChanges(Class<?> service, Class<?> type, List<Class<?>> injected) {
        boolean hasStore = injected.stream().anyMatch(SignatureEntities::isStore);
        return methodsOf(service)
                .filter(method -> hasStore || isTransactional(method, type))
                .filter(method -> !ofResult(service, method).containsAll(ofArguments(service, method)))
                .map(method -> nameOf(service, method)
                        + ": takes a JPA entity that it may save, but what JPA writes into it, such as a lazy relation,"
                        + " may not reach a caller on another node; take a record, or return the entity")
                .toList();
    }

    /** The methods that return an entity, each as a sentence with the cure. */
    static List<String> detachedResults(Class<?> service) {
        return methodsOf(service)
                .filter(method -> !ofResult(service, method).isEmpty())
                .map(method -> nameOf(service, method)
                        + ": returns a detached JPA entity, whose lazy relations cannot be loaded; use records")
                .toList();
    }

    private static Stream<Method> methodsOf(Class<?> service) {
        return Stream.of(service.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .sorted(Comparator.comparing(Method::getName));
    }

    private static String nameOf(Class<?> service, Method method) {
        return service.getSimpleName() + "." + method.getName();
    }

    private static boolean isStore(Class<?> type) {
        return STORES.contains(type.getName())
                || Stream.of(type.getInterfaces()).anyMatch(SignatureEntities::isStore);
    }

    private static boolean isTransactional(Method method, Class<?> type) {
        return Stream.<AnnotatedElement>of(ClassUtils.getMostSpecificMethod(method, type), type)
                .flatMap(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream())
                .filter(annotation -> annotation.getType().getSimpleName().equals("Transactional"))
                .findFirst()
                .filter(annotation -> !annotation.getValue("readOnly").equals(Optional.of(true)))
                .isPresent();
    }

    private static Set<String> ofResult(Class<?> service, Method method) {
        SignatureEntities search = new SignatureEntities();
        search.visit(ResolvableType.forMethodReturnType(method, service));
        return search.entities;
    }

    private static Set<String> ofArguments(Class<?> service, Method method) {
        SignatureEntities search = new SignatureEntities();
        for (int i = 0; i < method.getParameterCount(); i++) {
            search.visit(ResolvableType.forMethodParameter(method, i, service));
        }
        return search.entities;
    }

    private void visit(ResolvableType type) {
        Class<?> raw = type.toClass();
        if (type.isArray()) {
            visit(type.getComponentType());
        } else if (isEntity(raw)) {
            entities.add(raw.getSimpleName());
        } else if (visited.add(type.getType())) {
            Stream.of(type.getGenerics()).forEach(this::visit);
            if (!raw.getName().startsWith("java.") && !raw.isPrimitive() && classes.add(raw)) {
                ReflectionUtils.doWithFields(
                        raw,
                        field -> visit(ResolvableType.forField(field, type)),
                        field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
                if (raw.isSealed()) {
                    Stream.of(raw.getPermittedSubclasses())
                            .map(ResolvableType::forClass)
                            .forEach(this::visit);
                }
            }
        }
    }

    private static boolean isEntity(Class<?> type) {
        MergedAnnotations annotations = MergedAnnotations.from(type);
        return annotations.isPresent("jakarta.persistence.Entity")
                || annotations.isPresent("jakarta.persistence.MappedSuperclass");
    }
}
