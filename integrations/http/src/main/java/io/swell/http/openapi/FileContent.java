package io.swell.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.json.JsonSchemas;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.JsonDescription.FormField;
import io.swell.value.Blob;
import java.util.List;

/** Adds the forms in which an operation takes and returns files, beside its JSON. */
final class FileContent {

    private FileContent() {}

    static ObjectNode binary() {
        return JsonSchemas.typed("string").put("format", "binary");
    }

    /** A file can be the whole body if the method takes only one. The other fields are then parameters of the URL. */
    static boolean takesWholeBody(List<FormField> fields) {
        return fields.stream().filter(FormField::isFile).count() == 1;
    }

    /** The form comes first, since generators take the first type. */
    static void addUploads(ObjectNode operation, List<FormField> fields) {
        ObjectNode form = JsonSchemas.typed("object");
        for (FormField field : fields) {
            ObjectNode file = field.isList() ? JsonSchemas.typed("array").set("items", binary()) : binary();
            JsonSchemas.addField(
                    form, field.name(), field.isFile() ? file : field.schema().deepCopy(), field.isRequired());
        }
        ObjectNode content = (ObjectNode) operation.path("requestBody").get("content");
        ObjectNode json = content.deepCopy();
        content.removeAll().putObject("multipart/form-data").set("schema", form);
        content.setAll(json);
        if (takesWholeBody(fields)) {
            content.putObject(Blob.ANY_TYPE).set("schema", binary());
            fields.stream().filter(field -> !field.isFile()).forEach(field -> addToQuery(operation, field));
            ((ObjectNode) operation.get("requestBody"))
                    .put("description", "A file that is the whole body may have its own media type.");
        }
    }

    private static void addToQuery(ObjectNode operation, FormField field) {
        ObjectNode parameter = operation
                .withArray("parameters")
                .addObject()
                .put("name", field.name())
                .put("in", "query")
                .put("description", "Only beside a file that is the whole body.");
        ObjectNode owner =
                field.example().isObject() ? parameter.putObject("content").putObject("application/json") : parameter;
        owner.set("schema", field.schema().deepCopy());
    }

    /** The type that is sent without {@code Accept} comes first. */
    static void addDownload(ObjectNode response, BinaryKind kind) {
        if (kind == BinaryKind.NONE) {
            return;
        }
        ObjectNode content = (ObjectNode) response.get("content");
        ObjectNode json = content.deepCopy();
        if (kind == BinaryKind.BLOB) {
            content.removeAll();
            response.putObject("headers")
                    .putObject("Content-Disposition")
                    .put("description", "The name of the file, if it has one.")
                    .set("schema", JsonSchemas.typed("string"));
        }
        content.putObject(Blob.ANY_TYPE).set("schema", binary());
        if (kind == BinaryKind.BLOB) {
            content.putObject("*/*").set("schema", binary());
        }
        content.setAll(json);
        response.put(
                "description",
                "A file: its bytes, or Base64 in JSON, as Accept asks. "
                        + response.path("description").asText());
    }
}
