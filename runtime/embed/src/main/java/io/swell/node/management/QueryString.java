package io.swell.node.management;

import akka.http.javadsl.model.HttpRequest;
import akka.http.scaladsl.model.IllegalUriException;
import akka.japi.Pair;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The parameters of a request's URL, as in {@code ?replicas=8&for=30m}: another way to give the fields of its body. */
public final class QueryString {

    private QueryString() {}

    /**
     * Reads the parameters into a JSON object, like the fields of a body.
     *
     * @param known the parameters that the route has
     * @throws Refusal if there is another one, or one twice
     */
    public static ObjectNode fields(HttpRequest request, Set<String> known) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        for (Pair<String, String> parameter : parameters(request)) {
            String name = parameter.first();
            if (!known.contains(name)) {
                String rule = known.isEmpty()
                        ? "is not known: this path takes no parameters"
                        : "is not known: parameters are " + String.join(", ", new TreeSet<>(known));
                throw Refusal.badRequest(name.isEmpty() ? "parameter" : name, rule, parameter.second());
            }
            if (fields.has(name)) {
                throw Refusal.badRequest(name, "must be given once", parameter.second());
            }
            fields.set(name, value(parameter.second()));
        }
        return fields;
    }

    private static List<Pair<String, String>> parameters(HttpRequest request) {
        try {
            return request.getUri().query().toList();
        } catch (IllegalUriException _) {
            throw Refusal.badRequest(
                    "query string",
                    "must be such as ?for=30m",
                    request.getUri().rawQueryString().orElse(""));
        }
    }

    /** Whole numbers become numbers; a text such as 007 stays text. */
    private static JsonNode value(String text) {
        return text.matches("0|[1-9]\\d{0,8}")
                ? JsonNodeFactory.instance.numberNode(Integer.parseInt(text))
                : JsonNodeFactory.instance.textNode(text);
    }
}
