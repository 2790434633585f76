package io.swell.node.remoting;

import com.typesafe.config.Config;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of settings with which a process learns 3 s late that a watched actor on another node has ended.
 *
 * <p>Before Akka 2.8.5 tells a node that an actor has ended, it waits until earlier messages have arrived there. The other
 * node confirms that once for each of its inbound lanes, but for large messages only once. The wait for further confirmations
 * ends with a timeout (akka-core issue 32963).
 */
public final class LateTermination {

    private static final Logger LOG = LoggerFactory.getLogger(LateTermination.class);

    private LateTermination() {}

    /** Logs a warning if these settings of an actor system delay the news. */
    public static void warn(Config settings) {
        problem(settings.getConfig("akka.remote.artery")).ifPresent(LOG::warn);
    }

    /** The warning for these settings of Artery; empty if they cause no delay. */
    public static Optional<String> problem(Config artery) {
        int lanes = artery.getInt("advanced.inbound-lanes");
        String timeout = artery.getString("advanced.death-watch-notification-flush-timeout");
        if (lanes <= 1
                || artery.getStringList("large-message-destinations").isEmpty()
                || timeout.equalsIgnoreCase("off")) {
            return Optional.empty();
        }
        return Optional.of("Every actor of this application learns " + timeout
                + " late that an actor on another node has ended, since Akka has large-message-destinations and "
                + lanes
                + " inbound-lanes. Set akka.remote.artery.advanced.inbound-lanes = 1 on all nodes.");
    }
}
