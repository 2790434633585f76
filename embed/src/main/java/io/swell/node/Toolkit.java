package io.swell.node;

import akka.actor.ActorIdentity;
import akka.actor.ActorPath;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.Identify;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Swell is built for Akka and for Pekko. Finds jars, settings and nodes that belong to the other of the two. */
final class Toolkit {

    private static final Logger LOG = LoggerFactory.getLogger(Toolkit.class);

    static final String OWN = "Akka";

    // The build for Pekko changes the line above, but no line that names both.
    static final String OTHER = OWN.equals("Pekko") ? "Akka" : "Pekko";

    /** Begins the other's settings and addresses. */
    static final String OTHER_PREFIX = OTHER.toLowerCase(Locale.ROOT);

    private static final String NO_MIX = "nodes with Akka and with Pekko cannot form one cluster (docs/pekko.md)";
    private static final String SEEDS = "akka.cluster.seed-nodes";
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    /** A node that ignored one of these would run, but outside of its cluster or without TLS. */
    private static final List<String> KEYS_OF_A_NODE = List.of(
            "cluster.seed-nodes",
            "cluster.roles",
            "discovery.method",
            "remote.artery.transport",
            "remote.artery.canonical.hostname",
            "remote.artery.canonical.port");

    private Toolkit() {}

    /** The two builds have the same class names, so the order of the class path would decide which classes run. */
    static void requireOneBuild(ClassLoader classes) {
        if (classes.getResource("META-INF/swell/" + OTHER_PREFIX) != null) {
            throw new IllegalStateException("the class path has Swell for Akka and Swell for Pekko: keep either"
                    + " io.swell:swell or io.swell:swell-pekko, and take page, test kit and BOM of the same kind"
                    + " (mvn dependency:tree shows what brings each)");
        }
    }

    /** Refuses a configuration that was written for the other one. */
    static void requireOwnSettings(Config config) {
        List<ConfigProblem> problems = new ArrayList<>();
        boolean programUsesBoth = config.hasPath(OTHER_PREFIX + ".version");
        for (String key : KEYS_OF_A_NODE) {
            String others = OTHER_PREFIX + "." + key;
            String own = String.join(".", "akka", key);
            if (!programUsesBoth
                    && config.hasPath(others)
                    && !value(config, others).equals(value(config, own))) {
                problems.add(
                        new ConfigProblem(others, "must be named " + own + ", since this is Swell for " + OWN, "", ""));
            }
        }
        config.getStringList(SEEDS).stream()
                .filter(seed -> seed.startsWith(OTHER_PREFIX + "://"))
                .findFirst()
                .ifPresent(
                        seed -> problems.add(new ConfigProblem(SEEDS, "must begin with akka://: " + NO_MIX, seed, "")));
        if (!problems.isEmpty()) {
            throw new InvalidConfiguration(problems);
        }
    }

    /** Without the protocol of addresses, so that one file can have the settings for both. */
    private static String value(Config config, String key) {
        return config.hasPath(key) ? config.getAnyRef(key).toString().replaceAll("\\w+://", "") : "";
    }

    /**
     * Logs an error for each seed node that runs the other one. Such a node ignores this one, unless it is addressed with its
     * own protocol. Others log that address as unknown, so this is only for a node that no seed node has admitted.
     */
    static void reportOtherSeeds(ActorSystem<?> system) {
        for (String seed : system.settings().config().getStringList(SEEDS)) {
            Address own = AddressFromURIString.parse(seed);
            if (own.equals(system.address())) {
                continue;
            }
            Address others = own.copy(OTHER_PREFIX, own.system(), own.host(), own.port());
            ActorPath guardian = new RootActorPath(others, "/").child("system");
            Patterns.ask(system.classicSystem().actorSelection(guardian), new Identify(seed), ANSWER_TIMEOUT)
                    .thenAccept(answer -> ((ActorIdentity) answer)
                            .getActorRef()
                            .filter(actor -> actor.path().address().equals(others))
                            .ifPresent(actor -> LOG.error(
                                    "The seed node {} runs {}, this node {}: {}", own.hostPort(), OTHER, OWN, NO_MIX)));
        }
    }
}
