package io.swell.cli.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.shared.text.Json;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recovers a program's lines from the log file of its container. Docker wraps each line in JSON; containerd and CRI-O put time,
 * stream and a flag before it. All of them split long lines.
 */
final class ContainerLines {

    /** The flag is P for a part that the next line of the same stream continues, and F for the last one. */
    private static final Pattern CRI = Pattern.compile("\\d{4}-\\S++ (stdout|stderr) ([PF])(?: |$)");

    /** In bytes. Docker ends a line with a line feed, and a part without; log shippers may leave it out of both. */
    private static final int DOCKER_PART = 16 * 1_024;

    private final int longest;
    private final Map<String, String> unfinished = new HashMap<>();

    /** @param longest in characters; the rest of a line is ignored */
    ContainerLines(int longest) {
        this.longest = longest;
    }

    /** The program's line, stripped, or an empty text if it has not ended yet. A line of any other file is only stripped. */
    String unwrap(String line) {
        Matcher cri = CRI.matcher(line);
        if (cri.lookingAt()) {
            return join(cri.group(1), line.substring(cri.end()), cri.group(2).equals("P"));
        }
        if (line.startsWith("{") && line.contains("\"log\"")) {
            try {
                JsonNode fields = Json.MAPPER.readTree(line);
                String text = fields.path("log").textValue();
                if (text != null && fields.has("stream")) {
                    boolean isPart =
                            !text.endsWith("\n") && text.getBytes(StandardCharsets.UTF_8).length >= DOCKER_PART;
                    return join(fields.path("stream").asText().equals("stderr") ? "stderr" : "stdout", text, isPart);
                }
            } catch (JsonProcessingException _) {
                // not Docker's, so the formats of servers get the line as it is
            }
        }
        return line.strip();
    }

    private String join(String stream, String text, boolean isPart) {
        String whole = Objects.requireNonNullElse(unfinished.remove(stream), "") + text;
        if (isPart) {
            unfinished.put(stream, whole.substring(0, Math.min(whole.length(), longest)));
            return "";
        }
        return whole.strip();
    }
}
