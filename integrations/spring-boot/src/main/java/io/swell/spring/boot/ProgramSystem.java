package io.swell.spring.boot;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.Config;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.spring.beans.StartRefused;
import io.swell.spring.settings.NodeSettings;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Lets Swell use an actor system that the application declares as a bean. */
final class ProgramSystem {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramSystem.class);

    private ProgramSystem() {}

    /** The only or primary system. Its typed and its classic form count as one. */
    static Optional<ActorSystem<?>> among(ObjectProvider<ClassicActorSystemProvider> beans) {
        List<akka.actor.ActorSystem> systems = beans.stream()
                .map(ClassicActorSystemProvider::classicSystem)
                .distinct()
                .toList();
        if (systems.size() <= 1) {
            return systems.stream().findAny().map(Adapter::toTyped);
        }
        ClassicActorSystemProvider primary = beans.getIfUnique();
        if (primary == null) {
            throw new StartRefused("the application has several actor systems; mark the one for Swell as @Primary");
        }
        return Optional.of(Adapter.toTyped(primary.classicSystem()));
    }

    /** @throws InvalidConfiguration if the system lacks settings that the application has in Spring's properties */
    static NodeBuilder node(ActorSystem<?> system, NodeSettings settings) {
        Config config = system.settings().config();
        List<ConfigProblem> ignored = settings.missingIn(config);
        if (!ignored.isEmpty()) {
            system.terminate();
            throw new InvalidConfiguration(ignored);
        }
        if (config.getBoolean(NodeSettings.SHUTDOWN_HOOKS) && !Swell.isPoolProcess()) {
            LOG.warn(
                    "At SIGTERM the actor system ends while the web server still serves, so calls may fail: create it with"
                            + " SwellConfig, or set {} = off",
                    NodeSettings.SHUTDOWN_HOOKS);
        }
        return Swell.node(system).endSystemWithNode();
    }
}
