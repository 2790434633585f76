package io.swell.bench.trial;

import com.typesafe.config.ConfigUtil;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.nodes.PoolProcesses;
import io.swell.bench.trial.ShopNode.Shop;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** A controller and a pool of {@link ShopNode}s, with the README's settings. This JVM calls them; web requests go to the nodes in turn. */
final class ShopCluster implements AutoCloseable {

    /** Concurrent requests that fill a node. */
    static final int SLOTS = 20;

    private static final String SETTINGS =
            """
            swell.management.enabled = false
            swell.deployments.shop.autoscaling { max-replicas = 10, slo.wait = 500ms }
            swell.node-pools.general { resources { cpu = 2, node = 1 }, min-nodes = 1, max-nodes = 10, processes.java-options = ["%s"] }
            """
                    .formatted(PoolProcesses.MARK);

    private static final String OF_WEB = "swell.spring.web.deployment = shop\n";
    private static final String OF_SERVICE =
            "swell.deployments.shop { max-ongoing-requests = auto, max-auto-requests = %d, resources.node = 1 }\n"
                    .formatted(SLOTS);

    final PoolProcesses pool = new PoolProcesses();
    final ChildJvm controller;

    private final Path folder = Files.createTempDirectory("swell-bench-");
    private final Path portFolder = Files.createDirectory(folder.resolve("ports"));
    private final AtomicInteger turn = new AtomicInteger();
    private final Swell swell;
    private final @Nullable Shop service;
    private volatile List<String> ports = List.of();

    ShopCluster(boolean isWeb) throws IOException {
        int seed = BenchNode.freePort();
        String settings = SETTINGS + (isWeb ? OF_WEB : OF_SERVICE);
        Path config = Files.writeString(
                folder.resolve("application.conf"),
                settings
                        + """
                        akka.remote.artery.canonical { hostname = 127.0.0.1, port = %d }
                        akka.cluster { seed-nodes = [%s], roles = [controller, handle] }
                        swell.cluster.state-folder = null
                        """
                                .formatted(seed, ConfigUtil.quoteString(BenchNode.address(seed))));
        controller = ChildJvm.start(
                "controller",
                ShopNode.class,
                256,
                List.of(
                        "-XX:-AlwaysPreTouch",
                        "-XX:TieredStopAtLevel=1",
                        "-Dconfig.file=" + config,
                        "-D" + ShopNode.PORTS + "=" + portFolder,
                        "-D" + ShopNode.IS_WEB + "=" + isWeb,
                        "-Dserver.address=127.0.0.1",
                        "-Dserver.port=" + BenchNode.freePort(),
                        "-Dserver.tomcat.threads.max=" + SLOTS));
        swell = Swell.node(BenchNode.config(BenchNode.freePort(), seed, "handle", settings))
                .start();
        service = isWeb ? null : swell.client("shop", Shop.class);
    }

    void awaitFirstNode() {
        Rig.await(
                "the first node",
                Duration.ofSeconds(1),
                () -> look().filter(shop -> shop.running() > 0).isPresent() && (service != null || !ports.isEmpty()));
    }

    /** Finds the nodes that are ready, and returns the status unless the controller is silent. */
    Optional<DeploymentStatus> look() {
        ports = List.of(Objects.requireNonNull(portFolder.toFile().list()));
        return swell.status(Duration.ofSeconds(1))
                .thenApply(status -> status.deployments().stream().findFirst())
                .exceptionally(silent -> Optional.empty())
                .toCompletableFuture()
                .join();
    }

    void order(long millis, long notBeforeEpochMillis) throws IOException {
        if (service != null) {
            service.order(millis, notBeforeEpochMillis);
            return;
        }
        List<String> ready = ports;
        String port = ready.get(turn.getAndIncrement() % ready.size());
        URI uri = URI.create("http://127.0.0.1:" + port + "/orders/" + millis + "/" + notBeforeEpochMillis);
        try (InputStream answer = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            answer.readAllBytes();
        }
    }

    @Override
    public void close() throws IOException {
        swell.system().terminate();
        controller.close();
        pool.close();
        FileSystemUtils.deleteRecursively(folder);
    }
}
