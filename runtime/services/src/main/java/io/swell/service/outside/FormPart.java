package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.service.Upload;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One part of a form, and what its headers mean. Each method throws {@link BadBody} if the meaning is unclear.
 *
 * <p>A field's text is in the charset of its part, or else of the form. Names are in UTF-8. A media type with a wildcard is passed on as it is.
 */
final class FormPart {

    private static final Pattern FOLD = Pattern.compile("\r?\n(?=[ \t])");

    private final Map<String, String> headers = new HashMap<>();
    private final byte[] content;

    /** @param head the lines of its headers, with a character for each byte */
    FormPart(String head, byte[] content) {
        this.content = content;
        for (String line : FOLD.matcher(head).replaceAll("").split(head.endsWith("\r\n") ? "\r\n" : "\n", -1)) {
            if (!line.isEmpty()) {
                add(line);
            }
        }
    }

    private void add(String line) {
        String[] header = line.split(":", 2);
        if (header.length < 2) {
            throw refusal(400, "a header", "must be a name, a colon and a value", line);
        }
        String name = header[0].strip().toLowerCase(Locale.ROOT);
        String earlier = headers.put(name, header[1].strip());
        if (name.startsWith("content-") && earlier != null && !earlier.equals(header(name))) {
            throw refusal(400, "a header", "must be given once", line);
        }
    }

    private String header(String name) {
        return headers.getOrDefault(name, "");
    }

    Upload.Item item(Charset ofForm) {
        HeaderValue disposition = HeaderValue.parse(header("content-disposition"));
        String name = disposition.decoded("name");
        if (name.isEmpty()) {
            throw new BadBody(400, "each part of a form must have Content-Disposition: form-data, with a name");
        }
        String fileName = disposition.fileName();
        requirePlainContent();
        // Mail libraries repeat the file's name here, and a media type has only ASCII.
        String type = header("content-type")
                .replaceAll("(?i);\\s*+name=(\"[^\"]*+\"|[^;]*+)", "")
                .replace('\t', ' ');
        return new Upload.Item(name, content, fileName.isEmpty() ? typeOfField(type, ofForm) : type, fileName);
    }

    /** Only the replica knows whether a part is text, so the form's charset travels in the part's media type. */
    private static String typeOfField(String written, Charset ofForm) {
        HeaderValue type = HeaderValue.parse(written);
        if (type.value().startsWith("multipart/")) {
            throw refusal(415, "Content-Type", "must not be multipart: send each file as a part of its own", written);
        }
        boolean inherits = (written.isEmpty() || type.value().startsWith("text/"))
                && type.parameter("charset").isEmpty()
                && !ofForm.equals(UTF_8);
        return inherits ? (written.isEmpty() ? "text/plain" : written) + "; charset=" + ofForm : written;
    }

    private void requirePlainContent() {
        if (header("content-encoding").matches("(?i).*(gzip|deflate|compress|br|zstd).*")) {
            throw refusal(
                    415, "Content-Encoding", "must be left out: compress the whole body", header("content-encoding"));
        }
        String encoding = header("content-transfer-encoding");
        if (!encoding.matches("(?i)|7bit|8bit|binary")) {
            throw refusal(
                    415,
                    "Content-Transfer-Encoding",
                    "must be binary, 8bit or 7bit: send the bytes as they are",
                    encoding);
        }
    }

    private static BadBody refusal(int status, String what, String rule, String value) {
        return new BadBody(status, BadInput.describe(what + " of a part", rule, value));
    }
}
