package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.swell.service.outside.JsonStream;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.protocol.service.SplitJson;
import io.swell.shared.text.LogText;
import io.swell.value.Blob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Writes a stream to a connection, and asks for more only as the client reads. Elements that arrive together are written together.
 * Its state belongs to the connection's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which cancels the stream
final class StreamResponse implements Flow.Subscriber<SplitJson> {

    private enum Format {
        /** Server-sent events. */
        EVENTS,
        LINES,
        /** The pieces of a file. Its head waits for the first one, which has the media type. */
        FILE
    }

    private static final String EVENTS_TYPE = "text/event-stream";
    private static final String LINES_TYPE = "application/x-ndjson";

    /** Elements are requested so that about this much is under way, judging by the size of the last ones. */
    private static final int WINDOW_BYTES = 32 * 1_024;

    private static final int MOST_UNDER_WAY = 64;

    /** Proxies close a connection that is silent for 30 to 60 s. */
    private static final long HEARTBEAT_NANOS = Duration.ofSeconds(15).toNanos();

    private final Connection connection;
    private final Responder responder;
    private final Format format;
    private final String requestId;
    private List<byte[]> unwritten = new ArrayList<>();
    private @Nullable Gzip gzip;
    private String fileName = "";

    /** Elements that are requested, and not yet in the socket. */
    private int underWay;

    private Flow.@Nullable Subscription subscription;
    private boolean isOver;
    private boolean hasFailed;

    private StreamResponse(Connection connection, Responder responder, Format format, String requestId) {
        this.connection = connection;
        this.responder = responder;
        this.format = format;
        this.requestId = requestId;
    }

    static StreamResponse start(JsonStream elements, Connection connection, Responder responder, String requestId) {
        Accepted accepted = responder.accepted();
        Format format =
                accepted.takesAsFile(elements.kind(), Blob.ANY_TYPE, List.of(LINES_TYPE, EVENTS_TYPE, Accepted.JSON))
                        ? Format.FILE
                        : accepted.prefers(EVENTS_TYPE, LINES_TYPE) ? Format.EVENTS : Format.LINES;
        StreamResponse response = new StreamResponse(connection, responder, format, requestId);
        if (format != Format.FILE) {
            response.begin(responder.head(200, format == Format.EVENTS ? EVENTS_TYPE : LINES_TYPE));
        }
        elements.read(element -> element, thrown -> Problem.of(OutsideReply.ExpectedException.in(thrown)))
                .subscribe(response);
        return response;
    }

    private void begin(HttpResponse head) {
        gzip = responder.markCompressed(head) ? new Gzip() : null;
        responder.beginStream(head);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        connection.execute(() -> {
            subscription = given;
            if (isOver) {
                given.cancel();
            } else {
                fillWindow(1);
            }
        });
    }

    @Override
    public void onNext(SplitJson element) {
        connection.execute(() -> {
            if (isOver) {
                return;
            } else if (!responder.isOver()) {
                fileName = element.fileName();
                begin(responder.headOfFile(element.mediaType(), fileName));
            } else if (format == Format.FILE
                    && !element.fileName().isEmpty()
                    && !element.fileName().equals(fileName)) {
                fail(Problem.failure(500, "the stream has several files; ask for " + LINES_TYPE));
                return;
            }
            unwritten.add(bytesOf(element));
            if (unwritten.size() == 1) {
                connection.execute(this::writeElements);
            }
        });
    }

    private byte[] bytesOf(SplitJson element) {
        return switch (format) {
            case EVENTS -> ("data: " + element.json() + "\n\n").getBytes(UTF_8);
            case LINES -> (element.json() + "\n").getBytes(UTF_8);
            case FILE -> element.bytes();
        };
    }

    private void writeElements() {
        int elements = unwritten.size();
        if (elements > 0 && !isOver) {
            int average = 1 + unwritten.stream().mapToInt(bytes -> bytes.length).sum() / elements;
            write("", false).addListener(written -> {
                underWay -= elements;
                fillWindow(Math.clamp(WINDOW_BYTES / average, 1, MOST_UNDER_WAY));
            });
        }
    }

    private void fillWindow(int elements) {
        int missing = elements - underWay;
        if (missing > 0 && !isOver && subscription != null) {
            underWay = elements;
            subscription.request(missing);
        }
    }

    /** Writes the elements that have arrived, and then the text. */
    private ChannelFuture write(String text, boolean isLast) {
        List<byte[]> pieces = unwritten;
        unwritten = new ArrayList<>();
        pieces.add(text.getBytes(UTF_8));
        return connection.write(
                gzip == null
                        ? Unpooled.wrappedBuffer(pieces.toArray(byte[][]::new))
                        : Unpooled.wrappedBuffer(gzip.add(pieces, isLast)));
    }

    @Override
    public void onComplete() {
        connection.execute(() -> {
            if (!responder.isOver()) {
                begin(responder.headOfFile(Blob.ANY_TYPE, ""));
            }
            end(format == Format.EVENTS ? "event: end\ndata: null\n\n" : "", true);
        });
    }

    @Override
    public void onError(Throwable failure) {
        connection.execute(() -> fail(Problem.of(failure)));
    }

    /** Only events can say that they have failed. Any other response stays incomplete, so that no reader takes it for whole. */
    void fail(Problem problem) {
        if (isOver) {
            return;
        } else if (subscription != null) {
            subscription.cancel();
        }
        if (!responder.isOver()) {
            isOver = true;
            responder.fail(problem);
            return;
        }
        hasFailed = true;
        switch (format) {
            case EVENTS -> end("event: error\ndata: " + problem.json(requestId) + "\n\n", true);
            case LINES -> end("{\"error\":" + problem.json(requestId) + "}\n", false);
            case FILE -> {
                Server.LOG.info(
                        "A download was cut off requestId={} cause={}",
                        requestId,
                        LogText.quoted(problem.json(requestId)));
                end("", false);
            }
        }
    }

    boolean hasFailed() {
        return hasFailed;
    }

    private void end(String text, boolean isComplete) {
        if (!isOver) {
            isOver = true;
            ChannelFuture last = write(text, isComplete);
            if (!isComplete) {
                releaseGzip();
            }
            gzip = null;
            last.addListener(written -> {
                if (isComplete) {
                    connection.end(LastHttpContent.EMPTY_LAST_CONTENT);
                } else {
                    connection.abort();
                }
            });
        }
    }

    private void releaseGzip() {
        if (gzip != null) {
            gzip.abandon();
            gzip = null;
        }
    }

    /** Nothing was written for this long. Readers of events skip comments; not all readers of lines would skip an empty one. */
    void waits(long nanos) {
        if (format == Format.EVENTS && nanos >= HEARTBEAT_NANOS && unwritten.isEmpty() && !isOver) {
            write(":\n\n", false);
        }
    }

    /** The client has gone. */
    void cancel() {
        if (!isOver && subscription != null) {
            subscription.cancel();
        }
        isOver = true;
        releaseGzip();
    }
}
