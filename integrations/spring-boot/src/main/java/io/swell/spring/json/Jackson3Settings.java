package io.swell.spring.json;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdDateFormat;

/** Copies the settings of the application's mapper in Spring Boot 4. Swell has Jackson 2, which cannot run the modules of Jackson 3. */
final class Jackson3Settings {

    private static final Logger LOG = LoggerFactory.getLogger(Jackson3Settings.class);

    private Jackson3Settings() {}

    static void copy(ListableBeanFactory beans, ObjectMapper to) {
        JsonMapper from = beans.getBean(JsonMapper.class);
        SerializationConfig writing = from.serializationConfig();
        // Jackson 3 always does this.
        Map<String, Boolean> features = new HashMap<>(Map.of("SORT_CREATOR_PROPERTIES_BY_DECLARATION_ORDER", true));
        Stream.of(MapperFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(SerializationFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(DeserializationFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(DateTimeFeature.values()).forEach(it -> features.put(it.name(), writing.isEnabled(it)));
        Stream.of(EnumFeature.values()).forEach(it -> features.put(it.name(), writing.isEnabled(it)));
        new MapperSettings(
                        features,
                        namingOf(writing),
                        writing.getDefaultPropertyInclusion(),
                        writing.getDateFormat() instanceof StdDateFormat ? null : writing.getDateFormat(),
                        writing.hasExplicitTimeZone() ? writing.getTimeZone() : null,
                        writing.getLocale(),
                        writing::findMixInClassFor)
                .applyTo(to);
        beans.getBeanProvider(Module.class).orderedStream().forEach(to::registerModule);
    }

    private static @Nullable PropertyNamingStrategy namingOf(SerializationConfig writing) {
        tools.jackson.databind.PropertyNamingStrategy naming = writing.getPropertyNamingStrategy();
        if (naming == null) {
            return null;
        }
        return new PropertyNamingStrategies.NamingBase() {
            private static final long serialVersionUID = 1L;

            @Override
            public String translate(String name) {
                return naming.nameForField(writing, null, name);
            }
        };
    }

    /** Names the application's own modules and serializers, without creating them, unless it has a module for Jackson 2. */
    static void warnOfModules(ListableBeanFactory beans) {
        List<String> own = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> isOwnModule(beans.getType(name, false)))
                .toList();
        if (!own.isEmpty() && beans.getBeanNamesForType(Module.class, true, false).length == 0) {
            LOG.warn(
                    "Swell's JSON has Jackson 2, so it lacks these beans for Jackson 3; add a bean of the type"
                            + " com.fasterxml.jackson.databind.Module that does the same. beans={}",
                    own);
        }
    }

    private static boolean isOwnModule(@Nullable Class<?> type) {
        return type != null
                && !type.getName().startsWith("org.springframework.")
                && (JacksonModule.class.isAssignableFrom(type)
                        || MergedAnnotations.from(type).isPresent("org.springframework.boot.jackson.JacksonComponent"));
    }
}
