package io.swell.node.shutdown;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.replica.host.ReplicaListener;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes how long a node may need to stop gracefully: its replicas are first replaced on other nodes, and then have their
 * {@code graceful-shutdown-timeout} to finish their requests.
 */
public final class LeavingTime {

    /** The phase of Akka's shutdown in which this happens. */
    static final String PHASE_TIMEOUT = "akka.coordinated-shutdown.phases.service-requests-done.timeout";

    /** For the node to leave the cluster once its replicas have ended. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(LeavingTime.class);
    private static final String REQUEST_TIMEOUT = "swell.handle.request-timeout";
    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(100);
    private static final String GRACEFUL = "graceful-shutdown-timeout";

    /** Share of the phase for replicas; the rest is for what follows, such as the end of a recording. */
    private final Duration forReplicas;

    private final Duration forReplacements;

    /** Longest graceful-shutdown-timeout that fits, or of which a warning was logged. */
    private Duration longestKnown;

    /** @param phase timeout of {@link #PHASE_TIMEOUT} */
    public LeavingTime(Duration phase, Config resolved) {
        this.forReplicas = phase.multipliedBy(9).dividedBy(10);
        this.forReplacements = duration(resolved, "swell.replica-host.replacement-timeout");
        this.longestKnown = forReplicas.minus(forReplacements);
    }

    Duration forReplicas() {
        return forReplicas;
    }

    /** What is left for jobs once the replicas are replaced. */
    Duration forJobs() {
        return Collections.max(List.of(forReplicas.minus(forReplacements), Duration.ZERO));
    }

    /** Defaults that follow from the longest job: the timeout of Akka's phase, and one for callers that allows as long for waiting. */
    public static Config derived(Config resolved) {
        Config phase = ConfigFactory.parseMap(
                Map.of(PHASE_TIMEOUT, phase(needed(resolved)).toMillis() + "ms"),
                "derived from swell.replica-host.replacement-timeout and graceful-shutdown-timeout");
        Duration forCallers =
                Collections.min(List.of(duration(resolved, "swell.longest-job").multipliedBy(2), LONGEST_TIMEOUT));
        return forCallers.compareTo(duration(resolved, REQUEST_TIMEOUT)) > 0
                ? phase.withFallback(ConfigFactory.parseMap(
                        Map.of(REQUEST_TIMEOUT, forCallers.toMillis() + "ms"), "derived from swell.longest-job"))
                : phase;
    }

    /** What to change if the configured phase is too short for the replicas; otherwise empty. */
    public static Optional<String> problem(Config resolved) {
        String key =
                resolved.hasPath(PHASE_TIMEOUT) ? PHASE_TIMEOUT : "akka.coordinated-shutdown.default-phase-timeout";
        Duration given = new LeavingTime(resolved.getDuration(key), resolved).forReplicas;
        Duration needed = needed(resolved);
        return given.compareTo(needed) >= 0
                ? Optional.empty()
                : Optional.of("when this node leaves, its replicas have "
                        + given.toSeconds() + " s to finish but may need " + needed.toSeconds() + " s: set "
                        + PHASE_TIMEOUT + " = "
                        + phase(needed).plusMillis(999).toSeconds() + "s");
    }

    private static Duration phase(Duration forReplicas) {
        return forReplicas.multipliedBy(1_125).dividedBy(1_000);
    }

    /** Logs how long the node may take to end, which its supervisor must allow, and warns if that is not enough. */
    public void log(Config resolved) {
        warnIfLonger("its replicas", longestGraceful(resolved));
        LOG.info(
                "When asked to end, this node may take {} s; its supervisor must not kill it sooner.",
                forReplicas.plus(AFTERWARDS).toSeconds());
    }

    /**
     * Warns when a replica starts that may take longer: an applied configuration can have a longer timeout than this
     * node's file.
     */
    public ReplicaListener watching(ReplicaListener others) {
        return new ReplicaListener() {
            @Override
            public void starts(ReplicaId replica, Duration gracefulShutdownTimeout) {
                warnIfLonger("replicas of " + replica.deployment(), gracefulShutdownTimeout);
                others.starts(replica, gracefulShutdownTimeout);
            }

            @Override
            public void served(DeploymentId deployment, long nanos) {
                others.served(deployment, nanos);
            }

            @Override
            public void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
                others.changed(replica, phase);
            }
        };
    }

    /** Akka reads the phase's timeout once, so only a restart can change it. */
    private synchronized void warnIfLonger(String replicas, Duration graceful) {
        if (graceful.compareTo(longestKnown) > 0) {
            longestKnown = graceful;
            Duration needed = forReplacements.plus(graceful);
            LOG.warn(
                    "When this node leaves, it will end before {} have finished: they have {} s, but replacement-timeout and"
                            + " graceful-shutdown-timeout together are {} s. Restart it with {} = {}s, and let its supervisor"
                            + " wait {} s.",
                    replicas,
                    forReplicas.toSeconds(),
                    needed.toSeconds(),
                    PHASE_TIMEOUT,
                    phase(needed).plusMillis(999).toSeconds(),
                    needed.plus(AFTERWARDS).toSeconds());
        }
    }

    /** To replace and drain the replicas of any deployment. */
    private static Duration needed(Config resolved) {
        return duration(resolved, "swell.replica-host.replacement-timeout").plus(longestGraceful(resolved));
    }

    /** An invalid duration counts as zero; reading the settings reports it later. */
    private static Duration longestGraceful(Config resolved) {
        Config swell = resolved.getConfig("swell");
        return Stream.concat(
                        Stream.of(duration(swell, "deployment-defaults." + GRACEFUL)),
                        swell.getObject("deployments").values().stream().map(LeavingTime::graceful))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private static Duration graceful(ConfigValue deployment) {
        return deployment instanceof ConfigObject object ? duration(object.toConfig(), GRACEFUL) : Duration.ZERO;
    }

    private static Duration duration(Config config, String path) {
        return config.hasPath(path)
                ? ValueType.DURATION.read(config.getValue(path)).orElse(Duration.ZERO)
                : Duration.ZERO;
    }
}
