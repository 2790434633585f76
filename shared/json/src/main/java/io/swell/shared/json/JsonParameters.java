package io.swell.shared.json;

import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.input.BadInput;
import io.swell.shared.json.ArgumentValidation.Argument;
import io.swell.shared.json.FormJson.Slot;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonDescription.FormField;
import io.swell.shared.protocol.service.Upload;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the arguments of a method or a handler from a call in JSON, and describes them. One argument is the request itself. Several
 * are an object with the names of the parameters, or an array. Thread-safe.
 */
public final class JsonParameters {

    /** A parameter. An optional one may be null or missing. */
    public record Input(String name, Type type, boolean isOptional) {}

    /** The arguments, or else the answer to the call. */
    @SuppressWarnings("ArrayRecordComponent") // for Method.invoke
    public record Read(@Nullable Object[] arguments, JsonCall.@Nullable Reply refusal) {}

    private static final String REQUEST = "request";

    private final PayloadJson json;
    private final List<Input> inputs;
    private final List<String> names;
    private final List<Slot> parameters = new ArrayList<>();
    private final @Nullable Method method;

    /** @param method for its constraints; null for a handler */
    public JsonParameters(PayloadJson json, List<Input> inputs, @Nullable Method method) {
        this.json = json;
        this.inputs = inputs;
        this.names = inputs.stream().map(Input::name).toList();
        this.method = method;
        for (Input input : inputs) {
            Constraints constraints = method == null
                    ? Constraints.NONE
                    : new Constraints(List.of(method.getParameterAnnotations()[parameters.size()]));
            parameters.add(new Slot(
                    input.name(), json.mapper().constructType(input.type()), !input.isOptional(), constraints));
        }
    }

    public static JsonParameters ofHandler(PayloadJson json, Type request) {
        return new JsonParameters(json, List.of(new Input(REQUEST, request, false)), null);
    }

    /** Wrong input is answered and does not fail: a caller's typing error must not count against a replica. */
    public Read read(JsonCall call, @Nullable Object service) {
        PayloadJson reader = call.isStrict() ? json.strict() : json;
        Upload upload = call.upload();
        try {
            if (upload == null) {
                return validated(arguments(reader, call.request(), List.of()), service);
            }
            Optional<List<Slot>> properties = propertiesOfOnlyParameter();
            List<Slot> slots = properties.orElse(parameters);
            Optional<JsonCall.Reply> refusal = refusalOfWholeBody(upload, slots);
            if (refusal.isPresent()) {
                return new Read(new Object[0], refusal.get());
            }
            boolean isOneValue = inputs.size() == 1 && properties.isEmpty();
            return validated(arguments(reader, upload, slots, isOneValue), service);
        } catch (BadInput e) {
            return new Read(new Object[0], JsonCall.Reply.refused(e));
        }
    }

    /** A body that is a file needs exactly one place. */
    private static Optional<JsonCall.Reply> refusalOfWholeBody(Upload upload, List<Slot> slots) {
        List<String> files = slots.stream().filter(Slot::isFile).map(Slot::name).toList();
        return upload.items().stream()
                .filter(item -> item.name().isEmpty() && files.size() != 1)
                .findAny()
                .map(body -> !upload.notJson().isEmpty()
                        ? JsonCall.Reply.refused(400, upload.notJson())
                        : JsonCall.Reply.refused(
                                415,
                                BadInput.describe(
                                        "Content-Type",
                                        files.isEmpty()
                                                ? "must be application/json, since the method takes no file"
                                                : "must be multipart/form-data, with the files "
                                                        + String.join(", ", files),
                                        body.mediaType())));
    }

    private List<Argument> arguments(PayloadJson reader, Upload upload, List<Slot> slots, boolean isOneValue) {
        FormJson form = new FormJson(json, slots);
        String text = isOneValue ? form.value(upload.items()) : form.object(upload.items());
        try {
            return arguments(reader, text, form.files());
        } catch (BadInput e) {
            throw form.inWordsOfForm(e, slot -> isOneValue ? REQUEST : REQUEST + "." + slot.name());
        }
    }

    private List<Argument> arguments(PayloadJson reader, String request, List<byte[]> files) {
        Map<String, String> given =
                inputs.size() == 1 ? Map.of(names.getFirst(), request) : reader.members(request, names);
        List<Argument> arguments = new ArrayList<>(inputs.size());
        List<String> problems = new ArrayList<>(0);
        for (int i = 0; i < inputs.size(); i++) {
            Input input = inputs.get(i);
            String key = inputs.size() == 1 ? REQUEST : REQUEST + "." + input.name();
            String text = given.getOrDefault(input.name(), "null");
            try {
                Object value = input.isOptional() && text.strip().equals("null")
                        ? (GenericTypes.rawClass(input.type()) == Optional.class ? Optional.empty() : null)
                        : reader.read(text, input.type(), key, files);
                arguments.add(new Argument(key, parameters.get(i).declared(), value));
            } catch (BadInput e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        return arguments;
    }

    private Read validated(List<Argument> arguments, @Nullable Object service) {
        List<String> problems = json.validation().problems(arguments, service, method);
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        @Nullable Object[] values = new Object[arguments.size()];
        Arrays.setAll(values, i -> arguments.get(i).value());
        return new Read(values, null);
    }

    /** If the only parameter is an object, the fields of a form are its properties. */
    private Optional<List<Slot>> propertiesOfOnlyParameter() {
        if (parameters.size() != 1 || parameters.getFirst().isFile()) {
            return Optional.empty();
        }
        ObjectMapper mapper = json.strict().mapper();
        try {
            JsonDeserializer<?> reader = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                    .createDummyInstance(mapper.getDeserializationConfig())
                    .findContextualValueDeserializer(parameters.getFirst().type(), null);
            if (!(reader instanceof BeanDeserializerBase bean)) {
                return Optional.empty();
            }
            List<Slot> properties = new ArrayList<>();
            bean.properties()
                    .forEachRemaining(it -> properties.add(
                            new Slot(it.getName(), it.getType(), it.isRequired(), Constraints.of(it.getMember()))));
            return properties.isEmpty() ? Optional.empty() : Optional.of(properties);
        } catch (JsonMappingException _) {
            return Optional.empty(); // reading it gives the reason
        }
    }

    /** A request that fits. */
    public JsonNode example() {
        ObjectNode byName = JsonNodeFactory.instance.objectNode();
        parameters.forEach(it -> byName.set(it.name(), exampleOf(it)));
        return parameters.size() == 1 ? byName.iterator().next() : byName;
    }

    private JsonNode exampleOf(Slot slot) {
        return slot.constraints().fit(json.example(slot.declared()));
    }

    /** The schema of the parameter with this index. */
    public ObjectNode schema(int index, JsonSchemas schemas) {
        Slot parameter = parameters.get(index);
        ObjectNode schema = parameter.constraints().addTo(schemas.of(parameter.declared()));
        return parameter.isRequired() ? schema : JsonSchemas.orNull(schema);
    }

    /** Describes how these parameters and a result of this type can be files. */
    public JsonDescription.Forms forms(Type result, JsonSchemas schemas) {
        List<Slot> slots = propertiesOfOnlyParameter().orElse(parameters);
        List<FormField> fields = slots.stream().noneMatch(Slot::isFile)
                ? List.of()
                : slots.stream()
                        .map(it -> new FormField(
                                it.name(),
                                it.isFile(),
                                it.isList(),
                                it.isRequired(),
                                it.isFile()
                                        ? JsonSchemas.typed("string")
                                        : it.constraints().addTo(schemas.of(it.type())),
                                exampleOf(it)))
                        .toList();
        return new JsonDescription.Forms(
                parameters.isEmpty() ? null : example(), fields, BinaryKind.of(GenericTypes.rawClass(result)));
    }
}
