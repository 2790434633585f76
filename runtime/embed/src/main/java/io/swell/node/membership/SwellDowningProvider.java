package io.swell.node.membership;

import akka.actor.ActorSystem;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.DowningProvider;
import akka.cluster.sbr.SplitBrainResolverProvider;
import akka.cluster.sbr.SplitBrainResolverSettings;
import com.typesafe.config.Config;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Starts the {@link PatientResolver}, or Akka's split brain resolver if the operator has chosen a strategy or a role for that. Named by
 * {@code akka.cluster.downing-provider-class}.
 */
public final class SwellDowningProvider extends DowningProvider {

    private static final String CONFIG = "akka.cluster.split-brain-resolver.";

    private final ActorSystem system;
    private final CompletableFuture<String> singletons = new CompletableFuture<>();

    /** Called by Akka. */
    public SwellDowningProvider(ActorSystem system) {
        this.system = system;
    }

    /**
     * How long Akka waits after the removal of a node before it starts the node's singletons and shards elsewhere. Only those ask for it,
     * and Swell's controller has a margin of its own. So the question shows that the program has some.
     */
    @Override
    public FiniteDuration downRemovalMargin() {
        singletons.complete("a cluster singleton, or the coordinator of shards");
        FiniteDuration configured = Cluster.get(system).settings().DownRemovalMargin();
        SplitBrainResolverSettings resolver =
                new SplitBrainResolverSettings(system.settings().config());
        return configured.length() > 0
                ? configured
                : resolver.DowningStableAfter().max(resolver.DownAllWhenUnstable());
    }

    @Override
    public Option<Props> downingActorProps() {
        return isPatient(system.settings().config())
                ? Option.apply(PatientResolver.props(singletons))
                : new SplitBrainResolverProvider(system).downingActorProps();
    }

    /** The first singleton or shard region of the program that was found in this system. */
    public static Optional<String> singletonsOf(ClassicActorSystemProvider system) {
        return Cluster.get(system).downingProvider() instanceof SwellDowningProvider swells
                        && swells.singletons.isDone()
                ? Optional.of(swells.singletons.join())
                : Optional.empty();
    }

    /** Whether a cluster with this configuration is Swell's own, and not one that a program runs by Akka's rules. */
    public static boolean isConfigured(Config config) {
        return config.getString("akka.cluster.downing-provider-class").equals(SwellDowningProvider.class.getName());
    }

    /** Whether nodes with this configuration go on when other nodes fail. */
    public static boolean isPatient(Config config) {
        return isConfigured(config)
                && config.getString(CONFIG + "active-strategy").equals("keep-majority")
                && configuredRole(config).isEmpty();
    }

    /** Empty if the strategy has none. */
    static String configuredRole(Config config) {
        String key = CONFIG + config.getString(CONFIG + "active-strategy") + ".role";
        return config.hasPath(key) ? config.getString(key) : "";
    }
}
