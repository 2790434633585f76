package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Data that accompanies a request from its caller to the handler, and into the calls that the handler makes.
 *
 * @param requestId names the request in logs and failures
 * @param traceparent its place in a trace, as W3C Trace Context writes it; empty for none
 * @param tracestate data of tracing systems in addition; empty for none
 * @param method of a service; empty for a call of a handler
 * @param baggage texts of the application, within the limits of {@link Baggage}
 * @param caller the client of an HTTP port for which the call is made
 * @param thread the context of the thread that has made the call
 */
public record CallContext(
        String requestId,
        String traceparent,
        String tracestate,
        String method,
        Map<String, String> baggage,
        OutsideCaller caller,
        ThreadContext thread) {

    /** For a call without a context. */
    public static final CallContext NONE = new CallContext("", "", "");

    /** As in {@code 00-TRACE_ID-PARENT_ID-FLAGS}. */
    private static final int TRACE_ID_BEGIN = 3;

    private static final int TRACE_ID_END = 35;
    private static final Pattern ID = Pattern.compile("[!-~]{1,128}");
    private static final ThreadLocal<@Nullable CallContext> CURRENT = new ThreadLocal<>();

    public CallContext(String requestId, String traceparent, String tracestate) {
        this(requestId, traceparent, tracestate, "", Map.of(), OutsideCaller.NONE, ThreadContext.NONE);
    }

    /** For a call that this thread makes. */
    CallContext fromThisThread() {
        ThreadContext own = ThreadContext.currentOr(thread);
        return own.equals(thread)
                ? this
                : new CallContext(requestId, traceparent, tracestate, method, baggage, caller, own);
    }

    public CallContext withTrace(String parent, String state) {
        return new CallContext(requestId, parent, state, method, baggage, caller, thread);
    }

    public CallContext withCaller(OutsideCaller other) {
        return new CallContext(requestId, traceparent, tracestate, method, baggage, other, thread);
    }

    public CallContext withMethod(String other) {
        return other.equals(method)
                ? this
                : new CallContext(requestId, traceparent, tracestate, other, baggage, caller, thread);
    }

    public CallContext withBaggage(Map<String, String> other) {
        return new CallContext(requestId, traceparent, tracestate, method, other, caller, thread);
    }

    /** The bytes of its texts that can be long, in a message to another node. */
    public int bytes() {
        return Baggage.bytesOf(baggage) + Baggage.bytesOf(caller.headers()) + Baggage.bytesOf(thread.toWire());
    }

    /** What is called, as in {@code search.find}. */
    public String target(DeploymentId deployment) {
        return method.isEmpty() ? deployment.name() : deployment + "." + method;
    }

    /** For a call that this thread makes: the context of the request that it works on, or else a new one. */
    public static CallContext ofCall() {
        @Nullable CallContext current = CURRENT.get();
        return current != null && !current.requestId().isEmpty() ? current : random();
    }

    /** A new context with a random id. */
    public static CallContext random() {
        return new CallContext(
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()), "", "");
    }

    /**
     * The same with an id of the caller's choice.
     *
     * @throws IllegalArgumentException if it is not suitable for logs and headers
     */
    public static CallContext ofCall(String requestId) {
        if (!ID.matcher(requestId).matches()) {
            throw new IllegalArgumentException("a request id must be 1 to 128 visible ASCII characters without spaces");
        }
        @Nullable CallContext current = CURRENT.get();
        return current == null
                ? new CallContext(requestId, "", "")
                : new CallContext(
                        requestId,
                        current.traceparent(),
                        current.tracestate(),
                        "",
                        current.baggage(),
                        current.caller(),
                        current.thread());
    }

    /** The trace it belongs to; empty for none. */
    public String traceId() {
        return traceparent.length() < TRACE_ID_END ? "" : traceparent.substring(TRACE_ID_BEGIN, TRACE_ID_END);
    }

    /** Runs work of this request: calls that it makes on this thread take the context along. */
    public <T extends @Nullable Object> T within(Callable<T> work) throws Exception {
        @Nullable CallContext before = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.call();
        } finally {
            CURRENT.set(before); // remove() would allocate a new entry for each request
        }
    }
}
