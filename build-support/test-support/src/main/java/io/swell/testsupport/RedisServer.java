package io.swell.testsupport;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A Redis server for tests, without persistence, on a free port of the loopback address. {@code REDIS_SERVER} names another program,
 * such as Valkey.
 */
public final class RedisServer {

    private static final String PROGRAM = System.getenv().getOrDefault("REDIS_SERVER", "redis-server");

    private final int port = FreePorts.one();
    private Process process;

    public RedisServer() throws IOException {
        process = start();
    }

    public static boolean isInstalled() {
        return Programs.find(PROGRAM).isPresent();
    }

    public int port() {
        return port;
    }

    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** After {@link #kill}, without the data. */
    public void startAgain() throws IOException {
        process = start();
    }

    private Process start() throws IOException {
        Process server = new ProcessBuilder(PROGRAM, "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
                .redirectErrorStream(true)
                .start();
        List<String> lines = new ArrayList<>();
        BufferedReader log = server.inputReader(StandardCharsets.UTF_8);
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            if (line.contains("Ready to accept connections")) {
                return server;
            }
            lines.add(line);
        }
        throw new IOException(PROGRAM + " did not start: " + lines);
    }
}
