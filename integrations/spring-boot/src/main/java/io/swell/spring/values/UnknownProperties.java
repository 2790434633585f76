package io.swell.spring.values;

import static java.util.Objects.requireNonNull;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.data.mapping.context.MappingContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Sends Spring Data's {@code PropertyReferenceException}, which a request causes that sorts by an unknown property. It uses reflection,
 * since Spring Data 4 has moved these types.
 */
record UnknownProperties(BeanFactory beans) implements ValueModule {

    /** @param via the entity's property whose type lacks the unknown one; null if the entity itself lacks it */
    private record UnknownForm(String entity, @Nullable String via, String property) {}

    @Override
    public void register(ValueTypes types) {
        ClassLoader classes = UnknownProperties.class.getClassLoader();
        Stream.of("core", "mapping")
                .map(name -> "org.springframework.data." + name + ".PropertyReferenceException")
                .filter(name -> ClassUtils.isPresent(name, classes))
                .findFirst()
                .ifPresent(name -> convert(ClassUtils.resolveClassName(name, classes), types));
    }

    private <T> void convert(Class<T> exception, ValueTypes types) {
        types.convert(exception, UnknownForm.class, UnknownProperties::toForm, form -> create(exception, form));
    }

    private static UnknownForm toForm(Object exception) {
        Object base = read(exception, "baseProperty");
        Object owner = requireNonNull(base == null ? read(exception, "type") : read(base, "owningType"));
        return new UnknownForm(
                ((Class<?>) requireNonNull(read(owner, "type"))).getName(),
                base == null ? null : (String) read(base, "segment"),
                (String) requireNonNull(read(exception, "propertyName")));
    }

    private <T> T create(Class<T> exception, UnknownForm form) {
        Class<?> entity = entityNamed(form.entity);
        Constructor<?> constructor = exception.getConstructors()[0];
        if (form.via == null) {
            Object type = call(constructor.getParameterTypes()[1], "of", entity);
            return exception.cast(BeanUtils.instantiateClass(constructor, form.property, type, List.of()));
        }
        Class<?> path = ClassUtils.getMethod(exception, "getBaseProperty").getReturnType();
        Object base = call(path, "from", form.via, entity);
        return exception.cast(
                BeanUtils.instantiateClass(constructor, form.property, read(base, "typeInformation"), List.of(base)));
    }

    private Class<?> entityNamed(String name) {
        return beans.getBeanProvider(MappingContext.class).stream()
                .flatMap(context -> ((MappingContext<?, ?>) context).getPersistentEntities().stream())
                .<Class<?>>map(entity -> entity.getType())
                .filter(type -> type.getName().equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(name + " is no entity of this application"));
    }

    private static @Nullable Object read(Object target, String property) {
        return PropertyAccessorFactory.forBeanPropertyAccess(target).getPropertyValue(property);
    }

    private static Object call(Class<?> type, String staticMethod, Object... arguments) {
        Class<?>[] parameters = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        return requireNonNull(
                ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, staticMethod, parameters), null, arguments));
    }
}
