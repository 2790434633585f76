package io.swell.node.faults;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.event.EventStream;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.FailureDetector;
import com.typesafe.config.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * A failure detector without false alarms, for tests whose subject is what follows a failure. A silent node is lost only if its
 * port accepts no connection. The kernel accepts them however busy the node's JVM is, so only a kill or a cut makes it unreachable.
 */
public final class PortDetector implements FailureDetector {

    private static final Duration SILENCE = Duration.ofSeconds(1);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    private static final int CONNECT_MILLIS = 500;

    /** One attempt can time out because this JVM has stalled, or a packet was lost. */
    private static final int ATTEMPTS = 2;

    private final AtomicBoolean probing = new AtomicBoolean();
    private long heardNanos;
    private boolean heard;
    private boolean lost;

    /** Called by Akka, once for each node that this one monitors. */
    public PortDetector(Config config, EventStream events) {}

    /** Starts the probes. Akka does not tell a detector which node it monitors. */
    static void startProbes(ActorSystem<?> system) {
        Cluster cluster = Cluster.get(system);
        var detectors = (DefaultFailureDetectorRegistry<Address>) cluster.failureDetector();
        Executor threads = Executors.newCachedThreadPool();
        Runnable check = () -> {
            for (Member member : cluster.state().getMembers()) {
                var found = detectors.failureDetector(member.address());
                if (found.isDefined() && found.get() instanceof PortDetector detector) {
                    detector.probeIfSilent(member.address(), threads);
                }
            }
        };
        system.scheduler().scheduleWithFixedDelay(CHECK_INTERVAL, CHECK_INTERVAL, check, system.executionContext());
    }

    @Override
    public synchronized void heartbeat() {
        heardNanos = System.nanoTime();
        heard = true;
        lost = false;
    }

    @Override
    public synchronized boolean isMonitoring() {
        return heard;
    }

    @Override
    public synchronized boolean isAvailable() {
        return !lost;
    }

    private synchronized boolean isSilent() {
        return !lost && System.nanoTime() - heardNanos > SILENCE.toNanos();
    }

    /** Pauses the probes. Those that a stalled JVM does not take fill its backlog of 100, and then its port seems closed. */
    private synchronized void accepted() {
        heardNanos = System.nanoTime();
    }

    private synchronized void refused() {
        lost |= isSilent();
    }

    private void probeIfSilent(Address node, Executor threads) {
        if (isSilent() && probing.compareAndSet(false, true)) {
            threads.execute(() -> {
                try {
                    if (IntStream.range(0, ATTEMPTS).anyMatch(attempt -> accepts(node))) {
                        accepted();
                    } else {
                        refused();
                    }
                } finally {
                    probing.set(false);
                }
            });
        }
    }

    /** Without {@code NO_PROXY}, the search for a proxy counts towards the timeout, and loads classes the first time. */
    private static boolean accepts(Address node) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(
                            node.getHost().orElseThrow(), node.getPort().orElseThrow()),
                    CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
