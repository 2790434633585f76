package io.swell.shared.protocol.payload;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.ValueInstantiators;
import com.fasterxml.jackson.databind.deser.std.StdValueInstantiator;
import io.swell.shared.codec.Creators;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Creates objects whose constructors Jackson cannot call, because the names of their parameters are not known: immutable
 * Java classes and data classes of Kotlin. As in Java's own serialization, no constructor of the class runs; its fields
 * are set afterwards. A Kotlin {@code object} stays the only one of its class.
 */
final class PayloadInstantiators extends ValueInstantiators.Base {

    PayloadInstantiators() {}

    @Override
    public ValueInstantiator findValueInstantiator(
            DeserializationConfig config, BeanDescription description, ValueInstantiator usual) {
        Class<?> type = description.getBeanClass();
        if (!(usual instanceof StdValueInstantiator standard)
                || !PayloadClasses.isOfApplication(type)
                || type.isRecord()
                || type.isEnum()
                || Modifier.isAbstract(type.getModifiers())) {
            return usual;
        }
        Optional<Object> only = Creators.onlyInstance(type);
        if (only.isPresent()) {
            return new WithoutConstructor(standard, only::get);
        }
        boolean isCreated = usual.canCreateUsingDefault()
                || usual.canCreateFromObjectWith()
                || usual.canCreateUsingDelegate()
                || usual.canCreateUsingArrayDelegate();
        return isCreated || !isMadeOfItsFields(type)
                ? usual
                : new WithoutConstructor(
                        standard, Creators.runningOnly(Object.class.getConstructors()[0], type)::newInstance);
    }

    /** Whether the fields that are sent are all of it: transient ones, and those of an enclosing object, would be missing. */
    private static boolean isMadeOfItsFields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, it -> it != null && it != Object.class, Class::getSuperclass)
                .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .noneMatch(field -> field.isSynthetic() || Modifier.isTransient(field.getModifiers()));
    }

    private static final class WithoutConstructor extends StdValueInstantiator {

        private static final long serialVersionUID = 1L;

        private final transient Callable<?> instance;

        WithoutConstructor(StdValueInstantiator usual, Callable<?> instance) {
            super(usual);
            this.instance = instance;
        }

        @Override
        public boolean canCreateUsingDefault() {
            return true;
        }

        @Override
        public Object createUsingDefault(DeserializationContext context) throws IOException {
            try {
                return instance.call();
            } catch (Exception e) {
                return context.handleInstantiationProblem(getValueClass(), null, e);
            }
        }
    }
}
