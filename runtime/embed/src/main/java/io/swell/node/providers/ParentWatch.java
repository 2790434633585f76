package io.swell.node.providers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.handle.reports.ControllerAbsence;
import io.swell.shared.threads.DefaultThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a JVM of a {@code processes} pool gracefully, as SIGTERM would, when the process that started it says so. If that parent dies
 * instead, this one goes on for as long as the cluster has other nodes than such processes, unless a controller runs and does not list it.
 */
final class ParentWatch {

    /** Name of the actor that a provider tells each time it lists this process. */
    static final String NAME = "swell-parent-watch";

    private static final Logger LOG = LoggerFactory.getLogger(ParentWatch.class);

    /** Longer than a fail-over and the longest {@code poll-interval}. */
    private static final Duration UNLISTED_LIMIT = Duration.ofMinutes(3);

    /** Other nodes that are unreachable for less than this may only be paused. */
    private static final Duration ALONE_LIMIT = Duration.ofSeconds(10);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private static volatile boolean isStarted;
    private static volatile @Nullable ActorSystem<?> node;
    private static volatile long listedNanos;
    private static long accompaniedNanos;

    private ParentWatch() {}

    /** @param parent has a line if this process is to end, and ends with the parent */
    static void start(BufferedReader parent) {
        isStarted = true;
        Thread thread = new Thread(() -> watch(parent), NAME);
        thread.setDaemon(true);
        thread.start();
    }

    static boolean isStarted() {
        return isStarted;
    }

    /** Called when Swell starts. Does nothing in a process that no provider has started. */
    static void attach(ActorSystem<?> system) {
        if (isStarted) {
            system.systemActorOf(
                    Behaviors.<String>receiveMessage(listed -> {
                        listedNanos = System.nanoTime();
                        return Behaviors.same();
                    }),
                    NAME,
                    DefaultThreads.props());
            node = system;
        }
    }

    private static void watch(BufferedReader parent) {
        try {
            if (parent.readLine() == null) {
                listedNanos = System.nanoTime();
                accompaniedNanos = listedNanos;
                Optional<String> reason = reasonToEnd();
                while (reason.isEmpty()) {
                    TimeUnit.MILLISECONDS.sleep(CHECK_INTERVAL.toMillis());
                    reason = reasonToEnd();
                }
                LOG.warn("This node ends: the process that started it is gone, and {}", reason.get());
            }
        } catch (IOException | InterruptedException e) {
            LOG.warn("This node ends: it cannot watch the process that started it", e);
        } finally {
            System.exit(0);
        }
    }

    private static Optional<String> reasonToEnd() {
        ActorSystem<?> system = node;
        if (system == null || Cluster.get(system).selfMember().status().equals(MemberStatus.removed())) {
            return Optional.of("it is in no cluster");
        }
        long now = System.nanoTime();
        Set<Member> unreachable = Cluster.get(system).state().getUnreachable();
        if (StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .anyMatch(member -> !ProcessPools.includes(member) && !unreachable.contains(member))) {
            accompaniedNanos = now;
        } else if (now - accompaniedNanos > ALONE_LIMIT.toNanos()) {
            return Optional.of("no other node is left that could use it");
        }
        if (ControllerAbsence.get(system).since().isPresent()) {
            listedNanos = now;
        }
        return System.nanoTime() - listedNanos > UNLISTED_LIMIT.toNanos()
                ? Optional.of("no controller has its pool")
                : Optional.empty();
    }
}
