package io.swell.http.openapi;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.json.JsonSchemas;
import io.swell.shared.protocol.service.JsonDescription;
import io.swell.shared.protocol.service.JsonDescription.Declared;
import io.swell.shared.protocol.service.JsonDescription.Method;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the OpenAPI 3.1 document of the served deployments. What is the same for all deployments is in {@code common.json}. */
final class OpenApiDocument {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final String NO_TYPES =
            "Its types are not known: no replica has answered in time, or its handler declares"
                    + " none. The methods of a service are at /NAME/METHOD.";

    private static final String STREAM =
            "A stream of the elements that x-itemSchema describes, one in each line or event. Events"
                    + " end with `event: end`, or with `event: error` and a Problem. After a failure, lines end with"
                    + " {\"error\": Problem} and the connection breaks.";

    private static final Set<Integer> OWN_STATUSES = Set.of(400, 401, 403, 404, 405, 408, 413, 414, 415, 431);

    private static final Set<String> RESERVED_HEADERS = Set.of("accept", "content-type", "authorization");

    private final ObjectNode root = common();
    private final ObjectNode shared = (ObjectNode) root.get("components");
    private final ObjectNode paths = (ObjectNode) root.get("paths");
    private final Components components = new Components();

    private final boolean needsToken;

    private OpenApiDocument(boolean needsToken) {
        this.needsToken = needsToken;
    }

    /** @param deployments by name; empty for one whose types are not known */
    static ObjectNode of(
            SortedMap<String, Optional<JsonDescription>> deployments, boolean needsToken, List<String> passedHeaders) {
        OpenApiDocument document = new OpenApiDocument(needsToken);
        passedHeaders.forEach(document::addHeader);
        deployments.forEach((name, description) ->
                description.ifPresentOrElse(known -> document.add(name, known), () -> document.addWithoutTypes(name)));
        document.components.writeTo((ObjectNode) document.shared.get("schemas"), document.paths);
        if (needsToken) {
            document.shared
                    .putObject("securitySchemes")
                    .putObject("token")
                    .put("type", "http")
                    .put("scheme", "bearer")
                    .put("description", "A token from swell.http.token-file. It may be limited to some deployments.");
            document.root.putArray("security").addObject().putArray("token");
        }
        return document.root;
    }

    private static ObjectNode common() {
        try (InputStream file = OpenApiDocument.class.getResourceAsStream("common.json")) {
            return (ObjectNode) JSON.readTree(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** OpenAPI forbids some headers as parameters, and the port's own ones are there already. */
    private void addHeader(String name) {
        ObjectNode parameters = (ObjectNode) shared.get("parameters");
        if (!RESERVED_HEADERS.contains(name)
                && parameters.findValuesAsText("name").stream().noneMatch(name::equalsIgnoreCase)) {
            parameters
                    .putObject(name)
                    .put("name", name)
                    .put("in", "header")
                    .put("description", "Passed to the method.")
                    .set("schema", JsonSchemas.typed("string"));
        }
    }

    private void add(String deployment, JsonDescription description) {
        ObjectNode definitions = description.definitions().deepCopy();
        ObjectNode own = JSON.createObjectNode();
        for (Method method : description.methods()) {
            own.putObject("/" + deployment + (method.name().isEmpty() ? "" : "/" + method.name()))
                    .set("post", operation(deployment, method, definitions));
        }
        components.add(deployment, definitions, own);
        paths.setAll(own);
    }

    private void addWithoutTypes(String deployment) {
        ObjectNode any = JSON.createObjectNode();
        Method method = new Method("", any, false, any, false, false, List.of(), JsonDescription.Forms.NONE);
        paths.putObject("/" + deployment)
                .set("post", operation(deployment, method, any).put("description", NO_TYPES));
    }

    private ObjectNode operation(String deployment, Method method, ObjectNode definitions) {
        ObjectNode operation = JSON.createObjectNode();
        operation.putArray("tags").add(deployment);
        operation.put("operationId", deployment + (method.name().isEmpty() ? "" : "." + method.name()));
        if (method.idempotent()) {
            operation.put("description", "Idempotent: it may be sent again after any failure.");
        }
        ArrayNode parameters = operation.putArray("parameters");
        shared.get("parameters").fieldNames().forEachRemaining(name -> parameters.add(common("parameters", name)));
        if (method.request() != null) {
            content(operation.putObject("requestBody").put("required", method.needsRequest()), "application/json")
                    .set("schema", method.request().deepCopy());
        }
        if (!method.forms().fields().isEmpty()) {
            FileContent.addUploads(operation, method.forms().fields());
        }
        ObjectNode responses = operation.putObject("responses");
        ObjectNode result = result(method);
        FileContent.addDownload(result, method.forms().result());
        responses.set("200", result);
        responses.set("400", common("responses", "Refused"));
        if (needsToken) {
            responses.set("401", common("responses", "NoAccess"));
            responses.set("403", common("responses", "NoAccess"));
        }
        method.exceptions().stream()
                .collect(Collectors.groupingBy(Declared::status, TreeMap::new, Collectors.toList()))
                .forEach((status, exceptions) ->
                        responses.set(status.toString(), threw(status, exceptions, definitions)));
        responses.set("503", common("responses", "Unavailable"));
        responses.set("default", common("responses", "Failed"));
        return operation;
    }

    /** OpenAPI 3.1 has no schema for a sequence. Generated clients get the bytes: with an element's schema they would read only one. */
    private static ObjectNode result(Method method) {
        ObjectNode result = JSON.createObjectNode();
        if (method.streams()) {
            result.put("description", STREAM);
            for (String mediaType : List.of("application/x-ndjson", "text/event-stream")) {
                content(result, mediaType)
                        .<ObjectNode>set("schema", FileContent.binary())
                        .set("x-itemSchema", method.response().deepCopy());
            }
        } else if (method.response().equals(JsonSchemas.typed("null"))) {
            content(result.put("description", "Done. The body is null."), "application/json");
        } else {
            content(result.put("description", "The result."), "application/json")
                    .set("schema", method.response().deepCopy());
        }
        return result;
    }

    /** The port has statuses of its own, such as 400 and 404, so a problem with one of those may name no exception. */
    private ObjectNode threw(int status, List<Declared> exceptions, ObjectNode definitions) {
        ObjectNode response = JSON.createObjectNode();
        ObjectNode schema = problems(exceptions, definitions);
        if (OWN_STATUSES.contains(status)) {
            response.put("description", "An exception that the method declares, or a request that was refused.");
            schema = JSON.createObjectNode()
                    .set("anyOf", JSON.createArrayNode().add(schema).add(common("schemas", "Problem")));
        } else {
            response.put("description", "An exception that the method declares.");
        }
        content(response, "application/problem+json").set("schema", schema);
        return response;
    }

    private ObjectNode problems(List<Declared> exceptions, ObjectNode definitions) {
        ObjectNode union = JSON.createObjectNode();
        boolean namesDiffer = exceptions.stream().map(Declared::name).distinct().count() == exceptions.size();
        ArrayNode choices = union.putArray(namesDiffer ? "oneOf" : "anyOf");
        ObjectNode byName = JSON.createObjectNode();
        for (Declared exception : exceptions) {
            ObjectNode problem = shared.get("schemas").get("Problem").deepCopy();
            JsonSchemas.addField(problem, "exception", JsonSchemas.constant(exception.name()), true);
            JsonSchemas.addField(problem, "fields", exception.fields().deepCopy(), true);
            String id = exception.className() + "Problem";
            definitions.set(id, problem);
            choices.addObject().put("$ref", id);
            byName.put(exception.name(), id);
        }
        if (namesDiffer) {
            union.putObject("discriminator").put("propertyName", "exception").set("mapping", byName);
        }
        return choices.size() == 1 ? (ObjectNode) choices.get(0) : union;
    }

    private static ObjectNode content(ObjectNode owner, String mediaType) {
        return (owner.has("content") ? (ObjectNode) owner.get("content") : owner.putObject("content"))
                .putObject(mediaType);
    }

    private static ObjectNode common(String kind, String name) {
        return JSON.createObjectNode().put("$ref", "#/components/" + kind + "/" + name);
    }
}
