package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.input.BadInput;
import io.swell.shared.input.StrictText;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.Upload;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the body of an HTTP request into a call, by what its headers say: it is JSON, a form, or a file. */
public final class BodyFormat {

    /** Clients send these by default, for JSON and for files alike: curl the form, and {@code fetch} the text. */
    private static final Set<String> DEFAULT_TYPES = Set.of("", "text/plain", "application/x-www-form-urlencoded");

    private static final String FORM = "multipart/form-data";
    private static final int LONGEST_BOUNDARY = 70;

    private final String contentType;
    private final HeaderValue type;
    private final Charset charset;

    /** @throws BadBody if no body of this type can be read */
    public BodyFormat(String contentType) {
        this.contentType = contentType;
        this.type = HeaderValue.parse(contentType);
        this.charset = isJson() || isDefault() || isForm() ? charset(type.parameter("charset")) : UTF_8;
        String boundary = type.parameter("boundary");
        if (isForm() && (boundary.isEmpty() || boundary.length() > LONGEST_BOUNDARY)) {
            throw new BadBody(
                    400, BadInput.describe("Content-Type", "must have a boundary of 1 to 70 characters", contentType));
        }
    }

    private static Charset charset(String name) {
        try {
            return name.isEmpty() ? UTF_8 : Charset.forName(name);
        } catch (IllegalArgumentException _) {
            throw new BadBody(415, BadInput.describe("the charset", "must be a known one, such as UTF-8", name));
        }
    }

    public boolean isForm() {
        return type.value().equals(FORM);
    }

    private boolean isJson() {
        return type.value().equals("application/json")
                || type.value().equals("text/json")
                || type.value().endsWith("+json");
    }

    private boolean isDefault() {
        return DEFAULT_TYPES.contains(type.value());
    }

    /** The {@code Content-Disposition} of an upload and the parameters of its URL, with a character for each byte. */
    public interface FileDetails {
        String disposition();

        Map<String, List<String>> parameters();
    }

    /**
     * The call for a complete body.
     *
     * @throws BadBody if the bytes are not what the headers say
     */
    public JsonCall call(byte[] bytes, int size, FileDetails details, PayloadJson json) {
        if (isJson()) {
            return JsonCall.of(text(bytes, size).orElseThrow(() -> new BadBody(400, notText())));
        } else if (isForm()) {
            return upload(parts(bytes, size), details, "");
        } else if (!isDefault()) {
            return file(bytes, size, details, "");
        }
        Optional<String> text = text(bytes, size);
        String notJson = text.map(it -> it.isBlank() ? "" : json.whyNotJson(it).orElse(""))
                .orElseGet(this::notText);
        return notJson.isEmpty() ? JsonCall.of(text.orElseThrow()) : file(bytes, size, details, notJson);
    }

    /** The call for a body that {@link #isForm}. */
    public JsonCall form(byte[] bytes, int size) {
        return JsonCall.of(new Upload(parts(bytes, size), ""));
    }

    private List<Upload.Item> parts(byte[] bytes, int size) {
        return Multipart.split(bytes, size, type.parameter("boundary")).stream()
                .map(part -> part.item(charset))
                .toList();
    }

    private JsonCall file(byte[] bytes, int size, FileDetails details, String notJson) {
        Upload.Item file = new Upload.Item(
                "",
                size == bytes.length ? bytes : Arrays.copyOf(bytes, size),
                isDefault() && !type.value().equals("text/plain") ? "" : contentType.strip(),
                HeaderValue.parse(details.disposition()).fileName());
        return upload(List.of(file), details, notJson);
    }

    private static JsonCall upload(List<Upload.Item> ofBody, FileDetails details, String notJson) {
        List<Upload.Item> items = new ArrayList<>(ofBody);
        details.parameters().forEach((name, values) -> {
            for (String value : values) {
                items.add(new Upload.Item(
                        HeaderValue.text(name, UTF_8, "the query"),
                        HeaderValue.text(value, UTF_8, "the query").getBytes(UTF_8),
                        "",
                        ""));
            }
        });
        return JsonCall.of(new Upload(items, notJson));
    }

    /** Empty if the bytes are not of the charset. */
    private Optional<String> text(byte[] bytes, int size) {
        return StrictText.of(ByteBuffer.wrap(bytes, 0, size), charset);
    }

    private String notText() {
        return "the body is not valid " + charset + "; name its charset in Content-Type";
    }
}
