package io.swell.node;

import akka.actor.CoordinatedShutdown;
import akka.actor.CoordinatedShutdown.Reason;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.annotation.InternalApi;
import java.util.List;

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
        Config settings =
                config.getConfig(overrides(reason.getClass().getName())).withFallback(config.getConfig(SHUTDOWN));
        if (settings.getBoolean("exit-jvm") && !isJvmExiting()) {
            System.exit(settings.getInt("exit-code"));
        }
    }

    /** The JVM says so only by refusing changes of its hooks. */
    static boolean isJvmExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    private static String overrides(String reason) {
        return SHUTDOWN + ".reason-overrides." + ConfigUtil.quoteString(reason);
    }
}
