package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.testsupport.CompiledSamples;
import java.io.NotSerializableException;
import java.lang.reflect.Type;
import java.util.Objects;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One actor system writes values and another reads them. Each knows only the classes that its own types name. */
final class TwoSystems implements AfterAllCallback {

    record Box<T>(T field) {}

    private final ActorTestKit here = ActorTestKit.create();
    private final ActorTestKit there = ActorTestKit.create();
    final PayloadFormat writer = PayloadFormat.get(here.system());
    final PayloadFormat reader = PayloadFormat.get(there.system());

    /** Both systems get the class loader of these samples, as under Play or sbt. */
    static TwoSystems with(CompiledSamples samples) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(samples.loader());
        try {
            return new TwoSystems();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** As the result of a method. */
    Object send(Sample sample) throws NotSerializableException {
        DeclaredType expected = reader.declared(sample.type(), sample.name());
        assertThat(reader.problemsOf(sample.type(), sample.name())).isEmpty();
        return travel(writer.declared(sample.type(), sample.name()).of(sample.value()), expected);
    }

    /** To a field that has another type at the receiver. */
    Object send(Sample sample, Type to) throws NotSerializableException {
        return ((Box<?>) travel(
                        writer.declared(boxOf(sample.type()), "box").of(new Box<>(sample.value())),
                        reader.declared(boxOf(to), "box")))
                .field();
    }

    <T> T sendAs(Object value, Class<T> to) throws NotSerializableException {
        return to.cast(send(new Sample("", value.getClass(), value), to));
    }

    private Object travel(TypedValue value, DeclaredType expected) throws NotSerializableException {
        return Objects.requireNonNull(
                ((ServiceCall.Returned) reader.decode(writer.encode(new ServiceCall.Returned(value))))
                        .result()
                        .as(expected));
    }

    private static Type boxOf(Type type) {
        TypeFactory types = TypeFactory.defaultInstance();
        return types.constructParametricType(Box.class, types.constructType(type));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        stop();
    }

    void stop() {
        here.shutdownTestKit();
        there.shutdownTestKit();
    }
}
