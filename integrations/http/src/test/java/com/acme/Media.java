package com.acme;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.swell.replica.RequestContext;
import io.swell.service.Expected;
import io.swell.service.Key;
import io.swell.value.Blob;
import jakarta.validation.constraints.Min;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A service with files, which the tests call. */
@SuppressWarnings("ArrayRecordComponent")
public interface Media {

    record Options(int width, Optional<String> title) {}

    record Job(Blob image, @Min(10) int width, List<String> tags, boolean grey) {}

    record Rendered(byte[] pdf, int pages) {}

    @Expected(status = 400)
    final class NoImage extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoImage() {
            super("that is no image");
        }
    }

    default Blob echo(Blob file) {
        return file;
    }

    default byte[] bytes(byte[] content) {
        return content;
    }

    default String describe(Blob image, Options options, Optional<ByteBuffer> mask) {
        return image + " " + options + " " + mask.map(ByteBuffer::remaining).orElse(-1);
    }

    default String job(Job job) {
        return job.toString();
    }

    default String merge(List<Blob> pages, String title) {
        return title + pages;
    }

    default Rendered render(int size) {
        return new Rendered(new byte[size], 1);
    }

    default Blob named(String name) {
        return Blob.of(new byte[] {'a'}, "text/html").named(name);
    }

    /** Pieces of 64 KiB, each filled with its number. */
    default Stream<Blob> download(int pieces, Optional<Boolean> fails) {
        return IntStream.range(0, pieces + (fails.orElse(false) ? 1 : 0)).mapToObj(number -> {
            if (number == pieces) {
                throw new NoImage();
            }
            byte[] piece = new byte[64 * 1_024];
            Arrays.fill(piece, (byte) number);
            return Blob.of(piece, "application/zip").named("all.zip");
        });
    }

    default Stream<byte[]> letters() {
        return Stream.of(new byte[] {'a'}, new byte[0], new byte[] {'b'});
    }

    default Source<ByteString, NotUsed> source() {
        return Source.from(List.of(ByteString.fromString("a"), ByteString.fromString("b")));
    }

    default String replica(@Key String tenant, Blob file) {
        return RequestContext.current().orElseThrow().replica().toString();
    }

    default String caller() {
        RequestContext request = RequestContext.current().orElseThrow();
        return request.callerName().orElse("nobody") + " " + request.callerHeaders() + " " + request.baggage();
    }
}
