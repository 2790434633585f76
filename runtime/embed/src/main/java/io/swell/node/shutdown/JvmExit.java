package io.swell.node.shutdown;

import akka.Done;
import akka.actor.AbstractExtensionId;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.CoordinatedShutdown.Reason;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import io.swell.node.RemovalExit;
import io.swell.shared.config.hocon.Origins;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends the JVM after a coordinated shutdown, as Akka does with {@code exit-jvm = on}. {@code swell-node.conf} cannot set that key, since
 * Play refuses to start with it. It sets {@code swell.cluster.exit-jvm}, which counts unless the program has written Akka's key.
 */
public final class JvmExit implements Extension {

    /** Akka loads it with each actor system. */
    public static final class AtStart extends AbstractExtensionId<JvmExit> {
        @Override
        public JvmExit createExtension(ExtendedActorSystem system) {
            return new JvmExit(system);
        }
    }

    private static final String AKKAS = "akka.coordinated-shutdown.exit-jvm";
    private static final String SWELLS = "swell.cluster.exit-jvm";
    private static final String PLAYS_DEFAULTS = "play/reference-overrides.conf";

    private JvmExit(ActorSystem system) {
        if (isLeftToSwell(system.settings().config())) {
            CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
            shutdown.addTask(CoordinatedShutdown.PhaseActorSystemTerminate(), "swell-exit-jvm", () -> {
                shutdown.getShutdownReason().ifPresent(reason -> exitAfterTermination(system, reason));
                return CompletableFuture.completedFuture(Done.done());
            });
        }
    }

    /** Whether the JVM ends with the actor system, by Akka or by this class, unless the reason has an override. */
    public static boolean isOn(Config config) {
        return config.getBoolean(AKKAS) || isLeftToSwell(config);
    }

    /** A wrong value is reported later, with the other settings. */
    private static boolean isLeftToSwell(Config config) {
        if (!config.hasPath(SWELLS) || !config.getAnyRef(SWELLS).toString().matches("true|on|yes")) {
            return false;
        }
        ConfigOrigin origin = config.getValue(AKKAS).origin();
        return !config.getBoolean(AKKAS) && (Origins.isReference(origin) || PLAYS_DEFAULTS.equals(origin.resource()));
    }

    private static void exitAfterTermination(ActorSystem system, Reason reason) {
        // Play stops an application after each test and for each reload, and ends the JVM itself.
        boolean isPlays = reason.getClass().getName().startsWith("play.");
        RemovalExit.exitCode(system.settings().config(), reason, !isPlays).ifPresent(code -> {
            Thread exit = new Thread(
                    () -> {
                        awaitTermination(system);
                        RemovalExit.exit(code);
                    },
                    "swell-exit-jvm");
            exit.setDaemon(false); // or the JVM could end first, with the code 0
            exit.start();
        });
    }

    private static void awaitTermination(ActorSystem system) {
        Config config = system.settings().config();
        Duration limit = config.getBoolean("akka.coordinated-shutdown.terminate-actor-system")
                ? Duration.ofMillis(CoordinatedShutdown.get(system)
                        .timeout(CoordinatedShutdown.PhaseActorSystemTerminate())
                        .toMillis())
                : Duration.ZERO;
        CompletableFuture<Done> ended = new CompletableFuture<>();
        var _ = system.getWhenTerminated().whenComplete((terminated, failure) -> ended.complete(Done.done()));
        ended.completeOnTimeout(Done.done(), limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
