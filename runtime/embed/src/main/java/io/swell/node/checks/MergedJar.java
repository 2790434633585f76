package io.swell.node.checks;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.swell.shared.input.BadInput;
import java.util.List;
import java.util.Optional;

/** Recognizes a jar that was merged from all libraries, and has kept only one of their files {@code reference.conf}. */
public final class MergedJar {

    private MergedJar() {}

    /** What is missing, and the cure; empty if the defaults of both Swell and Akka are there. */
    public static Optional<String> problemOf(ClassLoader loader) {
        return hasDefaults(loader)
                ? Optional.empty()
                : Optional.of(
                        "the class path lacks the reference.conf of Swell or Akka: a merged jar must append all files of that name."
                                + " Add an AppendingTransformer to Maven's shade plugin, or append(\"reference.conf\") to Gradle's shadowJar; see docs/reference/builds.md#build-one-jar");
    }

    public static void requireDefaults() {
        problemOf(Thread.currentThread().getContextClassLoader()).ifPresent(problem -> {
            throw new BadInput(List.of(problem));
        });
    }

    private static boolean hasDefaults(ClassLoader loader) {
        Config defaults;
        try {
            defaults = ConfigFactory.defaultReference(loader); // cached, unlike the files
        } catch (ConfigException.UnresolvedSubstitution _) {
            defaults = ConfigFactory.parseResources(loader, "reference.conf")
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
        }
        return defaults.hasPath("swell.cluster.size") && defaults.hasPath("akka.actor.guardian-supervisor-strategy");
    }
}
