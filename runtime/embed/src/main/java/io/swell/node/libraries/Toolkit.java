package io.swell.node.libraries;

import com.typesafe.config.Config;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Detects a mix-up of Akka and Pekko: jars and settings that belong to the other of the two. */
public final class Toolkit {

    public static final String OWN = "Akka";

    // The build for Pekko changes the line above, but no line that names both.
    public static final String OTHER = OWN.equals("Pekko") ? "Akka" : "Pekko";

    /** Begins the other's settings and addresses. */
    public static final String OTHER_PREFIX = OTHER.toLowerCase(Locale.ROOT);

    public static final String NO_MIX =
            "nodes with Akka and with Pekko cannot form one cluster (docs/start/project.md#swell-for-pekko)";
    private static final String SEEDS = "akka.cluster.seed-nodes";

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
    public static void requireOneBuild(ClassLoader classes) {
        if (classes.getResource("META-INF/swell/" + OTHER_PREFIX) != null) {
            throw new IllegalStateException("the class path has Swell for Akka and Swell for Pekko: keep either"
                    + " io.swell:swell or io.swell:swell-pekko, and take page, test kit and BOM of the same kind"
                    + " (mvn dependency:tree shows what brings each)");
        }
    }

    /** Refuses a configuration that was written for the other one. */
    public static void requireOwnSettings(Config config) {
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
}
