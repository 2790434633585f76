package io.swell.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.swell.handle.RequestFailure;
import io.swell.service.outside.BadBody;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Why a request has failed: its status, and a problem document (RFC 9457). */
@SuppressWarnings("serial") // never serialized
final class Problem extends RuntimeException {

    static final String MEDIA_TYPE = "application/problem+json";

    final int status;

    @SuppressWarnings("UndefinedEquals") // only listed, never looked up
    final Map<CharSequence, String> headers = new LinkedHashMap<>();

    private final boolean isRetryable;
    private OutsideReply.@Nullable ExpectedException threw;

    private Problem(int status, String detail, boolean isRetryable) {
        super(detail, null, false, false);
        this.status = status;
        this.isRetryable = isRetryable;
        if (status == 503) {
            headers.put(HttpHeaderNames.RETRY_AFTER, "1");
        }
    }

    /** User code has not run. */
    static Problem refusal(int status, String detail) {
        return new Problem(status, detail, status == 408 || status >= 502);
    }

    /** The same for a wrong value, which is shortened. */
    static Problem refusal(int status, String name, String rule, @Nullable Object value) {
        return refusal(status, BadInput.describe(name, rule, value));
    }

    /** User code may have run. */
    static Problem failure(int status, String detail) {
        return new Problem(status, detail, false);
    }

    /** An exception that is an answer. */
    static Problem of(OutsideReply.ExpectedException threw) {
        Problem problem = failure(threw.status(), threw.message());
        problem.threw = threw;
        return problem;
    }

    static Problem of(Throwable thrown) {
        Throwable cause =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (cause instanceof Problem problem) {
            return problem;
        } else if (cause instanceof RequestFailure failure) {
            return ofCall(failure);
        } else if (cause instanceof BadBody bad) {
            return refusal(bad.status(), bad.why());
        }
        Server.LOG.error("A request over HTTP failed unexpectedly", cause);
        return failure(500, "the node failed; its log has the cause");
    }

    private static Problem ofCall(RequestFailure call) {
        if (call.failure() instanceof HandlerFailed failed) {
            return ofHandler(failed);
        }
        int status = switch (call.kind()) {
            case TIMEOUT -> 504;
            case REPLICA_LOST -> 502;
            default -> 503;
        };
        Problem problem = new Problem(status, detail(call.failure()), call.isRetryable());
        call.retryAfter().ifPresent(time -> problem.with(HttpHeaderNames.RETRY_AFTER, wholeSeconds(time)));
        return problem;
    }

    /** Why no replica runs is for operators: it may quote the exception of a failed start. */
    private static String detail(RequestOutcome.Failure failure) {
        if (failure instanceof RequestOutcome.NotRunning stopped) {
            return "deployment " + stopped.deployment() + " cannot be called at this node now; swell status says why";
        } else if (failure instanceof RequestOutcome.Expired late && !late.why().isEmpty()) {
            return new RequestOutcome.Expired(late.deployment(), late.timeout(), late.begun(), "swell status says why")
                    .message();
        }
        return failure.message();
    }

    /** The message of an exception that the service does not declare is not for callers: it may quote queries or secrets. */
    private static Problem ofHandler(HandlerFailed failed) {
        return switch (failed.errorType()) {
            case HandlerFailed.TRY_AGAIN -> refusal(503, failed.message());
            case HandlerFailed.REQUEST_TOO_LARGE -> refusal(413, failed.message());
            case HandlerFailed.REPLICA_STOPPED -> failure(502, failed.message());
            case HandlerFailed.RESPONSE_UNSENDABLE -> // may quote the exception of a getter
                failure(
                        500,
                        "the response of deployment " + failed.deployment()
                                + " cannot be sent; the log of its replica's node says why");
            case HandlerFailed.REQUEST_UNSENDABLE,
                    HandlerFailed.REQUEST_UNREADABLE,
                    HandlerFailed.RESPONSE_TOO_LARGE,
                    HandlerFailed.RESPONSE_UNREADABLE -> failure(500, failed.message());
            default ->
                failure(
                        500,
                        "the handler of deployment " + failed.deployment() + " failed with " + failed.errorType()
                                + "; the log of its replica's node has the message");
        };
    }

    private static String wholeSeconds(Duration time) {
        return Long.toString(Math.max(1, time.plusMillis(999).toSeconds()));
    }

    Problem with(CharSequence header, String value) {
        headers.put(header, value);
        return this;
    }

    /** The document, in one line. */
    String json(String requestId) {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("title", HttpResponseStatus.valueOf(status).reasonPhrase())
                .put("status", status)
                .put("detail", getMessage())
                .put("requestId", requestId)
                .put("retryable", isRetryable);
        if (threw != null) {
            document.put("exception", threw.type()).putRawValue("fields", new RawValue(threw.fields()));
        }
        return document.toString();
    }
}
