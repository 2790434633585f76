package io.swell.cli.operate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.shared.input.BadInput;
import io.swell.value.Blob;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The request of {@code swell call}: JSON, or a form with files and a field for each member of the JSON. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record CallBody(String contentType, byte[] bytes) {

    private static final int MOST_FILE_BYTES = 8 << 20;

    public static CallBody of(String json) {
        return new CallBody("application/json", json.getBytes(UTF_8));
    }

    /**
     * A form.
     *
     * @param json an object with the other arguments, or null as text
     * @param files each as {@code NAME=PATH}
     * @throws BadInput if one of them cannot be used
     */
    public static CallBody of(String json, List<String> files) {
        String boundary = UUID.randomUUID().toString();
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        JsonNode members = members(json);
        members.fieldNames()
                .forEachRemaining(name -> addPart(
                        form,
                        boundary,
                        "name=" + quoted(name),
                        "application/json",
                        members.get(name).toString().getBytes(UTF_8)));
        for (String file : files) {
            String[] both = file.split("=", 2);
            if (both.length < 2 || both[0].isEmpty()) {
                throw BadInput.of("--file", "must be a parameter's name and a path, such as image=photo.png", file);
            }
            byte[] content = read(both[1], MOST_FILE_BYTES - form.size());
            String fileName = String.valueOf(Path.of(both[1]).getFileName());
            String type = Objects.requireNonNullElse(URLConnection.guessContentTypeFromName(fileName), Blob.ANY_TYPE);
            addPart(form, boundary, "name=" + quoted(both[0]) + "; filename=" + quoted(fileName), type, content);
        }
        form.writeBytes(("--" + boundary + "--\r\n").getBytes(UTF_8));
        return new CallBody("multipart/form-data; boundary=" + boundary, form.toByteArray());
    }

    private static JsonNode members(String json) {
        try {
            JsonNode members = OperatorCall.JSON
                    .reader()
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(json);
            if (members.isObject() || members.isNull()) {
                return members;
            }
        } catch (JsonProcessingException _) {
            // refused below
        }
        throw BadInput.of("JSON", "must be an object with the other arguments beside --file", json);
    }

    private static byte[] read(String path, int mostBytes) {
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            byte[] content = in.readNBytes(Math.max(0, mostBytes) + 1);
            if (content.length > mostBytes) {
                throw BadInput.of("--file", "must have at most 8 MiB, together with the others", path);
            }
            return content;
        } catch (IOException | InvalidPathException _) {
            throw BadInput.of("--file", "must name a file that can be read", path);
        }
    }

    private static void addPart(
            ByteArrayOutputStream form, String boundary, String names, String type, byte[] content) {
        form.writeBytes(("--" + boundary + "\r\nContent-Disposition: form-data; " + names + "\r\nContent-Type: " + type
                        + "\r\n\r\n")
                .getBytes(UTF_8));
        form.writeBytes(content);
        form.writeBytes("\r\n".getBytes(UTF_8));
    }

    /** As browsers write it. */
    private static String quoted(String name) {
        return '"' + name.replace("\"", "%22").replace("\r", "%0D").replace("\n", "%0A") + '"';
    }
}
