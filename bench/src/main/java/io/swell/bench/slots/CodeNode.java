package io.swell.bench.slots;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.node.NodeMain;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The JVM with the replicas of {@link RealSlots}. Arguments: the seed's port, the slow server's URL, and that of PostgreSQL. */
public final class CodeNode {

    /** A method for each {@link RealCode}. */
    public interface Methods {
        int fetch() throws IOException, InterruptedException;

        CompletionStage<Integer> fetchLater();

        Stream<String> tokens();

        boolean query() throws SQLException;

        int hash() throws NoSuchAlgorithmException;
    }

    private static final int TOKENS = 10;

    private record Replica(HttpClient http, HttpRequest slow, HikariDataSource pool, int hashRounds)
            implements Methods {

        @Override
        public int fetch() throws IOException, InterruptedException {
            return http.send(slow, BodyHandlers.discarding()).statusCode();
        }

        @Override
        public CompletionStage<Integer> fetchLater() {
            return http.sendAsync(slow, BodyHandlers.discarding()).thenApply(response -> response.statusCode());
        }

        @Override
        public Stream<String> tokens() {
            return Stream.generate(CodeNode::token).limit(TOKENS);
        }

        @Override
        public boolean query() throws SQLException {
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement()) {
                return statement.execute("SELECT pg_sleep(" + RealCode.POSTGRES.waitSeconds + ")");
            }
        }

        @Override
        public int hash() throws NoSuchAlgorithmException {
            return digest(hashRounds);
        }
    }

    private CodeNode() {}

    public static void main(String[] arguments) throws NoSuchAlgorithmException {
        int rounds = roundsFor(RealCode.COMPUTING.cpuSeconds);
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest slow = HttpRequest.newBuilder(URI.create(arguments[1])).build();
        NodeBuilder node = Swell.node(system(BenchNode.freePort(), Integer.parseInt(arguments[0]), "replica"));
        for (RealCode code : RealCode.values()) {
            code.settings()
                    .forEach(setting -> node.service(
                            code.deployment(setting),
                            Methods.class,
                            replica -> new Replica(http, slow, pool(arguments[2]), rounds)));
        }
        node.start();
        new ChildCommands().serve();
    }

    static ActorSystem<Void> system(int port, int seed, String roles) {
        return ActorSystem.create(
                Behaviors.empty(), NodeMain.SYSTEM_NAME, BenchNode.config(port, seed, roles, RealCode.configuration()));
    }

    /** It connects with its first query. */
    private static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(RealCode.CONNECTIONS);
        return pool;
    }

    private static String token() {
        try {
            Thread.sleep(Math.round(1e3 * RealCode.STREAM.waitSeconds / TOKENS));
            return "word";
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int digest(int rounds) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        byte[] block = new byte[1_024];
        for (int i = 0; i < rounds; i++) {
            block[0] = digest.digest(block)[0];
        }
        return block[0];
    }

    /** Measured once the code is compiled. */
    private static int roundsFor(double seconds) throws NoSuchAlgorithmException {
        int rounds = 10_000;
        for (int i = 0; i < 30; i++) {
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            var _ = digest(rounds);
            rounds = (int) (rounds
                    * seconds
                    * 1e9
                    / (double) (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began));
        }
        return rounds;
    }
}
