package io.swell.spring.servers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.swell.Swell;
import io.swell.server.ServerLoad;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.spring.settings.NodeSettings;
import io.swell.spring.settings.SpringSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * The ports that the application shares with the JVMs of a pool with the provider {@code processes}. Each server with a deployment moves
 * to a free port, and the first JVM forwards connections from the configured one. A pool's JVM opens no other port of Spring's.
 */
public record SharedPorts(Optional<InetSocketAddress> web, Optional<InetSocketAddress> grpc) {

    private static final Logger LOG = LoggerFactory.getLogger(SharedPorts.class);
    private static final String NAME = "swellSharedPorts";
    private static final String MANAGEMENT_PORT = "management.server.port";

    /** To be called before the context is refreshed. */
    public static void prepare(ConfigurableApplicationContext context) {
        if (context.getBeanFactory().containsSingleton(NAME)) {
            return;
        }
        ConfigurableEnvironment environment = context.getEnvironment();
        Map<String, Object> changed = new HashMap<>();
        Optional<SpringSettings.Servers> servers = sharingServers(environment);
        Optional<InetSocketAddress> web =
                servers.flatMap(SpringSettings.Servers::web).flatMap(_ -> move("server.", 8080, environment, changed));
        Optional<InetSocketAddress> grpc = servers.flatMap(SpringSettings.Servers::grpc)
                .flatMap(_ -> move("spring.grpc.server.", 9090, environment, changed));
        if (Swell.isPoolProcess()) {
            changed.putIfAbsent("server.port", -1); // turns it off
            if (web.isEmpty() || environment.containsProperty(MANAGEMENT_PORT)) {
                changed.put(MANAGEMENT_PORT, -1);
            }
        }
        if (!changed.isEmpty()) {
            environment.getPropertySources().addFirst(new MapPropertySource(NAME, changed));
            context.getBeanFactory().registerSingleton(NAME, new SharedPorts(web, grpc));
        }
    }

    /** Empty unless this JVM starts processes or is one. */
    private static Optional<SpringSettings.Servers> sharingServers(ConfigurableEnvironment environment) {
        try {
            if (Swell.isPoolProcess()) {
                return Optional.of(
                        SpringSettings.serversOf(NodeSettings.ofPoolProcess().get()));
            }
            if (!environment.getProperty("swell.enabled", Boolean.class, true)
                    || environment.getPropertySources().contains(NodeSettings.TEST_SOURCE)
                    || Stream.of("swell.spring.web.deployment", "swell.spring.grpc.deployment")
                            .noneMatch(key -> environment.containsProperty(key)
                                    || ConfigFactory.defaultApplication().hasPath(key))) {
                return Optional.empty();
            }
            Config config =
                    NodeSettings.read(environment, Map.of(), Optional.empty()).get();
            return Optional.of(SpringSettings.serversOf(config)).filter(_ -> startsProcesses(config));
        } catch (InvalidConfiguration | ConfigException _) {
            return Optional.empty(); // the node reports it when it starts
        }
    }

    private static boolean startsProcesses(Config config) {
        Config defaults = config.getConfig("swell.node-pool-defaults");
        Config pools = config.getConfig("swell.node-pools");
        return config.getStringList("akka.cluster.roles").contains("controller")
                && pools.root().keySet().stream()
                        .map(ConfigUtil::joinPath)
                        .filter(pools::hasPath)
                        .anyMatch(pool -> pools.getConfig(pool)
                                .withFallback(defaults)
                                .getString("provider")
                                .equals("processes"));
    }

    /** Returns the address at which the server would have listened; empty if that has no fixed port. */
    private static Optional<InetSocketAddress> move(
            String prefix, int usual, Environment environment, Map<String, Object> changed) {
        int port = environment.getProperty(prefix + "port", Integer.class, usual);
        Optional<String> key = Stream.of(prefix + "address", prefix + "host")
                .filter(environment::containsProperty)
                .findFirst();
        if (port <= 0) {
            return Optional.empty();
        }
        InetSocketAddress shared = key.map(environment::getProperty)
                .filter(host -> !host.equals("*"))
                .map(host -> new InetSocketAddress(host, port))
                .orElseGet(() -> new InetSocketAddress(port));
        if (shared.isUnresolved()) {
            return Optional.empty(); // such as a Unix socket
        }
        changed.put(prefix + "port", 0);
        key.ifPresent(
                address -> changed.put(address, InetAddress.getLoopbackAddress().getHostAddress()));
        return Optional.of(shared);
    }

    void shareWeb(ApplicationServers servers, Environment environment) {
        Integer own = environment.getProperty("local.server.port", Integer.class);
        if (web.isPresent() && own != null) {
            share(servers.web().orElseThrow().get(), web.get(), own);
        }
    }

    static void share(ServerLoad load, InetSocketAddress shared, int ownPort) {
        load.sharePort(shared, ownPort);
        LOG.info("The application and the processes of its pool answer at port {}.", shared.getPort());
    }
}
