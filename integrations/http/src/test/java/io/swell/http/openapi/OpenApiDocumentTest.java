package io.swell.http.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.json.JsonSchemas;
import io.swell.shared.protocol.service.JsonDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OpenApiDocumentTest {

    @Test
    void twoVersionsOfAClassStayApart() {
        JsonNode document = OpenApiDocument.of(
                new TreeMap<>(Map.of("a", taking("x.Item", "string"), "b-2", taking("x.Item", "integer"))),
                false,
                List.of());

        assertThat(typeOfRequest(document, "/a")).isEqualTo("string");
        assertThat(typeOfRequest(document, "/b-2")).isEqualTo("integer");
    }

    @Test
    void namesAreAsciiAndDifferInMoreThanCase() {
        JsonNode document = OpenApiDocument.of(
                new TreeMap<>(Map.of(
                        "a", taking("x.Url", "string"),
                        "b", taking("x.URL", "integer"),
                        "c", taking("x.注文", "number"),
                        "d", taking("x.Pair<[Lx.Größe;,java.lang.Long>", "boolean"))),
                false,
                List.of());

        assertThat(document.at("/components/schemas").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("Problem", "URL2", "Url3", "Type", "PairOfArrayOfGreAndLong");
    }

    @Test
    void aServerWithTokensAsksForOneInAllOperations() {
        JsonNode document = OpenApiDocument.of(new TreeMap<>(), true, List.of());

        assertThat(document.path("security")).hasToString("[{\"token\":[]}]");
        assertThat(document.at("/components/securitySchemes/token/scheme").asText())
                .isEqualTo("bearer");
    }

    private static Optional<JsonDescription> taking(String id, String type) {
        ObjectNode reference = JsonNodeFactory.instance.objectNode().put("$ref", id);
        return Optional.of(new JsonDescription(
                List.of(new JsonDescription.Method(
                        "", reference, true, reference, false, false, List.of(), JsonDescription.Forms.NONE)),
                reference.objectNode().set(id, JsonSchemas.typed(type))));
    }

    private static String typeOfRequest(JsonNode document, String path) {
        String reference = document.path("paths")
                .path(path)
                .path("post")
                .path("requestBody")
                .findPath("$ref")
                .asText();
        return document.at(reference.substring(1)).path("type").asText();
    }
}
