package io.swell.shared.codec;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes that a message to this process may name. Only the application's code adds classes; a name in a message never loads
 * one. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class KnownClasses {

    private static final Set<String> SHORT_NAMES =
            Set.of("java.lang", "java.util", "java.time", "java.math", "com.fasterxml.jackson.databind.node");

    private static final int LONGEST_NAME = 200;

    private final TypeFactory types;
    private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

    /** The others are known only because this process has sent them, so they may come back in an answer. */
    private final Set<Class<?>> declared = ConcurrentHashMap.newKeySet();

    private final Set<Class<?>> accepted = ConcurrentHashMap.newKeySet();

    private final List<LibraryModule> modules;
    private final Map<Class<?>, List<Class<?>>> foundByModules = new ConcurrentHashMap<>();

    public KnownClasses(TypeFactory types, List<LibraryModule> modules) {
        this.modules = modules;
        this.types = types;
        Stream.of(boolean.class, byte.class, short.class, char.class, int.class, long.class, float.class, double.class)
                .forEach(this::add);
        add(Object.class);
    }

    /** Whether it is neither Java's, Akka's nor Scala's. It may be a library's. */
    public static boolean isOfApplication(Class<?> type) {
        String name = type.getName();
        return !isOfJava(type) && !name.startsWith("akka.") && !name.startsWith("scala.");
    }

    public static boolean isPresent(String name) {
        try {
            Class.forName(name, false, KnownClasses.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    public static boolean isOfJava(Class<?> type) {
        String name = type.getName();
        ClassLoader loader = type.getClassLoader();
        return !type.isArray()
                && (name.startsWith("java.") || loader == null || loader == ClassLoader.getPlatformClassLoader());
    }

    static String nameOf(Class<?> type) {
        if (type.isArray()) {
            return "[" + nameOf(type.getComponentType());
        }
        CollectionKind kind = CollectionKind.of(type);
        if (kind != null) {
            return "." + kind.name();
        }
        return !type.isPrimitive() && SHORT_NAMES.contains(type.getPackageName())
                ? type.getName().substring(type.getPackageName().length())
                : type.getName();
    }

    /** Makes a class known without its parts. Returns whether it is new. */
    boolean add(Class<?> type) {
        byName.putIfAbsent(nameOf(type), type);
        return declared.add(type);
    }

    boolean isDeclared(Class<?> type) {
        return declared.contains(type);
    }

    boolean hasDeclaredBelow(Class<?> type) {
        return declared.stream().anyMatch(it -> type.isAssignableFrom(it) && !Modifier.isAbstract(it.getModifiers()));
    }

    /** Makes the classes known that a type names: in its arguments, its fields, and as its listed subclasses. */
    void declare(JavaType type) {
        walk(type, this::add);
    }

    /** Visits those classes. The visitor returns whether to go on into a class, and must end cycles. */
    void walk(JavaType type, Predicate<Class<?>> visitor) {
        Consumer<JavaType> part = it -> walk(it, visitor);
        type.getBindings().getTypeParameters().forEach(part);
        Class<?> raw = type.getRawClass();
        if (type.isArrayType()) {
            part.accept(type.getContentType());
        } else if (visitor.test(raw) && !isOfJava(raw)) {
            listedIn(raw).map(types::constructType).forEach(part);
            modules.stream()
                    .flatMap(module -> module.declaredWith(raw).stream())
                    .forEach(it -> {
                        var _ = visitor.test(it); // without its parts
                    });
            Stream.concat(Stream.ofNullable(type.getSuperClass()), type.getInterfaces().stream())
                    .forEach(parent -> parent.getBindings().getTypeParameters().forEach(part));
            if (isOfApplication(raw)) {
                foundBelow(raw).stream().map(types::constructType).forEach(part);
                for (Field field : SentField.fieldsOf(raw)) {
                    part.accept(SentField.typeOf(field, SentField.genericTypeOf(field), type, types));
                    listedIn(field).map(types::constructType).forEach(part);
                }
            }
        }
    }

    /** Whether it names its subclasses, as a sealed type does. */
    public boolean hasListedSubclasses(Class<?> type) {
        return listedIn(type).findAny().isPresent() || !foundBelow(type).isEmpty();
    }

    List<LibraryModule> modules() {
        return modules;
    }

    /** The subclasses that a module has found, such as the cases of a sealed trait. */
    List<Class<?>> foundBelow(Class<?> type) {
        return isOfApplication(type) && Modifier.isAbstract(type.getModifiers())
                ? foundByModules.computeIfAbsent(
                        type,
                        it -> modules.stream()
                                .flatMap(module -> module.subclassesOf(it).stream())
                                .toList())
                : List.of();
    }

    /** Also makes it one of the {@link #subtypesOf} its supertypes. */
    void accept(Class<?> type) {
        accepted.add(type);
        declare(types.constructType(type));
    }

    /** The subtypes that every process with the same modules knows, whichever handles it has. */
    List<JavaType> subtypesOf(JavaType type) {
        return subclassesOf(type.getRawClass()).stream()
                .flatMap(subclass -> specialized(type, subclass).stream())
                .toList();
    }

    /** The same for a class. */
    public List<Class<?>> subclassesOf(Class<?> type) {
        return Stream.concat(listedIn(type), accepted.stream().sorted(Comparator.comparing(Class::getName)))
                .filter(it -> it != type && type.isAssignableFrom(it))
                .distinct()
                .toList();
    }

    /** Empty for a subclass that other type arguments exclude, as {@code Text implements Value<String>} for {@code Value<Long>}. */
    Optional<JavaType> specialized(JavaType type, Class<?> subclass) {
        try {
            return Optional.of(types.constructSpecializedType(type, subclass));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The subclasses that a class permits, or that the annotations of a class or field name. */
    static Stream<Class<?>> listedIn(AnnotatedElement element) {
        Stream<Class<?>> permitted = element instanceof Class<?> type && type.isSealed() && !isOfJava(type)
                ? Stream.of(type.getPermittedSubclasses())
                : Stream.empty();
        Stream<Class<?>> listed = Stream.ofNullable(element.getAnnotation(JsonSubTypes.class))
                .flatMap(it -> Arrays.stream(it.value()))
                .map(JsonSubTypes.Type::value);
        Stream<Class<?>> chosen = Stream.ofNullable(element.getAnnotation(JsonDeserialize.class))
                .<Class<?>>flatMap(it -> Stream.of(it.as(), it.contentAs(), it.keyAs()))
                .filter(it -> it != Void.class);
        return Stream.of(permitted, listed, chosen).flatMap(it -> it);
    }

    /** Notes that a message of this process names the class. */
    public void sending(Class<?> type, boolean onlyDeclared) {
        if (declared.contains(type)) {
            return;
        } else if (type.isArray()) {
            sending(type.getComponentType(), onlyDeclared);
        } else if (onlyDeclared) {
            throw ValueRefusal.of(type, "another process would not know that class; " + Cures.accept(type));
        } else {
            byName.putIfAbsent(nameOf(type), type);
        }
    }

    /** Null if it is not known. */
    public @Nullable Class<?> find(String name) {
        return byName.get(name);
    }

    /** The same, or an array of a known class. */
    @Nullable
    Class<?> named(String name) {
        Class<?> type = byName.get(name);
        if (type != null || !name.startsWith("[") || name.length() >= LONGEST_NAME) {
            return type;
        }
        Class<?> element = named(name.substring(1));
        return element == null ? null : element.arrayType();
    }

    static ValueRefusal unknown(String name) {
        return new ValueRefusal("cannot be read: class " + printable(name.replace("[", ""))
                + " is not known to this process; name it in Swell.accept or in a ValueModule");
    }

    /** For a name from a message. */
    static String printable(String name) {
        return LogText.oneLine(ShortText.of(name, LONGEST_NAME));
    }
}
