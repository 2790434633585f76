package io.swell.shared.codec.modules;

import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import scala.Enumeration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Sends the values of a {@code scala.Enumeration} by name. No signature tells to which enumeration a value belongs, so the message
 * names its class. These are not among the {@link #conversions}, so that only a process that uses such a value looks for a class.
 */
public final class ScalaEnumerations implements LibraryModule {

    private record Member(String enumeration, String name) {}

    private record Members(String enumeration, List<String> names) {}

    private static final String CURE = "give each value of the enumeration its own name";

    private final ClassLoader loader;

    ScalaEnumerations(ClassLoader loader) {
        this.loader = loader;
    }

    @Override
    public Optional<Conversion> conversionOf(Class<?> type) {
        if (Enumeration.Value.class.isAssignableFrom(type)) {
            return Optional.of(
                    Conversion.of(Enumeration.Value.class, Member.class, ScalaEnumerations::memberOf, this::valueOf)
                            .onlyIfEqual(CURE));
        } else if (type == Enumeration.ValueSet.class) {
            return Optional.of(
                    Conversion.of(Enumeration.ValueSet.class, Members.class, ScalaEnumerations::membersOf, this::setOf)
                            .onlyIfEqual(CURE));
        }
        return Optional.empty();
    }

    @Override
    public List<Class<?>> declaredWith(Class<?> type) {
        return conversionOf(type).isPresent()
                ? List.of(Enumeration.Value.class, Enumeration.ValueSet.class)
                : List.of();
    }

    private static Member memberOf(Enumeration.Value value) {
        return new Member(ownerOf(value), value.toString());
    }

    private static Members membersOf(Enumeration.ValueSet set) {
        return new Members(
                ownerOf(set),
                CollectionConverters.asJava(set).stream().map(Object::toString).toList());
    }

    /** The field is public, but synthetic. */
    private static String ownerOf(Object inner) {
        try {
            return inner.getClass().getField("$outer").get(inner).getClass().getName();
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    private Enumeration.Value valueOf(Member member) {
        return named(member.enumeration, loader).withName(member.name);
    }

    private Enumeration.ValueSet setOf(Members members) {
        Enumeration owner = named(members.enumeration, loader);
        return owner.values()
                .fromSpecific(CollectionConverters.asScala(
                        members.names.stream().map(owner::withName).toList()));
    }

    /** Finds an enumeration by the name of its class, or throws {@link NoSuchElementException}. No code of another class runs. */
    public static Enumeration named(String name, ClassLoader loader) {
        try {
            return (Enumeration) Class.forName(name, false, loader)
                    .asSubclass(Enumeration.class)
                    .getField("MODULE$")
                    .get(null);
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            throw new NoSuchElementException(name + " is no static object that extends Enumeration in this process", e);
        }
    }
}
