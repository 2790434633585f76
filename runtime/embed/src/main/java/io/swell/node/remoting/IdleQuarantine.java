package io.swell.node.remoting;

import com.typesafe.config.Config;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Warns of a default of Pekko: it reports the quarantine of an idle connection, at which a split brain resolver shuts its node down. */
public final class IdleQuarantine {

    /** Neither Akka nor Pekko before 1.2 has it. */
    private static final String KEY = "propagate-harmless-quarantine-events";

    private IdleQuarantine() {}

    /** Logs a warning if these settings of an actor system have that default. */
    public static void warn(Config settings) {
        problem(settings.getConfig("akka.remote.artery"))
                .ifPresent(LoggerFactory.getLogger(IdleQuarantine.class)::warn);
    }

    /** The warning for these settings of Artery. */
    public static Optional<String> problem(Config artery) {
        return artery.hasPath(KEY) && artery.getBoolean(KEY)
                ? Optional.of("A healthy node may shut down when an idle connection is closed. Set akka.remote.artery."
                        + KEY + " = off on all nodes.")
                : Optional.empty();
    }
}
