package io.swell.spring.checks;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/** Finds the JPA entities in the arguments and results of a service, also within collections, pages and records. */
final class SignatureEntities {

    private final Set<Type> visited = new HashSet<>();
    private final Set<Class<?>> classes = new HashSet<>();
    private final Set<String> entities = new TreeSet<>();

    private SignatureEntities() {}

    /** One sentence about all methods; empty if none has an entity. */
    static Optional<String> of(Class<?> service) {
        Set<String> methods = new TreeSet<>();
        Set<String> all = new TreeSet<>();
        for (Method method : service.getMethods()) {
            Set<String> entities = Modifier.isStatic(method.getModifiers()) ? Set.of() : entitiesOf(service, method);
            if (!entities.isEmpty()) {
                methods.add(method.getName());
                all.addAll(entities);
            }
        }
        return methods.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        service.getSimpleName() + " passes JPA entities (" + BeanAdvice.some(all) + ") in "
                                + BeanAdvice.some(methods)
                                + ". Another node gets a detached copy, so lazy relations fail, and changes and generated ids are lost; use records");
    }

    private static Set<String> entitiesOf(Class<?> service, Method method) {
        SignatureEntities search = new SignatureEntities();
        search.visit(ResolvableType.forMethodReturnType(method, service));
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
