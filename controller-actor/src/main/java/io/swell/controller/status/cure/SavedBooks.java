package io.swell.controller.status.cure;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.Part;
import io.swell.shared.text.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The form in which {@link CaseBook}s are saved for the next controller: the format's number, and then each deployment's name and book.
 * In format 2 a book is JSON with codes and numbers. Format 1 has finished sentences.
 */
final class SavedBooks {

    private static final byte FORMAT = 2;

    /** All are saved in one message. Further deployments begin anew under the next controller. */
    private static final int MOST_BYTES = 64 * 1_024;

    private static final ObjectReader READER = Json.MAPPER
            .readerFor(CaseBook.Saved.class)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    // Jackson examines a class when it first writes it. In an overloaded pod, that would hold up the controller for
    // many seconds.
    static {
        UsualRoutes.Usual usual = new UsualRoutes.Usual(0.1, 0.2, 0);
        write(Map.of(new DeploymentId("any"), CaseBook.of(new CaseBook.Saved(0, List.of(), Map.of("any", usual)))));
    }

    private SavedBooks() {}

    static byte[] write(Map<DeploymentId, CaseBook> books) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            for (Map.Entry<DeploymentId, CaseBook> book : books.entrySet()) {
                if (out.size() < MOST_BYTES) {
                    byte[] json = Json.MAPPER.writeValueAsBytes(book.getValue().saved());
                    out.writeUTF(book.getKey().name());
                    out.writeInt(json.length);
                    out.write(json);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws IOException if the bytes are damaged or have a later format */
    static Map<DeploymentId, CaseBook> read(byte[] saved) throws IOException {
        Map<DeploymentId, CaseBook> books = new LinkedHashMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(saved))) {
            byte format = in.readByte();
            if (format != 1 && format != FORMAT) {
                throw new IOException("unknown format " + format);
            }
            while (in.available() > 0) {
                DeploymentId deployment = new DeploymentId(in.readUTF());
                CaseBook.Saved book = format == 1 ? readWorded(in) : READER.readValue(in.readNBytes(in.readInt()));
                books.put(deployment, CaseBook.of(book));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e);
        }
        return books;
    }

    private static CaseBook.Saved readWorded(DataInputStream in) throws IOException {
        int connectionsOfNode = in.readInt();
        List<Peak> peaks = new ArrayList<>();
        for (int count = in.readInt(); peaks.size() < count; ) {
            Map<String, String> settings = new LinkedHashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                settings.put(in.readUTF(), in.readUTF());
            }
            Remedy remedy = new Remedy.Worded(
                    Part.ofWords(in.readUTF()), Relief.valueOf(in.readUTF()), settings, in.readInt(), in.readUTF());
            peaks.add(new Peak(in.readUTF(), in.readInt(), in.readDouble(), in.readLong(), Optional.empty(), remedy));
        }
        return new CaseBook.Saved(connectionsOfNode, peaks, Map.of());
    }
}
