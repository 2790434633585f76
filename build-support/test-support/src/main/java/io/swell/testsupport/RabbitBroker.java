package io.swell.testsupport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** RabbitMQ from Debian's package, or the start script that {@code RABBITMQ_SERVER} names. No user may read the queue {@code secret}. */
public final class RabbitBroker implements AutoCloseable {

    private static final String PROGRAM =
            System.getenv().getOrDefault("RABBITMQ_SERVER", "/usr/lib/rabbitmq/bin/rabbitmq-server");

    /** One scheduler, without busy waiting. */
    private static final String ERLANG =
            "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}";

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final List<Integer> ports = FreePorts.several(3);
    private final List<Process> processes = new ArrayList<>();
    private final ProcessBuilder server = new ProcessBuilder(PROGRAM);
    private final Path home;

    /** Starts it on the loopback address, with its files in this folder. */
    public RabbitBroker(Path home) throws IOException {
        Path settings = Files.writeString(home.resolve("rabbitmq.conf"), """
                listeners.tcp.1 = 127.0.0.1:%d
                default_permissions.configure = .*
                default_permissions.read = ^(?!secret).*
                default_permissions.write = ^(?!secret).*
                """.formatted(ports.get(0)));
        this.home = home;
        Map<String, String> variables = server.environment();
        variables.put("HOME", home.toString());
        variables.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        variables.put("ERL_EPMD_PORT", "" + ports.get(1));
        variables.put("RABBITMQ_DIST_PORT", "" + ports.get(2));
        variables.put("RABBITMQ_NODENAME", "test@localhost");
        variables.put("RABBITMQ_CONFIG_FILE", settings.toString());
        variables.put("RABBITMQ_MNESIA_BASE", home + "/data");
        variables.put("RABBITMQ_LOG_BASE", home + "/log");
        variables.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                Files.writeString(home.resolve("plugins"), "[].").toString());
        variables.put("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG);
        // Erlang would start this daemon by itself, and leave it running.
        start(new ProcessBuilder("epmd", "-address", "127.0.0.1", "-port", "" + ports.get(1)), ports.get(1), home);
        start(server, ports.get(0), home);
    }

    public static boolean isInstalled() {
        return Files.isExecutable(Path.of(PROGRAM));
    }

    public int port() {
        return ports.get(0);
    }

    /** Stops it in an orderly way, so that it keeps its durable queues, and starts it again. */
    public void restart() throws IOException {
        Process stopping = processes.remove(1);
        stopping.destroy();
        stopping.onExit().join();
        start(server, port(), home);
    }

    private void start(ProcessBuilder command, int port, Path home) throws IOException {
        Path log = home.resolve(port + ".out");
        Process process = command.directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        long began = System.nanoTime();
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (IOException e) {
                if (!process.isAlive() || System.nanoTime() - began > PATIENCE.toNanos()) {
                    close();
                    throw new IOException(command.command() + " did not start: " + Files.readString(log), e);
                }
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    /** Kills it. May be called again. */
    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
        processes.clear();
    }
}
