package io.swell.service.running;

import akka.actor.typed.ActorSystem;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.service.ServiceMethod;
import io.swell.service.ServiceMethod.Parameter;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.Failures;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * The arguments and the answer of a method as JSON. One argument is the request itself. Several are an object with the names of
 * the parameters, or an array. Thread-safe.
 */
final class MethodJson implements ServiceHandler.Responses {

    private final MethodFormat format;
    private final ServiceMethod method;
    private final List<Parameter> parameters;
    private final List<String> names;
    private final ActorSystem<?> system;
    private final PayloadJson json;
    private final @Nullable JsonRouting routing;

    MethodJson(MethodFormat format, ActorSystem<?> system) {
        this.format = format;
        this.method = format.method();
        this.parameters = method.parameters();
        this.names = parameters.stream().map(Parameter::name).toList();
        this.system = system;
        this.json = PayloadJson.get(system);
        JsonRouting ofMethod = MethodFormat.routingOf(method);
        this.routing = ofMethod.equals(JsonRouting.PLAIN) ? null : ofMethod;
    }

    /** @throws BadInput with all arguments that do not fit */
    @Nullable
    Object[] arguments(JsonCall call) {
        PayloadJson reader = call.isStrict() ? json.strict() : json;
        if (parameters.size() == 1) {
            return new Object[] {argument(reader, parameters.get(0), call.request(), "request")};
        }
        Map<String, String> given = reader.members(call.request(), names);
        List<String> problems = new ArrayList<>();
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            try {
                arguments[i] = argument(
                        reader, parameters.get(i), given.getOrDefault(names.get(i), "null"), "request." + names.get(i));
            } catch (BadInput e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        return arguments;
    }

    private static @Nullable Object argument(PayloadJson reader, Parameter parameter, String text, String key) {
        if (parameter.isOptional() && text.strip().equals("null")) {
            return GenericTypes.rawClass(parameter.type()) == Optional.class ? Optional.empty() : null;
        }
        return reader.read(text, parameter.type(), key);
    }

    JsonCall.Reply examples() {
        ObjectNode byName = JsonNodeFactory.instance.objectNode();
        parameters.forEach(it -> byName.set(it.name(), json.example(it.type())));
        JsonNode request = parameters.size() == 1 ? byName.iterator().next() : byName;
        ObjectNode examples = JsonNodeFactory.instance.objectNode();
        examples.set("request", request);
        examples.set("response", json.example(method.resultType()));
        return new JsonCall.Reply(examples.toString(), "");
    }

    @Override
    public Object returned(@Nullable Object value) throws NotSerializableException {
        return new JsonCall.Reply(
                value == null ? "null" : json.write(value, method.resultType()), "", "", false, routing, 0);
    }

    @Override
    public OutgoingStream stream(Flow.Publisher<?> publisher) {
        return new OutgoingStream(
                publisher, OutgoingStream.inJson(method.resultType(), system), this::threwInStream, routing);
    }

    /** An answer whose fields cannot be written fails the stream. */
    private Object threwInStream(Throwable failure) {
        Optional<ExceptionRules.Answered> answer = format.asAnswer(failure);
        try {
            return answer.isPresent() ? threw(failure, answer.get()) : Thrown.of(failure);
        } catch (NotSerializableException e) {
            return Thrown.of(failure);
        }
    }

    @Override
    public Thrown failed(Throwable failure) {
        return Thrown.of(failure);
    }

    @Override
    public Object threw(Throwable failure, ExceptionRules.Answered answer) throws NotSerializableException {
        StringJoiner fields = new StringJoiner(",", "{", "}");
        for (Field field : answer.shownFields()) {
            Object value = DeclaredExceptions.read(field, failure);
            fields.add('"' + field.getName() + "\":"
                    + (value == null ? "null" : json.write(value, field.getGenericType())));
        }
        return JsonCall.Reply.threw(
                        answer.type().getSimpleName(), Failures.message(failure), fields.toString(), answer.status())
                .with(routing);
    }
}
