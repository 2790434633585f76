package io.swell.cli.operate;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.DurationText;
import io.swell.shared.text.LogText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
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
    static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    /** Control characters that JSON does not escape, and that terminals obey. */
    private static final Pattern CONTROL = Pattern.compile("[\\x7f-\\x9f]");

    private static final String INCOMPLETE = "the answer is incomplete, or not from a Swell endpoint";

    /**
     * Calls, and prints the response, or each element of a stream as it arrives.
     *
     * @param output gets the bytes of a file in place of its Base64, or else the JSON. It is deleted if the answer breaks off
     */
    public void call(CallBody request, PrintStream out, Optional<Path> output) throws NotDone {
        try (BufferedReader lines = send("call", request);
                OutputFile file = output.map(OutputFile::new).orElse(null)) {
            JsonNode line;
            do {
                line = next(lines);
                JsonNode value = line.has("element") ? line.get("element") : line.get("response");
                if (file != null && value != null) {
                    file.write(
                            line.path("isFile").asBoolean()
                                    ? bytesOf(value)
                                    : (value + "\n").getBytes(StandardCharsets.UTF_8));
                } else if (file == null && (value != null || wholeAnswer)) {
                    out.println(printable(wholeAnswer ? line : Objects.requireNonNull(value)));
                }
            } while (line.has("element")
                    && !out.checkError()); // flushes, and notices a reader such as head that has left
            if (file != null) {
                file.complete();
            }
        } catch (IOException _) {
            throw new NotDone(INCOMPLETE);
        }
    }

    private static byte[] bytesOf(JsonNode file) throws IOException {
        return Objects.requireNonNullElse((file.isObject() ? file.path("bytes") : file).binaryValue(), new byte[0]);
    }

    /** A line with an example of the request, and one of the response. */
    public String examples() throws NotDone {
        JsonNode answer;
        try (BufferedReader lines = send("example", CallBody.of(""))) {
            answer = next(lines);
        } catch (IOException _) {
            throw new NotDone(INCOMPLETE);
        }
        return wholeAnswer
                ? printable(answer)
                : "request   " + printable(answer.path("request")) + "\nresponse  "
                        + printable(answer.path("response"));
    }

    private BufferedReader send(String route, CallBody body) throws NotDone {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        timeout.ifPresent(limit -> query.add("timeout=" + DurationText.of(limit)));
        if (!method.isEmpty()) {
            query.add("method=" + URLEncoder.encode(method, StandardCharsets.UTF_8));
        }
        return new BufferedReader(new InputStreamReader(
                node.call("/deployments/" + deployment + "/" + route + query, body.contentType(), body.bytes()),
                StandardCharsets.UTF_8));
    }

    /** The response, an element of a stream, or its end. */
    private static JsonNode next(BufferedReader lines) throws NotDone, IOException {
        String line = Objects.requireNonNullElse(lines.readLine(), "");
        JsonNode answer = JSON.readTree(line);
        if (answer.has("response") || answer.has("element") || answer.has("end")) {
            return answer;
        }
        String error = answer.path("error").asText(INCOMPLETE);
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
