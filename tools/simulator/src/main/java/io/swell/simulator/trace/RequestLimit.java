package io.swell.simulator.trace;

import io.swell.shared.input.BadInput;
import java.util.Locale;

/**
 * The number of requests for which there is memory.
 *
 * @param most requests of one trace
 */
public record RequestLimit(long most) {

    /** Two numbers of the trace, one of its outcome, and room to sort them. */
    private static final long BYTES_PER_REQUEST = 32;

    /** Memory for Java itself and the policies. */
    private static final long RESERVED = 32 << 20;

    /** The limit of this process. */
    public static RequestLimit ofProcess() {
        long free = Runtime.getRuntime().maxMemory() - RESERVED;
        return new RequestLimit(Math.clamp(free / BYTES_PER_REQUEST, 0L, Integer.MAX_VALUE - 8));
    }

    /** Throws {@link BadInput} if there are more requests, or none. */
    public void check(String source, long requests) {
        if (requests > most) {
            String rule = String.format(
                    Locale.ROOT,
                    "must have at most %,d requests to fit into memory; give Java more by SWELL_JAVA_OPTS=-Xmx%dg, or cut the"
                            + " trace",
                    most,
                    1 + (requests * BYTES_PER_REQUEST + RESERVED) / (1 << 30));
            throw BadInput.of(source, rule, String.format(Locale.ROOT, "%,d", requests));
        }
        if (requests < 1) {
            throw BadInput.of(source, "must have a request", "none");
        }
    }
}
