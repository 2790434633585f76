package io.swell.spring.json;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.DeserializerFactoryConfig;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.cfg.SerializerFactoryConfig;
import com.fasterxml.jackson.databind.deser.BasicDeserializerFactory;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BasicSerializerFactory;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Copies the settings and modules of the application's mapper, as in Spring Boot 3. It reads the finished mapper and not Boot's builder,
 * since many applications create their own.
 */
final class Jackson2Settings {

    private Jackson2Settings() {}

    static void copy(ObjectMapper from, ObjectMapper to) {
        SerializationConfig writing = from.getSerializationConfig();
        DeserializationConfig reading = from.getDeserializationConfig();
        Map<String, Boolean> features = new HashMap<>();
        Stream.of(MapperFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(SerializationFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(DeserializationFeature.values()).forEach(it -> features.put(it.name(), from.isEnabled(it)));
        Stream.of(EnumFeature.values()).forEach(it -> features.put(it.name(), writing.isEnabled(it)));
        new MapperSettings(
                        features,
                        from.getPropertyNamingStrategy(),
                        writing.getDefaultPropertyInclusion(),
                        from.getDateFormat() instanceof StdDateFormat ? null : from.getDateFormat(),
                        writing.hasExplicitTimeZone() ? writing.getTimeZone() : null,
                        writing.getLocale(),
                        from::findMixInClassFor)
                .applyTo(to);
        to.setVisibility(from.getVisibilityChecker())
                .setSubtypeResolver(from.getSubtypeResolver().copy())
                .setHandlerInstantiator(reading.getHandlerInstantiator());
        to.registerModule(new ModulesOf(from));
    }

    /** A mapper does not keep its modules, only what they have registered. */
    private static final class ModulesOf extends SimpleModule {
        private static final long serialVersionUID = 1L;

        private final ObjectMapper from;

        ModulesOf(ObjectMapper from) {
            super("swell-application");
            this.from = from;
        }

        @Override
        public void setupModule(SetupContext to) {
            to.insertAnnotationIntrospector(from.getDeserializationConfig().getAnnotationIntrospector());
            if (from.getSerializerFactory() instanceof BasicSerializerFactory factory) {
                SerializerFactoryConfig writing = factory.getFactoryConfig();
                inOrderOfRegistration(writing.serializers(), to::addSerializers);
                inOrderOfRegistration(writing.keySerializers(), to::addKeySerializers);
                inOrderOfRegistration(writing.serializerModifiers(), to::addBeanSerializerModifier);
            }
            if (from.getDeserializationContext().getFactory() instanceof BasicDeserializerFactory factory) {
                DeserializerFactoryConfig reading = factory.getFactoryConfig();
                inOrderOfRegistration(reading.deserializers(), to::addDeserializers);
                inOrderOfRegistration(reading.keyDeserializers(), to::addKeyDeserializers);
                inOrderOfRegistration(reading.deserializerModifiers(), to::addBeanDeserializerModifier);
                inOrderOfRegistration(reading.abstractTypeResolvers(), to::addAbstractTypeResolver);
                inOrderOfRegistration(reading.valueInstantiators(), to::addValueInstantiators);
            }
        }

        /** Jackson lists the latest first. */
        private static <T> void inOrderOfRegistration(Iterable<T> listed, Consumer<T> register) {
            Deque<T> reversed = new ArrayDeque<>();
            listed.forEach(reversed::push);
            reversed.forEach(register);
        }
    }
}
