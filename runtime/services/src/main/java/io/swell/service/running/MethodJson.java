package io.swell.service.running;

import akka.actor.typed.ActorSystem;
import io.swell.service.ServiceMethod;
import io.swell.shared.json.JsonParameters;
import io.swell.shared.json.JsonResults;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Converts the arguments, results and exceptions of one method from and to JSON. Thread-safe. */
final class MethodJson {

    private final MethodFormat format;
    private final ServiceMethod method;
    private final PayloadJson json;
    private final JsonParameters parameters;
    private final JsonResults results;

    MethodJson(MethodFormat format, ActorSystem<?> system) {
        this.format = format;
        this.method = format.method();
        this.json = PayloadJson.get(system);
        this.parameters = parametersOf(method, json);
        this.results = new JsonResults(system, method.resultType(), MethodFormat.routingOf(method));
    }

    static JsonParameters parametersOf(ServiceMethod method, PayloadJson json) {
        return new JsonParameters(
                json,
                method.parameters().stream()
                        .map(it -> new JsonParameters.Input(it.name(), it.type(), it.isOptional()))
                        .toList(),
                method.method());
    }

    JsonParameters.Read read(JsonCall call, Object service) {
        return parameters.read(call, service);
    }

    JsonCall.Reply examples() {
        return results.examples(parameters);
    }

    ServiceHandler.Responses responsesTo(JsonCall call) {
        return new ServiceHandler.Responses() {
            @Override
            public Object returned(@Nullable Object value) throws NotSerializableException {
                return results.reply(value, call);
            }

            @Override
            public OutgoingStream stream(Flow.Publisher<?> publisher) {
                return results.stream(publisher, call, MethodJson.this::threwInStream);
            }

            @Override
            public Object threw(Throwable thrown, ExceptionRules.Answered answer) throws NotSerializableException {
                return replyOf(thrown, answer);
            }

            @Override
            public Thrown failed(Throwable failure) {
                return Thrown.of(failure);
            }
        };
    }

    /** An answer whose fields cannot be written fails the stream. */
    private Object threwInStream(Throwable failure) {
        Optional<ExceptionRules.Answered> answer = format.asAnswer(failure);
        try {
            return answer.isPresent() ? replyOf(failure, answer.get()) : Thrown.of(failure);
        } catch (NotSerializableException _) {
            return Thrown.of(failure);
        }
    }

    private Object replyOf(Throwable failure, ExceptionRules.Answered answer) throws NotSerializableException {
        StringJoiner fields = new StringJoiner(",", "{", "}");
        for (Field field : answer.shownFields()) {
            Object value = ExceptionFormat.read(field, failure);
            fields.add('"' + field.getName() + "\":"
                    + (value == null ? "null" : json.write(value, field.getGenericType())));
        }
        return JsonCall.Reply.threw(
                        answer.type().getSimpleName(), Failures.message(failure), fields.toString(), answer.status())
                .with(results.routing());
    }
}
