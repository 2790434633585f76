package io.swell.shared.jackson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Jackson's CBOR and its module for {@code Optional}: the application's if it has them, and otherwise copies that only Swell sees.
 * With CBOR on the class path, Spring adds a converter that ignores the application's settings. The
 * starter tells by the module for {@code Optional} whether the application has chosen Jackson 2, so Swell must not bring that either.
 * The module for Scala stays out too, since it reads untyped JSON as Scala's collections.
 */
public final class JacksonParts {

    /** Jackson's {@code Jdk8Module}, under a name that Akka can always load. The starter lets {@code findAndRegisterModules()} find it. */
    public static final class Optionals extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public List<Module> getDependencies() {
            return List.of(create(Module.class, JDK8, "jackson-datatype-jdk8"));
        }
    }

    private static final String CBOR = "com.fasterxml.jackson.dataformat.cbor.CBORFactory";
    private static final String JDK8 = "com.fasterxml.jackson.datatype.jdk8.Jdk8Module";
    private static final String SCALA = "com.fasterxml.jackson.module.scala.DefaultScalaModule";
    private static final String AKKAS_SERIALIZER = "akka.serialization.jackson.JacksonCborSerializer";

    private static final String MODULES = "akka.serialization.jackson.jackson-modules";
    private static final String SERIALIZERS = "akka.actor.serializers";

    private static final ClassLoader CLASS_PATH = JacksonParts.class.getClassLoader();
    private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private JacksonParts() {}

    public static JsonFactory cbor() {
        return create(JsonFactory.class, CBOR, "jackson-dataformat-cbor");
    }

    /** A resolved configuration without the names of absent parts. With them, Akka would log errors or refuse to start. */
    public static Config adapt(Config config) {
        if (!config.hasPath(MODULES)) {
            return config; // Akka's jar is missing, which the start reports
        }
        List<String> modules = config.getStringList(MODULES).stream()
                .map(JacksonParts::relocated)
                .filter(name -> !name.equals(SCALA) || isPresent(SCALA))
                .map(name -> name.equals(JDK8) && !isPresent(JDK8) ? Optionals.class.getName() : name)
                .distinct()
                .toList();
        Config adapted = config.withValue(MODULES, ConfigValueFactory.fromIterable(modules));
        for (var serializer : config.getObject(SERIALIZERS).unwrapped().entrySet()) {
            if (AKKAS_SERIALIZER.equals(serializer.getValue()) && !isPresent(CBOR)) {
                adapted = adapted.withValue(
                        SERIALIZERS + "." + ConfigUtil.joinPath(serializer.getKey()),
                        ConfigValueFactory.fromAnyRef(CborSerializer.class.getName()));
            }
        }
        return adapted;
    }

    /** The web starter moves Jackson to another package. That changes the names in classes, but neither settings nor this pattern. */
    private static String relocated(String name) {
        return name.replaceFirst("^com\\.fasterxml\\.jackson", "com.fasterxml.jackson");
    }

    /** Whether an actor system with this configuration would fail for lack of CBOR. */
    static boolean lacksCbor(Config config) {
        return config.getObject(SERIALIZERS).unwrapped().containsValue(AKKAS_SERIALIZER) && !isPresent(CBOR);
    }

    private static <T> T create(Class<T> type, String name, String artifact) {
        ClassLoader loader =
                LOADERS.computeIfAbsent(artifact, _ -> isPresent(name) ? CLASS_PATH : new BundledJar(artifact));
        try {
            return type.cast(loader.loadClass(name).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot create " + name + ": add " + artifact + " in the version of your other parts of Jackson",
                    e);
        }
    }

    private static boolean isPresent(String name) {
        return CLASS_PATH.getResource(name.replace('.', '/') + ".class") != null;
    }
}
