package io.swell.node.checks;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.Identify;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.event.Logging;
import io.swell.node.Joining;
import io.swell.node.libraries.Toolkit;
import io.swell.shared.threads.DefaultThreads;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when a node that runs Pekko connects to a node that runs Akka, or the reverse. Artery ignores them, and its warning is the
 * only sign of them. A member connects back, so that the other node finds out too; a node whose seed node it is then ends.
 */
public final class OtherToolkitWatch {

    private static final Logger LOG = LoggerFactory.getLogger(OtherToolkitWatch.class);
    private static final Pattern HANDSHAKE = Pattern.compile(
            "Dropping Handshake Request from \\[" + Toolkit.OTHER_PREFIX + "(://[\\w-]+@[\\w.:\\[\\]-]+)#(-?\\d+)");
    private static final int MOST_REPORTED = 1_000;

    private OtherToolkitWatch() {}

    public static void start(ActorSystem<?> system) {
        Set<String> reported = new HashSet<>();
        Behavior<Logging.Warning> watch = Behaviors.receiveMessage(warning -> {
            Matcher handshake = HANDSHAKE.matcher(String.valueOf(warning.message()));
            if (handshake.lookingAt() && reported.size() < MOST_REPORTED && reported.add(handshake.group())) {
                report(system, AddressFromURIString.parse("akka" + handshake.group(1)));
            }
            return Behaviors.same();
        });
        ActorRef actor = Adapter.toClassic(system.systemActorOf(watch, "swell-other-toolkit", DefaultThreads.props()));
        system.classicSystem().eventStream().subscribe(actor, Logging.Warning.class);
    }

    private static void report(ActorSystem<?> system, Address node) {
        LOG.error("The node {} runs {}, this one {}: {}", node.hostPort(), Toolkit.OTHER, Toolkit.OWN, Toolkit.NO_MIX);
        if (Joining.waitsFor(system, node)) {
            CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.incompatibleConfigurationDetectedReason());
        } else {
            system.classicSystem().actorSelection(node + "/system").tell(new Identify(0), ActorRef.noSender());
        }
    }
}
