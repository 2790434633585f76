package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds all reasons why values of a declared type could not be sent, before any value exists. */
final class TypeProblems {

    /** Ends the walk through a generic type that contains a larger form of itself. */
    private static final int DEEPEST = 64;

    private final ValueCodecs codecs;

    /** Whether an abstract type may have subclasses besides those that every process knows. */
    private final Predicate<Class<?>> mayHaveSubclasses;

    private final Set<TypeCodec> seen = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private TypeProblems(ValueCodecs codecs, Predicate<Class<?>> mayHaveSubclasses) {
        this.codecs = codecs;
        this.mayHaveSubclasses = mayHaveSubclasses;
    }

    static List<String> of(TypeCodec type, String name, ValueCodecs codecs, Predicate<Class<?>> mayHaveSubclasses) {
        TypeProblems walk = new TypeProblems(codecs, mayHaveSubclasses);
        walk.visit(type, name, 0);
        return walk.problems;
    }

    static List<String> of(Codec codec, String name, ValueCodecs codecs, Predicate<Class<?>> mayHaveSubclasses) {
        TypeProblems walk = new TypeProblems(codecs, mayHaveSubclasses);
        walk.visit(codec, name, 0);
        return walk.problems;
    }

    static boolean hasNone(Codec codec, ValueCodecs codecs) {
        return of(codec, "", codecs, _ -> false).isEmpty();
    }

    private void visit(TypeCodec declared, String path, int depth) {
        JavaType type = declared.type();
        Class<?> raw = declared.boxed();
        if (raw == Object.class || raw == Void.class || depth > DEEPEST || !seen.add(declared)) {
            return;
        }
        List<JavaType> subtypes = codecs.classes().subtypesOf(type);
        Codec codec = declared.codecOf(codecs.classSent(declared.impliedClass(), raw));
        boolean onlySubtypes = codec instanceof Codec.Refusing && type.isAbstract() && !type.isArrayType();
        if (onlySubtypes && codecs.hasOwnFormBelow(raw)) {
            type.getBindings().getTypeParameters().forEach(it -> visit(codecs.of(it), path + "[]", depth + 1));
        } else if (!onlySubtypes || (subtypes.isEmpty() && !mayHaveSubclasses.test(raw) && !hasFoundSubclasses(raw))) {
            visit(codec, path, depth);
        }
        // Others may never be sent in this place, and are refused if they are.
        if (onlySubtypes) {
            subtypes.forEach(subtype -> visit(codecs.of(subtype), path, depth + 1));
        }
    }

    private boolean hasFoundSubclasses(Class<?> type) {
        return !codecs.classes().foundBelow(type).isEmpty();
    }

    private void visit(Codec codec, String path, int depth) {
        if (codec instanceof Codec.Refusing refusing) {
            problems.add(refusing.refusal().describe(path));
        }
        codec.parts().forEach(part -> visit(part.codec(), path + part.step(), depth + 1));
    }
}
