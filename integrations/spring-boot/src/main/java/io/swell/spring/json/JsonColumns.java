package io.swell.spring.json;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Warns if Swell's Jackson 2 may change what Hibernate writes into JSON columns, since Hibernate prefers it to all other libraries.
 *
 * <p>Swell cannot choose for the application: another dependency may have brought Jackson 2 before, and the rows have that format then.
 */
final class JsonColumns implements ApplicationListener<ContextRefreshedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(JsonColumns.class);

    private static final String MAPPER = "spring.jpa.properties.hibernate.type.json_format_mapper";
    private static final String ENTITIES = "org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes";
    private static final String TYPE_CODE = "org.hibernate.annotations.JdbcTypeCode";

    /** JSON and JSON_ARRAY of Hibernate's {@code SqlTypes}. */
    private static final Set<Integer> JSON_CODES = Set.of(3001, 3018);

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        ApplicationContext context = event.getApplicationContext();
        if (UnchosenJackson.isChosen() || context.getEnvironment().containsProperty(MAPPER)) {
            return;
        }
        List<String> entities = entitiesWithJson(context);
        if (!entities.isEmpty()) {
            LOG.warn(
                    "Swell brings Jackson 2, which Hibernate prefers for JSON columns, so their format may change. Set {} to the"
                            + " library that has written them so far: jackson3, jackson or jsonb. entities={}",
                    MAPPER,
                    entities);
        }
    }

    static List<String> entitiesWithJson(ApplicationContext context) {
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
            LOG.debug("Found no entities of JPA. why={}", e.toString());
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
