package io.swell.testkit;

import io.swell.replica.RequestContext;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The context of a request, for tests that call a handler directly. The remaining time is constant until the test calls
 * {@link #abandon}.
 */
public final class TestRequest implements RequestContext {

    private final ReplicaId replica = new ReplicaId(new DeploymentId("test"), "1");
    private final Duration remaining;
    private final List<Runnable> callbacks = new ArrayList<>();
    private boolean abandoned;

    private TestRequest(Duration remaining) {
        this.remaining = remaining;
    }

    /** A request whose caller waits for one minute. */
    public static TestRequest create() {
        return create(Duration.ofMinutes(1));
    }

    /** A request whose caller waits for this time. */
    public static TestRequest create(Duration remaining) {
        return new TestRequest(remaining);
    }

    /** Its caller stops waiting. */
    public void abandon() {
        List<Runnable> due;
        synchronized (callbacks) {
            abandoned = true;
            due = List.copyOf(callbacks);
            callbacks.clear();
        }
        due.forEach(Runnable::run);
    }

    @Override
    public ReplicaId replica() {
        return replica;
    }

    @Override
    public String requestId() {
        return "test";
    }

    @Override
    public Duration remaining() {
        return isAbandoned() ? Duration.ZERO : remaining;
    }

    @Override
    public boolean isAbandoned() {
        synchronized (callbacks) {
            return abandoned;
        }
    }

    @Override
    public void onAbandoned(Runnable callback) {
        synchronized (callbacks) {
            if (!abandoned) {
                callbacks.add(callback);
                return;
            }
        }
        callback.run();
    }
}
