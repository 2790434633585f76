package io.swell.spring.calls;

import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Gives a method the logging context of its caller. */
final class MdcPropagation implements CallInterceptor, RequestInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(MdcPropagation.class);
    private static final String KEY = "spring.mdc";

    /** A quarter of the baggage. A large logging context must not fail a call, or take the space of the user and the trace. */
    private static final int MOST_BYTES = 2_048;

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    @Override
    public void intercept(OutgoingCall call) {
        call.removeBaggage(KEY);
        Map<String, String> context = MDC.getCopyOfContextMap();
        if (context == null || context.isEmpty()) {
            return;
        }
        StringJoiner kept = new StringJoiner(",");
        context.entrySet().stream()
                .filter(entry -> entry.getValue() != null)
                .sorted(Comparator.comparingInt(entry -> entry.getValue().length()))
                .forEachOrdered(entry -> {
                    String text = BaggageText.join(Stream.of(entry.getKey(), entry.getValue()));
                    if (kept.length() + text.length() < MOST_BYTES) {
                        kept.add(text);
                    } else if (!hasWarned.getAndSet(true)) {
                        LOG.warn(
                                "The MDC is larger than {} bytes, so its largest entries do not reach replicas; shorten them. key={}",
                                MOST_BYTES,
                                entry.getKey());
                    }
                });
        call.putBaggage(KEY, kept.toString());
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        String text = request.baggage().get(KEY);
        if (text == null) {
            return;
        }
        List<String> keysAndValues = BaggageText.split(text);
        request.around(() -> {
            Map<String, String> before = MDC.getCopyOfContextMap();
            for (int i = 0; i + 1 < keysAndValues.size(); i += 2) {
                MDC.put(keysAndValues.get(i), keysAndValues.get(i + 1));
            }
            return () -> MDC.setContextMap(before == null ? Map.of() : before);
        });
    }
}
