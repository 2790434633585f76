package io.swell.replica.factory;

import akka.actor.Actor;
import akka.actor.Props;
import akka.pattern.BackoffOnFailureOptions;
import akka.pattern.BackoffOnStopOptions;
import io.swell.shared.codec.KnownClasses;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds the classes of an actor's messages and replies, since a name in a message never loads one. A classic actor declares none, so they
 * are read from its byte code. Only data is taken from there: no other node shall create a library's client or connection here.
 */
public final class ActorProtocol {

    private static final Pattern DOMAIN = Pattern.compile("[a-z]{2,3}\\.[^.]+");

    private static final ClassValue<List<Class<?>>> BY_ACTOR = new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> actor) {
            ActorProtocol search = new ActorProtocol(actor);
            search.visit(actor);
            return search.named.stream().filter(search::mayBeData).toList();
        }
    };

    private static final ClassValue<List<Class<?>>> BESIDE = new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> messageType) {
            ActorProtocol search = new ActorProtocol(messageType);
            return nestOf(messageType)
                    .filter(KnownClasses::isOfApplication)
                    .filter(it -> messageType.isAssignableFrom(it) || search.mayBeData(it))
                    .toList();
        }
    };

    private final Class<?> actor;
    private final Set<Class<?>> named = new HashSet<>();
    private final Set<Class<?>> visited = new HashSet<>();

    private ActorProtocol(Class<?> actor) {
        this.actor = actor;
    }

    /** A protocol in Java is seldom sealed, but its messages are usually nested beside it. So are its replies. */
    public static void declare(Class<?> messageType, PayloadFormat format) {
        format.declare(messageType);
        new ActorProtocol(messageType).declareAll(BESIDE.get(messageType), messageType::isAssignableFrom, format);
    }

    /** Also looks into a supervisor's props for those of its child. */
    public static void declare(Props props, PayloadFormat format) {
        new ActorProtocol(props.actorClass()).declareAll(BY_ACTOR.get(props.actorClass()), _ -> false, format);
        for (Object argument : CollectionConverters.asJava(props.args())) {
            propsIn(argument).forEach(child -> declare(child, format));
        }
    }

    /** The classes within the same top-level class. Scala writes no nests, and may list members under the class or its companion. */
    private static Stream<Class<?>> nestOf(Class<?> type) {
        Set<Class<?>> nest = new LinkedHashSet<>(List.of(type.getNestMembers()));
        if (KnownClasses.isOfApplication(type)) {
            String top = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass)
                    .reduce((inner, outer) -> outer)
                    .orElseThrow()
                    .getName()
                    .replaceFirst("\\$$", "");
            Stream.of(top, top + "$")
                    .flatMap(name -> ConstantPool.load(name, type.getClassLoader()))
                    .flatMap(ActorProtocol::membersOf)
                    .forEach(nest::add);
        }
        return nest.stream();
    }

    private static Stream<Class<?>> membersOf(Class<?> outer) {
        try {
            return Stream.of(outer.getDeclaredClasses()).flatMap(it -> Stream.concat(Stream.of(it), membersOf(it)));
        } catch (LinkageError ofMissingLibrary) {
            return Stream.empty();
        }
    }

    /** Declaring a class also admits the types of its fields, so those must be data too. */
    private void declareAll(List<Class<?>> found, Predicate<Class<?>> isMessage, PayloadFormat format) {
        KnownClasses known = format.codecs().classes();
        Predicate<Class<?>> isPart =
                it -> mayBeData(it) || (Modifier.isAbstract(it.getModifiers()) && known.hasListedSubclasses(it));
        for (Class<?> type : found) {
            try {
                if (isMessage.test(type) || format.codecs().addsOnly(type, isPart)) {
                    format.declare(type);
                }
            } catch (LinkageError | TypeNotPresentException ofMissingLibrary) {
                // It need not be a message. If it is one, its first use fails with the reason.
            }
        }
    }

    /** The props of a {@code BackoffSupervisor} have a function that has captured its options. */
    private static Stream<Props> propsIn(@Nullable Object argument) {
        if (argument instanceof Props props) {
            return Stream.of(props);
        }
        if (argument instanceof scala.Function0<?>
                || argument instanceof BackoffOnFailureOptions
                || argument instanceof BackoffOnStopOptions) {
            return Stream.of(argument.getClass().getDeclaredFields())
                    .filter(Field::trySetAccessible)
                    .map(field -> valueOf(field, argument))
                    .filter(value -> !(value instanceof scala.Function0<?>))
                    .flatMap(ActorProtocol::propsIn);
        }
        return Stream.empty();
    }

    private static @Nullable Object valueOf(Field accessible, Object owner) {
        try {
            return accessible.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Follows the actor's superclasses and children, and the nested classes into which Scala compiles a {@code receive}. */
    private void visit(Class<?> code) {
        if (!KnownClasses.isOfApplication(code) || !visited.add(code)) {
            return;
        }
        ConstantPool pool = ConstantPool.of(code);
        List<Class<?>> found = Stream.concat(pool.used().stream(), pool.inSignatures().stream())
                .distinct()
                .flatMap(name -> ConstantPool.load(name, code.getClassLoader()))
                .filter(it -> !it.isArray() && KnownClasses.isOfApplication(it))
                .toList();
        named.addAll(found);
        found.stream()
                .filter(it -> Actor.class.isAssignableFrom(it)
                        || it.isAssignableFrom(actor)
                        || it.getName().startsWith(code.getName() + "$"))
                .forEach(this::visit);
    }

    /** Whether it is data if its fields are: a record, enum or case class, or a class of the actor's makers. */
    private boolean mayBeData(Class<?> type) {
        if (Actor.class.isAssignableFrom(type)) {
            return false;
        }
        if (!KnownClasses.isOfApplication(type)
                || type.isRecord()
                || type.isEnum()
                || scala.Product.class.isAssignableFrom(type)) {
            return true;
        }
        try {
            return makersOf(type).equals(makersOf(actor))
                    && !type.isAnonymousClass()
                    && (type.isInterface() || mayBeData(type.getSuperclass()));
        } catch (LinkageError ofMissingLibrary) {
            return false;
        }
    }

    /** The domain of its package, as {@code com.acme}. Without one, as in Play's {@code actors} and {@code models}, its jar. */
    private static String makersOf(Class<?> type) {
        Matcher domain = DOMAIN.matcher(type.getPackageName());
        return domain.lookingAt()
                ? domain.group()
                : String.valueOf(type.getProtectionDomain().getCodeSource());
    }
}
