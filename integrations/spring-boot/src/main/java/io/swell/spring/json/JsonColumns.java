package io.swell.spring.json;

import static java.util.Objects.requireNonNull;

import io.swell.spring.beans.StartRefused;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Refuses the start if Swell's Jackson 2 may change what Hibernate writes into JSON columns, since Hibernate prefers it to all other libraries.
 *
 * <p>Swell cannot choose for the application: another dependency may have brought Jackson 2 before, and the rows have that format then.
 */
final class JsonColumns implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String MAPPER = "hibernate.type.json_format_mapper";
    private static final String FACTORY = "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";
    private static final String ENTITIES = "org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes";
    private static final String TYPE_CODE = "org.hibernate.annotations.JdbcTypeCode";

    /** JSON and JSON_ARRAY of Hibernate's {@code SqlTypes}. */
    private static final Set<Integer> JSON_CODES = Set.of(3001, 3018);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ClassLoader classes = context.getClassLoader();
        if (!ClassUtils.isPresent(FACTORY, classes) || UnchosenJackson.isChosen(classes) || !hasOtherMapper(classes)) {
            return;
        }
        Class<?> factory = ClassUtils.resolveClassName(FACTORY, classes);
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (factory.isInstance(bean)
                        && new BeanWrapperImpl(bean).getPropertyValue("jpaPropertyMap") instanceof Map<?, ?> settings
                        && !settings.containsKey(MAPPER)) {
                    refuse(entitiesWithJson(context));
                }
                return bean;
            }
        });
    }

    /** Without one, the columns have needed Jackson 2 before. */
    private static boolean hasOtherMapper(@Nullable ClassLoader classes) {
        return ClassUtils.isPresent("jakarta.json.bind.Jsonb", classes)
                || (ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", classes)
                        && ClassUtils.isPresent("org.hibernate.type.format.jackson.Jackson3JsonFormatMapper", classes));
    }

    private static void refuse(List<String> entities) {
        if (!entities.isEmpty()) {
            throw new StartRefused(
                    "Swell brings Jackson 2, which Hibernate prefers, so the format of the JSON columns of "
                            + String.join(", ", entities) + " could change. Set spring.jpa.properties." + MAPPER
                            + " to the library that has written them so far: jackson if the application had Jackson 2 before,"
                            + " and otherwise jackson3 or jsonb.");
        }
    }

    private static List<String> entitiesWithJson(ApplicationContext context) {
        List<String> found = new ArrayList<>();
        try {
            Class<?> type = ClassUtils.forName(ENTITIES, context.getClassLoader());
            for (Object entities : context.getBeansOfType(type, false, false).values()) {
                Object names = type.getMethod("getManagedClassNames").invoke(entities);
                for (Object name : (List<?>) requireNonNull(names)) {
                    if (hasJson(ClassUtils.forName(name.toString(), context.getClassLoader()))) {
                        found.add(name.toString());
                    }
                }
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException("cannot look for JSON columns; set spring.jpa.properties." + MAPPER, e);
        }
        return found;
    }

    private static boolean hasJson(Class<?> entity) {
        return Stream.<AnnotatedElement>concat(
                        Stream.of(entity.getDeclaredFields()), Stream.of(entity.getDeclaredMethods()))
                .map(member -> MergedAnnotations.from(member).get(TYPE_CODE))
                .anyMatch(code -> code.isPresent() && JSON_CODES.contains(code.getInt("value")));
    }
}
