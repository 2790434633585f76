package io.swell;

import io.swell.shared.protocol.payload.GenericTypes;
import java.lang.reflect.Type;

/**
 * A generic type, which a {@code Class} cannot express: {@code new TypeRef<Page<Item>>() {}}.
 *
 * @param <T> the type
 */
public abstract class TypeRef<T> {

    private final Type type;

    protected TypeRef() {
        this.type = GenericTypes.of(getClass()).resolve(TypeRef.class.getTypeParameters()[0]);
    }

    private TypeRef(Type type) {
        this.type = GenericTypes.of(Object.class).resolve(type);
    }

    public static <T> TypeRef<T> of(Class<T> type) {
        return new TypeRef<>(type) {};
    }

    /** For a type that reflection has found. */
    public static TypeRef<Object> of(Type type) {
        return new TypeRef<>(type) {};
    }

    public final Type type() {
        return type;
    }

    @SuppressWarnings("unchecked") // the class of all T
    final Class<T> rawClass() {
        return (Class<T>) GenericTypes.rawClass(type);
    }

    @Override
    public final String toString() {
        return type.getTypeName();
    }
}
