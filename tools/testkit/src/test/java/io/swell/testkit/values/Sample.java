package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.CompiledSamples;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

/** A value and the type that is declared for it. */
record Sample(String name, Type type, Object value) {

    /** One for each field of the object. */
    static List<Sample> allIn(Object fields) {
        List<Sample> all = new ArrayList<>();
        for (Field field : fields.getClass().getDeclaredFields()) {
            try {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    all.add(new Sample(field.getName(), typeOf(field), field.get(fields)));
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError("it was made accessible", e);
            }
        }
        assertThat(all).isNotEmpty();
        return all;
    }

    /** In Scala 3, only the accessor has type arguments. */
    private static Type typeOf(Field field) {
        try {
            return field.getDeclaringClass().getMethod(field.getName()).getGenericReturnType();
        } catch (NoSuchMethodException isOfJava) {
            return field.getGenericType();
        }
    }

    static List<Sample> ofScala(String name, int version) {
        return allIn(CompiledSamples.of("scala", version).create("samples." + name, Object.class));
    }

    @Override
    public String toString() {
        return name;
    }
}
