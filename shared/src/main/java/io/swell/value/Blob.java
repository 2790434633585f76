package io.swell.value;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a file, with its media type and name. Over HTTP, an argument of this type is an upload and a result is a download.
 * A stream of blobs is one download in pieces, whose first piece gives the media type and the name.
 *
 * <pre>{@code
 * public Blob thumbnail(Blob image, int width) {
 *     return Blob.of(scale(image.bytes(), width), "image/png").named("thumbnail.png");
 * }
 * }</pre>
 *
 * @param bytes not copied, so do not change them afterwards
 * @param mediaType such as {@code image/png}. For an upload it is what the caller claims, which may be a range of types
 * @param fileName empty for none. It has no folder and no control character, and at most 255 characters
 */
@SuppressWarnings("ArrayRecordComponent") // a copy of megabytes for each access would cost more than the call
public record Blob(
        @JsonProperty("bytes") byte[] bytes,

        @JsonProperty(value = "mediaType", defaultValue = Blob.ANY_TYPE)
        String mediaType,

        @JsonProperty("fileName") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String fileName) {

    /** The media type of bytes whose type is not known. */
    public static final String ANY_TYPE = "application/octet-stream";

    private static final Pattern MEDIA_TYPE =
            Pattern.compile("[\\w!#$&^.+*-]{1,127}/[\\w!#$&^.+*-]{1,127}( {0,8};[ -~]{0,255})?");
    private static final Pattern FILE_NAME = Pattern.compile("(?!\\.\\.?$)[^/\\\\\\p{Cc}\\p{Zl}\\p{Zp}]{0,255}");

    /** @throws IllegalArgumentException if the media type or the file name breaks its rule */
    public Blob {
        Objects.requireNonNull(bytes, "bytes must not be null");
        mediaType = Objects.requireNonNullElse(mediaType, ANY_TYPE);
        fileName = Objects.requireNonNullElse(fileName, "");
        if (!MEDIA_TYPE.matcher(mediaType).matches()) {
            throw new IllegalArgumentException("the media type must be such as image/png");
        }
        if (!FILE_NAME.matcher(fileName).matches()) {
            throw new IllegalArgumentException(
                    "the file name must have no folder and no control character, and at most 255 characters");
        }
    }

    /** Bytes of an unknown type, or a further piece of a download. */
    public static Blob of(byte[] bytes) {
        return of(bytes, ANY_TYPE);
    }

    public static Blob of(byte[] bytes, String mediaType) {
        return new Blob(bytes, mediaType, "");
    }

    /** The same bytes with a file name, under which a browser saves them. */
    public Blob named(String name) {
        return new Blob(bytes, mediaType, name);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Blob that
                && Arrays.equals(bytes, that.bytes)
                && mediaType.equals(that.mediaType)
                && fileName.equals(that.fileName);
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(bytes), mediaType, fileName);
    }

    @Override
    public String toString() {
        return "Blob[" + (fileName.isEmpty() ? "" : fileName + ", ") + mediaType + ", " + bytes.length + " bytes]";
    }
}
