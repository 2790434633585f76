package io.swell.service.running;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.service.ServiceMethod;
import io.swell.service.ServiceMethod.Parameter;
import io.swell.shared.json.JsonParameters;
import io.swell.shared.json.JsonSchemas;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.service.JsonDescription;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the JSON schemas of a service's methods, for the OpenAPI document. */
public final class ServiceSchemas {

    private final PayloadJson json;
    private final JsonSchemas schemas;

    private ServiceSchemas(PayloadJson json) {
        this.json = json;
        this.schemas = json.schemas();
    }

    public static JsonDescription of(List<ServiceMethod> methods, PayloadJson json) {
        ServiceSchemas service = new ServiceSchemas(json);
        return new JsonDescription(methods.stream().map(service::method).toList(), service.schemas.definitions());
    }

    private JsonDescription.Method method(ServiceMethod method) {
        JsonParameters inputs = MethodJson.parametersOf(method, json);
        ObjectNode result = schemas.of(method.resultType());
        return new JsonDescription.Method(
                method.name(),
                request(method, inputs),
                !method.parameters().stream().allMatch(Parameter::isOptional),
                mayReturnNull(method) ? JsonSchemas.orNull(result) : result,
                method.kind() == ServiceMethod.Kind.STREAM,
                method.isIdempotent(),
                method.exceptions().stream()
                        .flatMap(ExceptionFormat::withPermitted)
                        .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                        .distinct()
                        .flatMap(type -> method.exceptionRules().asAnswer(type).stream())
                        .map(this::exception)
                        .toList(),
                inputs.forms(method.resultType(), schemas));
    }

    private @Nullable ObjectNode request(ServiceMethod method, JsonParameters inputs) {
        List<Parameter> parameters = method.parameters();
        if (parameters.size() < 2) {
            return parameters.isEmpty() ? null : inputs.schema(0, schemas);
        }
        ObjectNode byName = JsonSchemas.typed("object");
        for (int i = 0; i < parameters.size(); i++) {
            JsonSchemas.addField(
                    byName,
                    parameters.get(i).name(),
                    inputs.schema(i, schemas),
                    !parameters.get(i).isOptional());
        }
        String id = method.method().getDeclaringClass().getName() + "." + method.name() + "Request";
        schemas.definitions().set(id, byName);
        return byName.objectNode().put("$ref", id);
    }

    private static boolean mayReturnNull(ServiceMethod method) {
        if (method.returns().mayBeEmpty()) {
            return method.resultType() != Void.class;
        }
        AnnotatedType returned = method.method().getAnnotatedReturnType();
        Stream<Annotation[]> annotations = method.kind() == ServiceMethod.Kind.BLOCKING
                ? Stream.of(method.method().getAnnotations(), returned.getAnnotations())
                : returned instanceof AnnotatedParameterizedType stage
                        ? Stream.<Annotation[]>of(stage.getAnnotatedActualTypeArguments()[0].getAnnotations())
                        : Stream.empty();
        return annotations
                .flatMap(Arrays::stream)
                .anyMatch(it -> it.annotationType().getSimpleName().equals("Nullable"));
    }

    private JsonDescription.Declared exception(ExceptionRules.Answered answer) {
        Class<?> type = answer.type();
        ObjectNode fields = JsonSchemas.typed("object");
        answer.shownFields().forEach(field -> {
            ObjectNode schema = schemas.of(field.getGenericType());
            JsonSchemas.addField(
                    fields,
                    field.getName(),
                    field.getType().isPrimitive() ? schema : JsonSchemas.orNull(schema),
                    false);
        });
        return new JsonDescription.Declared(type.getName(), type.getSimpleName(), fields, answer.status());
    }
}
