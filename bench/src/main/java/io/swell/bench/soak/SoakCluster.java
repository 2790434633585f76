package io.swell.bench.soak;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.jvm.PoolProcesses;
import io.swell.node.NodeMain;
import io.swell.shared.protocol.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;

/** Three controller nodes with a pool of processes, a node with replicas and the HTTP port, and this JVM as the caller. */
final class SoakCluster implements AutoCloseable {

    /** The README's settings. Replicas and nodes are small, so that a pool fits on two CPUs. */
    static final String SERVICE =
            "resources.cpu = 0.1, max-ongoing-requests = auto, autoscaling { max-replicas = 30, slo.wait = 500ms }";

    /**
     * Such small replicas could stay on the node with the HTTP port, which is never killed, paused or drained. So two of the deployments
     * need the pool's resource. All their replicas fit on the one node that {@code leaking} needs anyway.
     */
    static final String ACTORS = """
            first-link { %1$s }
            second-link { %1$s, resources.pooled = 0.1 }
            one-way { %1$s, resources.pooled = 0.1 }
            troubled { %1$s }
            quick { %1$s }
            """.formatted(SERVICE + ", resources.cpu = 0.05, autoscaling.max-replicas = 3");

    private static final String SETTINGS = """
            swell.spring.web.deployment = web
            swell.deployments {
              web.autoscaling { max-replicas = 10, slo.wait = 500ms }
              waiting { %1$s }
              # Further nodes would bring no further CPUs for a spike.
              computing { %1$s, autoscaling.max-replicas = 3 }
              querying { %1$s }
              stream { %1$s }
              uploads { %1$s, http = true }
              # Only the pool offers this resource: a node outside it cannot be replaced.
              leaking.resources { cpu = 0.05, pooled = 1 }
              jobs { resources.cpu = 0.1, autoscaling { min-replicas = 0, max-replicas = 3, backlog.drain-within = 1m } }
              %3$s
            }
            swell.node-pools.general {
              resources { cpu = 0.5, pooled = 10 }, max-nodes = 6, spare = 0, keep-empty = 30s
              processes.java-options = ["%2$s"]
            }
            """.formatted(SERVICE, PoolProcesses.MARK, ACTORS);

    private static final String CONTROLLER_ROLES = "controller, handle";
    private static final int HEAP_MEBIBYTES = 256;

    /** The third controller node has the controller for most of the run. */
    private static final List<String> STAYING = List.of("controller3", "controller4", "front");

    final int httpPort = BenchNode.freePort();
    final PoolProcesses pool = new PoolProcesses();
    final Swell swell;

    private final int seed = BenchNode.freePort();
    private final Map<String, ChildJvm> nodes = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final Queue<String> controllersByAge = new ArrayDeque<>();
    private final Path folder;
    private final List<String> sharedOptions;
    private int controllersStarted;

    SoakCluster(Path folder, int brokerPort, String databaseUrl) {
        this.folder = folder;
        this.sharedOptions = List.of(
                "-XX:-AlwaysPreTouch",
                "-XX:+ExitOnOutOfMemoryError",
                // The pool's nodes share the controller's standard output, which carries its answers.
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:gc:file=" + folder.resolve("gc-%p.log") + ":time",
                "-D" + SoakNode.FOLDER + "=" + folder,
                "-D" + SoakNode.DATABASE + "=" + databaseUrl,
                "-D" + SoakNode.ROUNDS + "=" + SoakNode.roundsToBurn(),
                "-Dserver.address=127.0.0.1",
                // Tomcat would keep the buffers of up to 200 stalled requests, 75 KB each, which looks like a leak.
                "-Dserver.tomcat.processor-cache=10",
                "-Dspring.rabbitmq.addresses=127.0.0.1:" + brokerPort);
        this.swell = Swell.node(ActorSystem.create(
                        Behaviors.empty(), NodeMain.SYSTEM_NAME, BenchNode.config(seed, seed, "handle", SETTINGS)))
                .start();
    }

    void start() throws IOException {
        addControllers();
        add(
                "front",
                "handle, replica",
                "swell { replica-host.resources.cpu = 0.3, http { enabled = true, port = %d } }".formatted(httpPort));
    }

    void addControllers() throws IOException {
        while (controllersByAge.size() < 3) {
            controllersStarted++;
            controllersByAge.add("controller" + controllersStarted);
            add("controller" + controllersStarted, CONTROLLER_ROLES, "");
        }
    }

    private void add(String name, String roles, String more) throws IOException {
        launch(name, roles, more);
        Rig.await(name + " to join", () -> isUp(name));
    }

    boolean isUp(String name) {
        String address = BenchNode.address(Objects.requireNonNull(ports.get(name)));
        return StreamSupport.stream(
                        Cluster.get(swell.system()).state().getMembers().spliterator(), false)
                .anyMatch(member -> member.address().toString().equals(address)
                        && member.status().equals(MemberStatus.up()));
    }

    /** A node that ran before gets its address and its state again. */
    private void launch(String name, String roles, String more) throws IOException {
        String own = """
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["%s"], roles = [%s] }
                swell.cluster.state-folder = "%s"
                """.formatted(
                        ports.computeIfAbsent(name, first -> BenchNode.freePort()),
                        BenchNode.address(seed),
                        roles,
                        folder.resolve(name));
        List<String> options = new ArrayList<>(sharedOptions);
        options.add("-Dconfig.file=" + Files.writeString(folder.resolve(name + ".conf"), SETTINGS + own + more));
        options.add("-D" + SoakNode.SOURCE_ADDRESS + "=" + sourceAddress(name));
        options.add("-Dserver.port=" + BenchNode.freePort());
        ChildJvm jvm = ChildJvm.start(name, SoakNode.class, HEAP_MEBIBYTES, options);
        Files.createLink(folder.resolve(name + "-" + jvm.pid() + ".log"), jvm.log());
        Optional.ofNullable(nodes.put(name, jvm)).ifPresent(ChildJvm::close);
    }

    /** The id of the process of the oldest controller node, which has the controller. */
    long controllerPid() {
        return node(controllersByAge.element()).pid();
    }

    /** Returns the id of its process. */
    long killController() {
        return kill(controllersByAge.remove());
    }

    /** Returns the name of its node, which will join again as the youngest. */
    String cutOffController() throws IOException, InterruptedException {
        String name = controllersByAge.remove();
        controllersByAge.add(name);
        Firewall.cut(Objects.requireNonNull(ports.get(name)), sourceAddress(name));
        return name;
    }

    /** Each node connects from a loopback address of its own, by which the firewall knows it. */
    private String sourceAddress(String name) {
        int port = Objects.requireNonNull(ports.get(name));
        return "127.1." + port / 256 + "." + port % 256;
    }

    /** Returns the ids of their processes. */
    List<Long> killAllControllers() {
        return controllersByAge.stream().map(this::kill).toList();
    }

    /** Does not wait for each to join, since none can before most are back. */
    void restartAllControllers() throws IOException {
        for (String name : controllersByAge) {
            launch(name, CONTROLLER_ROLES, "");
        }
    }

    private long kill(String name) {
        node(name).kill();
        return node(name).pid();
    }

    private ChildJvm node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    /** Empty while no controller answers. */
    Optional<ClusterStatus> status() {
        try {
            return Optional.of(
                    swell.status(Duration.ofSeconds(5)).toCompletableFuture().join());
        } catch (CompletionException _) {
            return Optional.empty();
        }
    }

    /** What the nodes that stay use now, by their names. */
    Map<String, JsonNode> usage() {
        Map<String, JsonNode> usage = new HashMap<>();
        nodes.forEach((name, jvm) -> {
            if (STAYING.contains(name)) {
                usage.put(name, jvm.ask("usage"));
            }
        });
        usage.put("caller", new ObjectMapper().valueToTree(GrowthCheck.ofThisJvm()));
        return usage;
    }

    @Override
    public void close() {
        nodes.values().forEach(ChildJvm::close);
        pool.close();
        swell.system().terminate();
    }
}
