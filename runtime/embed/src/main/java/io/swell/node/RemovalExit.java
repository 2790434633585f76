package io.swell.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.CoordinatedShutdown.Reason;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.swell.node.shutdown.JvmExit;
import io.swell.shared.annotation.InternalApi;
import java.util.List;
import java.util.OptionalInt;

/** Takes the exit after a removal away from Akka, whose settings are fixed before {@link Rejoining} knows whether it is needed. */
@InternalApi
public final class RemovalExit {

    private static final String SHUTDOWN = "akka.coordinated-shutdown";
    private static final List<String> REASONS = List.of(
            CoordinatedShutdown.clusterDowningReason().getClass().getName(),
            "io.swell.node.membership.SeedNodes$OlderClusterRuns");

    private RemovalExit() {}

    public static boolean isRemoval(Reason reason) {
        return REASONS.contains(reason.getClass().getName());
    }

    static Config turnedOff(Config config) {
        return withExit(config, false);
    }

    /** For a configuration that another JVM inherits. */
    public static Config turnedOn(Config config) {
        return withExit(config, true);
    }

    private static Config withExit(Config config, boolean exits) {
        Config changed = config;
        for (String reason : REASONS) {
            changed = changed.withValue(overrides(reason) + ".exit-jvm", ConfigValueFactory.fromAnyRef(exits));
        }
        return changed;
    }

    /** Does what Akka would have done with this configuration. */
    static void exitAsConfigured(Config config, Reason reason) {
        exitCode(config, reason, JvmExit.isOn(config)).ifPresent(RemovalExit::exit);
    }

    /**
     * Empty if the JVM goes on after a shutdown for this reason.
     *
     * @param exits counts if {@code reason-overrides} does not say
     */
    public static OptionalInt exitCode(Config config, Reason reason, boolean exits) {
        String path = overrides(reason.getClass().getName());
        Config own = config.hasPath(path) ? config.getConfig(path) : ConfigFactory.empty();
        return (own.hasPath("exit-jvm") ? own.getBoolean("exit-jvm") : exits)
                ? OptionalInt.of(own.withFallback(config.getConfig(SHUTDOWN)).getInt("exit-code"))
                : OptionalInt.empty();
    }

    /** Does nothing if the JVM is ending already, since {@link System#exit} would block then. */
    public static void exit(int code) {
        if (!isJvmExiting()) {
            System.exit(code);
        }
    }

    /** The JVM says so only by refusing changes of its hooks. */
    static boolean isJvmExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    private static String overrides(String reason) {
        return SHUTDOWN + ".reason-overrides." + ConfigUtil.quoteString(reason);
    }
}
