package io.swell.spring.servers;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** A field that a library offers no method for. An adapter finds all its fields before it changes anything. */
record PrivateField(Field field) {

    /** @throws IllegalStateException if this version of the library has no such field */
    static PrivateField of(Class<?> owner, String name) {
        Field field = ReflectionUtils.findField(owner, name);
        if (field == null || !field.trySetAccessible()) {
            throw new IllegalStateException("this version of " + owner.getName() + " has no accessible field " + name);
        }
        return new PrivateField(field);
    }

    @Nullable
    Object get(Object owner) {
        return ReflectionUtils.getField(field, owner);
    }

    void set(Object owner, Object value) {
        ReflectionUtils.setField(field, owner, value);
    }
}
