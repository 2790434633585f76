package io.swell.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends the one response to a request, in the form that the client accepts. It runs on its connection's thread. */
final class Responder {

    /** The header {@code Date} in one second. */
    private record Stamp(long second, String text) {}

    /** Longer responses are compressed on another thread, since all connections of this one would wait. */
    private static final int LONGEST_COMPRESSED_HERE = 64 * 1_024;

    private static volatile Stamp stamp = new Stamp(0, "");

    private final Connection connection;
    private final HttpRequest request;
    private final Exchange.Shared shared;
    private final String requestId;
    private final Runnable whenOver;

    /** 0 until the response begins. */
    private int status;

    /** @param whenOver runs once, when the response begins or the client has left */
    Responder(Connection connection, HttpRequest request, Exchange.Shared shared, String requestId, Runnable whenOver) {
        this.connection = connection;
        this.request = request;
        this.shared = shared;
        this.requestId = requestId;
        this.whenOver = whenOver;
    }

    boolean isOver() {
        return status != 0;
    }

    int status() {
        return status;
    }

    Accepted accepted() {
        return Accepted.of(request.headers(), HttpHeaderNames.ACCEPT);
    }

    void sendResult(SplitJson value) {
        if (value.kind() == BinaryKind.NONE) {
            sendText(head(200, Accepted.JSON), value.json());
        } else if (accepted().takesAsFile(value.kind(), value.mediaType(), List.of(Accepted.JSON))) {
            send(headOfFile(value.mediaType(), value.fileName()), value.bytes());
        } else {
            HttpResponse head = head(200, Accepted.JSON);
            head.headers().add(HttpHeaderNames.VARY, "Accept");
            sendText(head, value.json());
        }
    }

    /** Does nothing if the response has begun. */
    void fail(Problem problem) {
        if (!isOver()) {
            HttpResponse head = head(problem.status, Problem.MEDIA_TYPE);
            problem.headers.forEach(head.headers()::set);
            sendNow(head, line(problem.json(requestId)));
        }
    }

    void sendText(HttpResponse head, String text) {
        send(head, line(text));
    }

    /** The line break at the end is for terminals. */
    private static byte[] line(String text) {
        return (text + "\n").getBytes(UTF_8);
    }

    private void send(HttpResponse head, byte[] body) {
        if (body.length < Gzip.SHORTEST || !markCompressed(head)) {
            sendNow(head, body);
        } else if (body.length <= LONGEST_COMPRESSED_HERE) {
            sendNow(head, new Gzip().add(List.of(body), true));
        } else {
            var _ = CompletableFuture.supplyAsync(() -> new Gzip().add(List.of(body), true), shared.executor())
                    .whenCompleteAsync(
                            (compressed, failure) -> {
                                if (failure != null) {
                                    fail(Problem.of(failure));
                                } else if (!isOver()) {
                                    sendNow(head, compressed);
                                }
                            },
                            connection);
        }
    }

    /** Whether the body is to be compressed; the head then says so. */
    boolean markCompressed(HttpResponse head) {
        if (!shared.settings().compresses() || !Gzip.helps(head.headers().get(HttpHeaderNames.CONTENT_TYPE))) {
            return false;
        }
        head.headers().add(HttpHeaderNames.VARY, "Accept-Encoding");
        boolean isTaken =
                Accepted.of(request.headers(), HttpHeaderNames.ACCEPT_ENCODING).takesGzip();
        if (isTaken) {
            head.headers().set(HttpHeaderNames.CONTENT_ENCODING, "gzip");
        }
        return isTaken;
    }

    private void sendNow(HttpResponse head, byte[] body) {
        if (connection.reserve(body)) {
            over(head.status().code());
            connection.send(request, head, body);
        } else {
            fail(Problem.failure(
                    503, "other responses take this node's memory for bodies (swell.http.max-buffered-size)"));
        }
    }

    /** Sends the head of a response of unknown length. */
    void beginStream(HttpResponse head) {
        head.headers()
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Accel-Buffering", "no"); // nginx would hold elements back
        over(200);
        connection.beginStream(request, head);
    }

    /** The connection has closed. */
    void abandon() {
        if (!isOver()) {
            over(HttpMeters.CLIENT_CLOSED);
        }
    }

    private void over(int sent) {
        status = sent;
        shared.meters().responded(sent);
        whenOver.run();
    }

    HttpResponse head(int code, String mediaType) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code));
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, mediaType)
                .set(HttpHeaderNames.DATE, date())
                .set(CallHeaders.REQUEST_ID, requestId)
                .set("X-Content-Type-Options", "nosniff");
        shared.guard().share(request.headers(), head.headers());
        return head;
    }

    /** A file may be what a caller has uploaded, so a browser must not run its scripts. Viewers of PDF do not work in a sandbox. */
    HttpResponse headOfFile(String mediaType, String fileName) {
        HttpResponse head = head(200, mediaType);
        head.headers().add(HttpHeaderNames.VARY, "Accept");
        if (!mediaType.equals("application/pdf")) {
            head.headers().set(HttpHeaderNames.CONTENT_SECURITY_POLICY, "sandbox");
        }
        if (!fileName.isEmpty()) {
            head.headers().set(HttpHeaderNames.CONTENT_DISPOSITION, disposition(fileName));
        }
        return head;
    }

    /** RFC 6266: a name in plain ASCII for all clients, and the exact one for those that read it. */
    private static String disposition(String fileName) {
        String plain = fileName.replaceAll("[^ -~]|[\"%;]", "_");
        String exact = URLEncoder.encode(fileName, UTF_8).replace("+", "%20").replace("*", "%2A");
        return "attachment; filename=\"" + plain + '"' + (plain.equals(fileName) ? "" : "; filename*=UTF-8''" + exact);
    }

    private static String date() {
        Instant now = Instant.now();
        Stamp last = stamp;
        if (last.second() != now.getEpochSecond()) {
            last = new Stamp(now.getEpochSecond(), DateFormatter.format(Date.from(now)));
            stamp = last;
        }
        return last.text();
    }
}
