package io.swell.node.demo;

/**
 * A request of the demo: to be busy for some time.
 *
 * @param serviceMicros service time, at least 0
 */
public record WorkRequest(long serviceMicros) implements DemoMessage {

    public WorkRequest {
        if (serviceMicros < 0) {
            throw new IllegalArgumentException("service time must be at least 0 µs, was: " + serviceMicros);
        }
    }
}
