package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.LogText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A call through the endpoint of a node, and its answer as text for a terminal.
 *
 * @param method of a service; empty for a handler
 * @param timeout empty for the default of the node
 * @param wholeAnswer whether to return the node's JSON as it is
 */
public record OperatorCall(
        NodeConnection node, DeploymentId deployment, String method, Optional<Duration> timeout, boolean wholeAnswer) {

    /** Keeps all digits of a number. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** Control characters that JSON does not escape, and that terminals obey. */
    private static final Pattern CONTROL = Pattern.compile("[\\x7f-\\x9f]");

    /** The handler's response to this request, both as JSON. */
    public String response(String request) throws NotDone {
        JsonNode answer = send("call", request);
        return printable(wholeAnswer ? answer : answer.path("response"));
    }

    /** A line with an example of the request, and one of the response. */
    public String examples() throws NotDone {
        JsonNode answer = send("example", "");
        return wholeAnswer
                ? printable(answer)
                : "request   " + printable(answer.path("request")) + "\nresponse  "
                        + printable(answer.path("response"));
    }

    private JsonNode send(String route, String body) throws NotDone {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        timeout.ifPresent(limit -> query.add("timeout=" + DurationText.of(limit)));
        if (!method.isEmpty()) {
            query.add("method=" + URLEncoder.encode(method, StandardCharsets.UTF_8));
        }
        JsonNode answer;
        try {
            answer = JSON.readTree(node.post("/deployments/" + deployment + "/" + route + query, body));
        } catch (JsonProcessingException e) {
            answer = JSON.missingNode();
        }
        if (answer.has("response")) {
            return answer;
        }
        String error = answer.path("error").asText("the answer is incomplete, or not from a Swell endpoint");
        throw new NotDone(
                error.startsWith("path must be")
                        ? "this node runs a version of Swell that cannot be called with JSON; upgrade it"
                        : LogText.oneLine(error));
    }

    private static String printable(JsonNode value) {
        return CONTROL.matcher(value.toString())
                .replaceAll(found -> Matcher.quoteReplacement(LogText.oneLine(found.group())));
    }
}
