package io.swell.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.swell.handle.CallOptions;
import io.swell.handle.Priority;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.OutsideCaller;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the headers of a request say about its call.
 *
 * @param options without the timeout
 */
record CallHeaders(CallContext context, CallOptions options, Duration timeout) {

    static final AsciiString REQUEST_ID = AsciiString.cached("X-Request-Id");
    private static final AsciiString TIMEOUT = AsciiString.cached("Swell-Timeout");
    private static final AsciiString KEY = AsciiString.cached("Swell-Key");
    private static final AsciiString PRIORITY = AsciiString.cached("Swell-Priority");
    private static final AsciiString TRACE_PARENT = AsciiString.cached("traceparent");
    private static final AsciiString TRACE_STATE = AsciiString.cached("tracestate");

    private static final Pattern ID = Pattern.compile("[!-~]{1,128}");

    /** W3C Trace Context, which says to ignore any other value. */
    private static final Pattern TRACE = Pattern.compile(
            "(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]{1,200})?");

    private static final int LONGEST_TRACE_STATE = 512;

    /** The caller's id for the request, or a random one if it has none that is fit for logs and headers. */
    static String requestId(HttpHeaders headers) {
        String given = headers.get(REQUEST_ID);
        return given != null && ID.matcher(given).matches()
                ? given
                : CallContext.random().requestId();
    }

    /**
     * Reads the headers.
     *
     * @param longest the timeout, unless the caller asks for less
     * @throws Problem if one has a wrong value
     */
    static CallHeaders read(HttpHeaders headers, String requestId, Duration longest) {
        String id = headers.get(REQUEST_ID, "");
        if (!id.isEmpty() && !id.equals(requestId)) {
            throw Problem.refusal(
                    400, REQUEST_ID.toString(), "must be 1 to 128 visible ASCII characters without spaces", id);
        }
        CallOptions options = CallOptions.defaults();
        String key = headers.get(KEY, "");
        if (!key.isEmpty()) {
            options = options.withKey(inUtf8(key));
        }
        String priority = headers.get(PRIORITY);
        if (priority != null) {
            options = options.withPriority(priority(priority));
        }
        String timeout = headers.get(TIMEOUT);
        return new CallHeaders(
                context(headers, requestId), options, timeout == null ? longest : timeout(timeout, longest));
    }

    /** Adds the name of the caller's token, and those of its headers that have these names. */
    CallHeaders from(String callerName, HttpHeaders headers, List<String> passed) {
        if (callerName.isEmpty() && passed.isEmpty()) {
            return this;
        }
        Map<String, String> values = passed.stream()
                .filter(headers::contains)
                .collect(Collectors.toMap(name -> name, name -> inUtf8(String.join(", ", headers.getAll(name)))));
        return new CallHeaders(context.withCaller(new OutsideCaller(callerName, values)), options, timeout);
    }

    /** Netty reads each byte of a header as a character. */
    private static String inUtf8(String value) {
        return new String(value.getBytes(ISO_8859_1), UTF_8);
    }

    private static CallContext context(HttpHeaders headers, String requestId) {
        String parent = headers.get(TRACE_PARENT);
        if (parent == null || !TRACE.matcher(parent).matches()) {
            return new CallContext(requestId, "", "");
        }
        String state = String.join(",", headers.getAll(TRACE_STATE));
        return new CallContext(requestId, parent, state.length() <= LONGEST_TRACE_STATE ? state : "");
    }

    private static Priority priority(String text) {
        try {
            return Priority.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException _) {
            throw Problem.refusal(400, PRIORITY.toString(), "must be low, normal or high", text);
        }
    }

    private static Duration timeout(String text, Duration longest) {
        Duration asked = WrittenDuration.parse(text)
                .filter(time -> time.compareTo(Duration.ZERO) > 0)
                .orElseThrow(() -> Problem.refusal(
                        400, TIMEOUT.toString(), "must be a positive duration with a unit, such as 500ms or 2s", text));
        return asked.compareTo(longest) < 0 ? asked : longest;
    }
}
