package io.swell.shared.codec;

import java.security.CodeSource;
import java.util.Collection;
import java.util.Map;

/**
 * Writes the advice with which an error about a value that cannot be sent ends. It asks for a change of a class only if that is
 * certainly the application's.
 */
public final class Cures {

    static final String CONVERT = "give it a conversion in a ValueModule";

    private Cures() {}

    /** For an abstract type without known subclasses. */
    public static String nameSubclasses(Class<?> type) {
        return isEditable(type)
                ? "make it sealed, list them with @JsonSubTypes, or accept them in a ValueModule"
                : "accept them in a ValueModule, or give it a conversion there";
    }

    static String accept(Class<?> type) {
        return "name it in Swell.accept or in a ValueModule"
                + (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                        ? ", or copy it into a collection of the JDK"
                        : "");
    }

    /** Offers a change of the class's source, or a conversion. */
    static String changeOrConvert(Class<?> type, String change) {
        return isEditable(type) ? change + ", or " + CONVERT : CONVERT + ", or if it is yours, " + change;
    }

    /** A class in a jar may be a library's, even in the application's own jar. */
    private static boolean isEditable(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return !KnownClasses.isOfJava(type)
                && source != null
                && source.getLocation() != null
                && !source.getLocation().toString().contains(".jar");
    }
}
