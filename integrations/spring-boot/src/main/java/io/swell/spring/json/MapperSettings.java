package io.swell.spring.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.introspect.ClassIntrospector.MixInResolver;
import java.text.DateFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings that Jackson 2 and 3 have in common. They are copied one by one, since Swell's mapper has modules and limits of its own.
 *
 * @param features by name, since Jackson 3 has moved some to other enums
 * @param dates null for Jackson's own format
 * @param zone null if the application has set none
 */
record MapperSettings(
        Map<String, Boolean> features,
        @Nullable PropertyNamingStrategy naming,
        JsonInclude.Value inclusion,
        @Nullable DateFormat dates,
        @Nullable TimeZone zone,
        Locale locale,
        Function<Class<?>, @Nullable Class<?>> mixIns) {

    void applyTo(ObjectMapper mapper) {
        set(SerializationFeature.values(), mapper::configure);
        set(DeserializationFeature.values(), mapper::configure);
        set(EnumFeature.values(), mapper::configure);
        set(
                MapperFeature.values(),
                (feature, isOn) -> mapper.setConfig(
                                mapper.getSerializationConfig().with(feature, isOn))
                        .setConfig(mapper.getDeserializationConfig().with(feature, isOn)));
        mapper.setPropertyNamingStrategy(naming)
                .setDefaultPropertyInclusion(inclusion)
                .setLocale(locale);
        if (dates != null) {
            mapper.setConfig(mapper.getSerializationConfig().with((DateFormat) dates.clone()))
                    .setConfig(mapper.getDeserializationConfig().with((DateFormat) dates.clone()));
        }
        if (zone != null) {
            mapper.setTimeZone(zone);
        }
        mapper.setMixInResolver(new MixInResolver() {
            @Override
            public @Nullable Class<?> findMixInClassFor(Class<?> type) {
                return mixIns.apply(type);
            }

            @Override
            public MixInResolver copy() {
                return this;
            }
        });
    }

    private <F extends Enum<F>> void set(F[] known, BiConsumer<F, Boolean> configure) {
        for (F feature : known) {
            Boolean isOn = features.get(feature.name());
            if (isOn != null) {
                configure.accept(feature, isOn);
            }
        }
    }
}
