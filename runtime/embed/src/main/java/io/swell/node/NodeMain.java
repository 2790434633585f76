package io.swell.node;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.setup.Setup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.Swell;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.nodes.providers.NodeProviders;
import io.swell.node.checks.MergedJar;
import io.swell.node.libraries.LibraryVersions;
import io.swell.node.management.ManagementEndpoint;
import io.swell.node.membership.RemovalTimes;
import io.swell.node.remoting.ClusterPort;
import io.swell.node.remoting.LoneAccess;
import io.swell.node.services.HttpEndpoint;
import io.swell.node.shutdown.LeavingTime;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import io.swell.shared.jackson.JacksonParts;
import io.swell.shared.recording.RecordingWriter;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts one node: an actor system that joins or forms a cluster, and Swell in it. SIGTERM drains it. */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class NodeMain {

    /** Part of every address: nodes of one cluster share it. */
    public static final String SYSTEM_NAME = "swell";

    /** The environment variable that names a file with what the platform knows: roles, addresses, discovery and pools. */
    public static final String PLATFORM_CONFIG = "SWELL_PLATFORM_CONFIG";

    private static final class CreatedBySwell extends Setup {}

    private NodeMain() {}

    /**
     * The configuration of a node. System properties override the file of {@link #PLATFORM_CONFIG}, which overrides the operator's
     * configuration, which overrides {@code
     * swell-node.conf} and the defaults of libraries. Unless they are set, the times of Akka's split brain
     * resolver follow from {@code swell.cluster.size}, and the time that a node may take to leave from {@link
     * LeavingTime}. The platform's roles are added to the application's own.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if what is under {@code swell.cluster} is wrong
     */
    public static Config withDefaults(Config operators) {
        return withDefaults(operators, System.getenv());
    }

    static Config withDefaults(Config operators, Map<String, String> environment) {
        LibraryVersions.requireConfigLibrary();
        MergedJar.requireDefaults();
        Config overrides = ConfigFactory.defaultOverrides();
        Config platform = PlatformFile.read(environment);
        Config configured = overrides.withFallback(platform).withFallback(operators);
        Config defaults = ConfigFactory.parseResources("swell-node.conf")
                .withValue(
                        "akka.coordinated-shutdown.exit-jvm", ConfigValueFactory.fromAnyRef(true, "Swell's defaults"))
                .withFallback(ConfigFactory.defaultReferenceUnresolved());
        Config resolved = configured.withFallback(defaults).resolve();
        LibraryVersions.require(resolved);
        Config ofPod = PodDefaults.of(resolved, environment);
        if (!ofPod.isEmpty()) {
            defaults = ofPod.withFallback(defaults);
            resolved = configured.withFallback(defaults).resolve();
        }
        ClusterSettings cluster = ClusterSettings.fromConfig(resolved);
        Config node = JacksonParts.adapt(PodDefaults.withBrackets(configured
                .withFallback(RemovalTimes.of(cluster.size()))
                .withFallback(LeavingTime.derived(resolved))
                .withFallback(ServerDeployments.nodeDefaults(resolved))
                .withFallback(WebStarter.defaults(resolved))
                .withFallback(defaults)
                .resolve()));
        boolean hasFile = !platform.root().isEmpty();
        if (hasFile || !ofPod.isEmpty()) {
            Config ofPlatform = platform.withFallback(defaults);
            node = NodeRoles.joined(node, overrides.withFallback(operators).withFallback(ofPlatform), ofPlatform);
        }
        return hasFile ? PlatformFile.withoutUnusedHttp(node) : node;
    }

    static Config withOverrides(Config operators) {
        return ConfigFactory.defaultOverrides()
                .withFallback(PlatformFile.read(System.getenv()))
                .withFallback(operators);
    }

    /**
     * Starts a node. It joins its seed nodes or the nodes that it discovers, or forms a cluster of its own if it has
     * neither and {@code swell.cluster.join-itself} is true, as in {@code swell-node.conf}.
     *
     * @throws io.swell.shared.config.InvalidConfiguration if what is under {@code swell} is wrong, or the token file;
     *     nothing has started
     * @throws BadInput if load is to be recorded in a file that cannot be, or the port for other nodes is taken; nothing has started
     */
    public static ActorSystem<Void> start(Config config) {
        ActorSystem<Void> system = createSystem(SYSTEM_NAME, config);
        startIn(system);
        return system;
    }

    /**
     * Starts such a node without giving its actor system away, so that it rejoins after a removal.
     *
     * @hidden programs use {@link Swell#node()}
     */
    public static Rejoining startRejoining(String name, Config config) {
        ActorSystem<Void> system = Rejoining.createSystem(name, config, NodeMain::startIn);
        startIn(system);
        return Rejoining.get(system);
    }

    private static void startIn(ActorSystem<?> system) {
        Swell.get(system);
        if (Joining.isToJoinItself(system.settings().config())) {
            Cluster cluster = Cluster.get(system);
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
        }
    }

    /**
     * Creates the actor system of a node, after the checks that need none.
     *
     * @hidden programs use {@link Swell#node()}
     */
    public static ActorSystem<Void> createSystem(String name, Config config) {
        check(name, config);
        return ActorSystem.create(Behaviors.empty(), name, setupOf(config));
    }

    static ActorSystemSetup setupOf(Config config) {
        return ActorSystemSetup.create(BootstrapSetup.create(LoneAccess.close(config)), new CreatedBySwell());
    }

    /**
     * Whether Swell has created the actor system with these settings. It has then chosen the ports, and starts the node itself.
     *
     * @hidden for Swell's parts that Akka creates
     */
    public static boolean hasCreated(akka.actor.ActorSystem.Settings settings) {
        return settings.setup().get(CreatedBySwell.class).isPresent();
    }

    /**
     * Runs those checks alone.
     *
     * @hidden programs use {@link io.swell.NodeBuilder#prepare}
     */
    public static void check(String name, Config config) {
        SwellSettings settings = SwellSettings.fromConfig(config);
        settings.recorder().file().ifPresent(NodeMain::requireRecordable);
        ManagementEndpoint.check(settings.management());
        HttpEndpoint.check(config);
        if (config.getStringList("akka.cluster.roles").contains(ControllerSingleton.ROLE)) {
            settings.nodePools().forEach(pool -> NodeProviders.check(pool, config));
        }
        Joining.requireSeedsNamed(name, config);
        PodAccess.require(config, System.getenv());
        LoneAccess.problem(LoneAccess.close(config), settings)
                .or(() -> ClusterPort.problem(config))
                .ifPresent(problem -> {
                    throw new BadInput(List.of(problem));
                });
    }

    private static void requireRecordable(Path file) {
        try {
            RecordingWriter.open(file, Long.MAX_VALUE).close();
        } catch (FileSystemException _) {
            throw BadInput.of("swell.recorder.file", "must be a file that can be written", file);
        } catch (IOException e) {
            throw new BadInput(List.of("swell.recorder.file: " + e.getMessage()));
        }
    }
}
