package io.swell.shared.json;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the mappers for callers outside the cluster. They are ordinary ones of Jackson, with the modules on the class path and
 * the application's settings, so getters, constructors and initial values apply. Thread-safe.
 */
public final class JsonMappers implements Extension {

    private static final Logger LOG = LoggerFactory.getLogger(JsonMappers.class);

    /** A service loader that cannot list its files fails in the same way for ever. */
    private static final int MOST_BROKEN_MODULES = 20;

    private static final AbstractExtensionId<JsonMappers> ID = new AbstractExtensionId<>() {
        @Override
        public JsonMappers createExtension(ExtendedActorSystem system) {
            return LastingNode.get(system).keep(JsonMappers.class, () -> new JsonMappers(system));
        }
    };

    private final LastingNode node;
    private final ClassLoader classes;
    private final List<Consumer<ObjectMapper>> customizers = new CopyOnWriteArrayList<>();
    private volatile @Nullable ArgumentValidation validation;

    private JsonMappers(ExtendedActorSystem system) {
        this.node = LastingNode.get(system);
        this.classes = system.dynamicAccess().classLoader();
    }

    public static JsonMappers get(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** Call it before the first call in JSON. */
    public void customize(Consumer<ObjectMapper> customizer) {
        customizers.add(customizer);
    }

    /** @param isStrict whether it refuses a field that is given twice, and a record without one of its {@link RequiredFields} */
    ObjectMapper create(boolean isStrict) {
        ObjectMapper mapper = JacksonObjectMapperProvider.get(node.system())
                .create("swell-payload", Optional.of(new JsonFactory()))
                .setVisibility(VisibilityChecker.Std.defaultInstance()) // Akka's default shows private fields
                .setPolymorphicTypeValidator(PayloadFormat.get(node.system()).classNames())
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .registerModules(
                        ExactNumbers.module(),
                        BinaryJson.module(),
                        ProtobufJson.module(classes),
                        EnumerationJson.module(classes));
        registerModulesOnClassPath(mapper, classes);
        customizers.forEach(customizer -> customizer.accept(mapper));
        mapper.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(SerializationFeature.INDENT_OUTPUT) // an element of a stream is one line
                .registerModule(new SimpleModule("swell-outside") {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public void setupModule(SetupContext context) {
                        // Appended, so that the application's annotations take precedence.
                        context.appendAnnotationIntrospector(new SealedTypes());
                        DataClasses.addTo(context);
                        RealConstructors.addTo(context, hasKotlinModule(mapper));
                        if (isStrict) {
                            context.insertAnnotationIntrospector(new RequiredFields());
                        }
                    }
                });
        return isStrict ? mapper.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION) : mapper;
    }

    /** One by one, since Jackson's own search finds none if one is broken. */
    static void registerModulesOnClassPath(ObjectMapper mapper, ClassLoader classes) {
        Iterator<Module> modules = ServiceLoader.load(Module.class, classes).iterator();
        int broken = 0;
        while (broken < MOST_BROKEN_MODULES) {
            try {
                if (!modules.hasNext()) {
                    return;
                }
                mapper.registerModule(modules.next());
            } catch (ServiceConfigurationError | LinkageError e) {
                broken++;
                LOG.warn("A Jackson module on the class path cannot be loaded. Add its dependencies or remove it", e);
            }
        }
    }

    private static boolean hasKotlinModule(ObjectMapper mapper) {
        return mapper.getRegisteredModuleIds().stream()
                .anyMatch(id -> id.toString().contains("KotlinModule"));
    }

    /** Created once, since a provider takes tenths of a second to start. */
    ArgumentValidation validation(ObjectMapper mapper) {
        ArgumentValidation known = validation;
        if (known == null) {
            known = ArgumentValidation.find(mapper);
            validation = known;
        }
        return known;
    }
}
