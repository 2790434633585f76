package io.swell.node.servers;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples a server, ends waits that are too long, and finds out whether the server is stuck. It needs a thread of its own, since Akka's
 * timer is too coarse, and the pools' methods are not Swell's code.
 */
final class ServerWatch implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(ServerWatch.class);
    private static final long SAMPLE_MILLIS = 50;
    private static final long IDLE_SAMPLE_MILLIS = 250;
    private static final long READING_NANOS = Duration.ofSeconds(1).toNanos();

    private final CountedServer server;
    private final ServerStall stall;
    private final Duration longestWait;
    private final BooleanSupplier report;
    private boolean hasFailed;

    /** @param report called once a second; returns whether the server has load */
    ServerWatch(CountedServer server, ServerStall stall, Duration longestWait, BooleanSupplier report) {
        this.server = server;
        this.stall = stall;
        this.longestWait = longestWait;
        this.report = report;
    }

    @Override
    public void run() {
        long readNanos = System.nanoTime();
        boolean hasLoad = false;
        while (true) {
            try {
                Thread.sleep(hasLoad || server.sampler().hasRequests() ? SAMPLE_MILLIS : IDLE_SAMPLE_MILLIS);
            } catch (InterruptedException _) {
                server.follow(CountedServer.NO_LIMITS); // nothing would end a wait any more
                return;
            }
            sample();
            if (System.nanoTime() - readNanos >= READING_NANOS) {
                readNanos = System.nanoTime();
                server.endWaits(longestWait);
                if (stall.observe(server.takeFlow())) {
                    LOG.warn(
                            "This node is not ready: {}. A thread dump shows what they wait for.",
                            stall.whyNotReady().orElseThrow());
                }
                hasLoad = report.getAsBoolean();
            }
        }
    }

    private void sample() {
        try {
            server.sampler().sample();
        } catch (RuntimeException e) {
            if (!hasFailed) {
                LOG.warn("Cannot read a server's threads or connections. Logged once.", e);
            }
            hasFailed = true;
        }
    }
}
