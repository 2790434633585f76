package io.swell.bench.jvm;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Configuration of the nodes of a bench, and the names and addresses that its JVMs share. */
public final class BenchNode {

    /** Path of the {@code NaiveSink} in the controller's JVM. */
    public static final String SINK_PATH = "/system/bench-sink";

    /**
     * Configuration for benches that measure CPU time to the millisecond per second. Akka checks its timers 10 times a
     * second instead of 100, since 100 checks cost more than what is measured. Do not use it to measure delays.
     */
    public static final String QUIET = """
            akka.scheduler.tick-duration = 100ms
            akka.cluster.scheduler.tick-duration = 100ms
            """;

    /** The ports end below those that Linux gives to outgoing connections, which could take the port of a node while it is down. */
    private static final int FIRST_PORT = 20_000;

    private static final int PORTS = 12_000;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private BenchNode() {}

    /** Returns a free port, and a different one each time. */
    public static int freePort() {
        for (int tries = 1; ; tries++) {
            int port = FIRST_PORT + NEXT_PORT.getAndIncrement() % PORTS;
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException e) {
                if (tries == PORTS) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    public static String address(int port) {
        return "akka://" + NodeMain.SYSTEM_NAME + "@127.0.0.1:" + port;
    }

    /**
     * Configuration of a node.
     *
     * @param seedPort port of the cluster's first node; for the first node itself the same as {@code port}
     * @param roles separated by commas
     */
    public static Config config(int port, int seedPort, String roles, String overrides) {
        return NodeMain.withDefaults(ConfigFactory.parseString(overrides)
                .withFallback(ConfigFactory.parseString(String.join(
                        "\n",
                        "akka.remote.artery.canonical.port = " + port,
                        "akka.cluster.seed-nodes = [\"" + address(seedPort) + "\"]",
                        "akka.cluster.roles = [" + roles + "]",
                        "akka.coordinated-shutdown.exit-jvm = off",
                        "swell.cluster.state-folder = null"))));
    }

    /** HOCON of deployments with the default autoscaling. */
    public static String deployments(int count) {
        StringBuilder text = new StringBuilder("swell.deployments {\n");
        for (int i = 0; i < count; i++) {
            text.append(deployment(i)).append(" { autoscaling {} }\n");
        }
        return text.append("}\n").toString();
    }

    /** Returns a deployment name of realistic length. */
    public static DeploymentId deployment(int number) {
        return new DeploymentId(String.format(Locale.ROOT, "team-%02d-model-%05d", number % 40, number));
    }

    public static ProcessId process(int number) {
        return new ProcessId("10.0." + number / 250 % 250 + "." + (number % 250 + 1) + ":25520", number + 1_000_000L);
    }
}
