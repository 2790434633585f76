package io.swell.node.servers;

import io.swell.replica.processors.ControlGroup;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the processors that a server's node can count on: what is declared or its limit, or else what the platform promises. A container
 * with none of these sees the whole machine, but may get any part of it. One thread only.
 */
final class NodeCpu {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCpu.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A smaller request only gets a pod scheduled. An idle JVM could fill it, and then each further pod too. */
    private static final double SMALLEST_REQUEST = 0.1;

    /** @param processors infinite for all that the JVM sees */
    record Size(double processors, boolean isUnknown) {}

    /** The platform's answer holds until the control group's weight shows a resize. */
    private record Answer(DoubleSupplier platform, String weight, double processors) {}

    private final ControlGroup group;
    private final double declared;
    private final Executor blocking;
    private volatile @Nullable Answer answer;
    private Size size = new Size(Double.POSITIVE_INFINITY, false);
    private long dueNanos;
    private long retryNanos;

    /** @param declared infinite for {@code auto} */
    NodeCpu(ControlGroup group, double declared, Executor blocking, long nowNanos) {
        this.group = group;
        this.declared = declared;
        this.blocking = blocking;
        this.dueNanos = nowNanos;
        this.retryNanos = nowNanos;
    }

    /** @param platform null until Swell has started */
    Size read(@Nullable DoubleSupplier platform, long nowNanos) {
        if (nowNanos - dueNanos >= 0) {
            dueNanos = nowNanos + INTERVAL_NANOS;
            double limit = Math.min(declared, group.limit());
            size = new Size(limit, Double.isInfinite(limit) && group.isContainer());
            if (size.isUnknown() && platform != null) {
                askIfOutdated(platform, nowNanos);
            }
        }
        Answer known = answer;
        return size.isUnknown() && known != null && known.processors() >= SMALLEST_REQUEST
                ? new Size(known.processors(), false)
                : size;
    }

    private void askIfOutdated(DoubleSupplier platform, long nowNanos) {
        String weight = group.weight();
        Answer known = answer;
        boolean isCurrent = known != null
                && known.platform().equals(platform)
                && known.weight().equals(weight);
        if (isCurrent || nowNanos - retryNanos < 0) {
            return;
        }
        retryNanos = nowNanos + RETRY_NANOS;
        blocking.execute(() -> {
            try {
                answer = new Answer(platform, weight, platform.getAsDouble());
            } catch (RuntimeException e) {
                LOG.debug("Cannot ask the platform for this container's CPU; trying again in a minute.", e);
            }
        });
    }

    /** For the rare questions to the platform, which outlast an actor system's dispatchers when the node rejoins. */
    static void inBackground(Runnable question) {
        Thread thread = new Thread(question, "swell-platform-cpu");
        thread.setDaemon(true);
        thread.start();
    }
}
