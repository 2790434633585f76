package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Writes a stream to a connection, and asks for more only as the client reads. Elements that arrive together are written together.
 * Its state belongs to the connection's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which cancels the stream
final class StreamResponse implements Flow.Subscriber<String> {

    enum Format {
        /** Server-sent events. */
        EVENTS("text/event-stream", "data: ", "\n\n"),
        LINES("application/x-ndjson", "", "\n");

        final String mediaType;
        private final String before;
        private final String after;

        Format(String mediaType, String before, String after) {
            this.mediaType = mediaType;
            this.before = before;
            this.after = after;
        }

        /** The one that is named first: generated clients accept all that the OpenAPI document lists. */
        static Format of(String accept) {
            String beforeLines = accept.toLowerCase(Locale.ROOT).split(LINES.mediaType, 2)[0];
            return beforeLines.contains(EVENTS.mediaType) ? EVENTS : LINES;
        }
    }

    /** Elements are requested so that about this much is under way, judging by the size of the last ones. */
    private static final int WINDOW_CHARS = 32 * 1_024;

    private static final int MOST_UNDER_WAY = 64;

    /** Proxies close a connection that is silent for 30 to 60 s. */
    private static final long HEARTBEAT_NANOS = Duration.ofSeconds(15).toNanos();

    private final Connection connection;
    private final Format format;
    private final String requestId;
    private StringBuilder unwritten = new StringBuilder();
    private int unwrittenElements;

    /** Elements that are requested, and not yet in the socket. */
    private int underWay;

    private Flow.@Nullable Subscription subscription;
    private boolean isOver;

    StreamResponse(Connection connection, Format format, String requestId) {
        this.connection = connection;
        this.format = format;
        this.requestId = requestId;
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
    public void onNext(String element) {
        connection.execute(() -> {
            unwritten.append(format.before).append(element).append(format.after);
            if (unwrittenElements++ == 0) {
                connection.execute(this::writeElements);
            }
        });
    }

    private void writeElements() {
        int elements = unwrittenElements;
        int chars = unwritten.length();
        if (elements > 0 && !isOver) {
            write("").addListener(written -> {
                underWay -= elements;
                fillWindow(Math.max(1, Math.min(MOST_UNDER_WAY, WINDOW_CHARS / (chars / elements))));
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
    private ChannelFuture write(String text) {
        byte[] bytes = unwritten.append(text).toString().getBytes(UTF_8);
        unwritten = new StringBuilder();
        unwrittenElements = 0;
        return connection.write(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public void onComplete() {
        connection.execute(() -> end(format == Format.EVENTS ? "event: end\ndata: null\n\n" : "", true));
    }

    @Override
    public void onError(Throwable failure) {
        connection.execute(() -> fail(Problem.of(failure)));
    }

    /** A reader of lines could take the problem for an element, so its response also stays incomplete. */
    void fail(Problem problem) {
        if (!isOver && subscription != null) {
            subscription.cancel();
        }
        if (format == Format.EVENTS) {
            end("event: error\ndata: " + problem.json(requestId) + "\n\n", true);
        } else {
            end("{\"error\":" + problem.json(requestId) + "}\n", false);
        }
    }

    private void end(String text, boolean isComplete) {
        if (!isOver) {
            isOver = true;
            write(text).addListener(written -> {
                if (isComplete) {
                    connection.end(LastHttpContent.EMPTY_LAST_CONTENT);
                } else {
                    connection.abort();
                }
            });
        }
    }

    /** Nothing was written for this long. Readers of events skip comments; not all readers of lines would skip an empty one. */
    void waits(long nanos) {
        if (format == Format.EVENTS && nanos >= HEARTBEAT_NANOS && unwrittenElements == 0 && !isOver) {
            write(":\n\n");
        }
    }

    /** The client has gone. */
    void cancel() {
        if (!isOver && subscription != null) {
            subscription.cancel();
        }
        isOver = true;
    }
}
