package io.swell.node.services;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.swell.Swell;
import io.swell.service.outside.OutsideCalls;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The interface to a node's HTTP port for callers, which the artifact {@code swell-http} implements. It ends with its actor system. */
public interface HttpEndpoint {

    /**
     * The process that it serves for.
     *
     * @param clients creates a client of a deployment
     */
    record Node(
            ActorSystem<?> system,
            SwellSettings settings,
            Swell swell,
            ActorRef<DirectoryCommand> directory,
            Function<DeploymentId, OutsideCalls> clients) {}

    /** Found with {@link ServiceLoader}. Both methods throw {@link InvalidConfiguration} if a file or the port cannot be used. */
    interface Provider {

        void check(HttpSettings settings);

        /** Returns when it listens. */
        HttpEndpoint start(HttpSettings settings, Node node);
    }

    URI url();

    /** How many requests have been open for at least that time, including uploads and streams. */
    int openFor(Duration age);

    /** Accepts no more connections. Completes when all calls are answered or have begun to stream, or when the limit has passed. */
    CompletionStage<Done> drain(Duration limit);

    /**
     * Checks whether it could start on this machine, if it is enabled.
     *
     * @throws InvalidConfiguration if not
     */
    static void check(Config config) {
        HttpSettings settings = HttpSettings.fromConfig(config);
        if (settings.enabled()) {
            provider().check(settings);
        }
    }

    /** Starts it if it is enabled. */
    static Optional<HttpEndpoint> start(Node node) {
        HttpSettings settings = HttpSettings.fromConfig(node.system().settings().config());
        return settings.enabled() ? Optional.of(provider().start(settings, node)) : Optional.empty();
    }

    /** Whether the class path has an implementation. */
    static boolean isAvailable() {
        return providers().stream().findAny().isPresent();
    }

    private static ServiceLoader<Provider> providers() {
        return ServiceLoader.load(Provider.class, HttpEndpoint.class.getClassLoader());
    }

    private static Provider provider() {
        return providers()
                .findFirst()
                .orElseThrow(() -> new InvalidConfiguration(List.of(new ConfigProblem(
                        "swell.http.enabled", "needs the dependency io.swell:swell-http on the class path", "", ""))));
    }
}
