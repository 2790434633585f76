package io.swell.bench.soak;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.ChildCommands;
import io.swell.spring.NodeCustomizer;
import io.swell.spring.SwellDeployment;
import io.swell.spring.boot.SwellAutoConfiguration;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The Spring application that runs on the nodes of the soak test. */
@ImportAutoConfiguration({
    SwellAutoConfiguration.class,
    RabbitAutoConfiguration.class,
    TomcatServletWebServerAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class
})
@Import(SoakWeb.class)
public class SoakNode {

    static final String FOLDER = "soak.folder";
    static final String DATABASE = "soak.database";
    static final String SOURCE_ADDRESS = "soak.source-address";
    static final Duration BURNED = Duration.ofMillis(200);
    static final String QUEUE = "jobs";
    static final String ROUNDS = "soak.rounds";
    static final int TOKENS = 10;

    private static final BigInteger PRIME = BigInteger.TWO.pow(1_279).subtract(BigInteger.ONE);

    /** Each has the {@link Methods}, and is called for one of them. */
    static final List<String> SERVICES = List.of("waiting", "computing", "querying", "stream", "uploads", "leaking");

    /** Each answer depends on the number of its call, so that the caller notices an answer to another call. */
    public interface Methods {
        long fetch(long call);

        long compute(long call);

        /** Uses a CPU for the time {@link #BURNED}. */
        long burn(long call);

        long query(long call);

        Stream<Long> tokens(long call);

        /** The file begins with the number of the call. Returns its hash code. */
        int upload(byte[] file);

        /** Returns the id of the process, which keeps these bytes for ever. */
        long leak(long call, int bytes);
    }

    private record Replica(Journal journal, DataSource pool) implements Methods {

        private static final Queue<byte[]> LEAKED = new ConcurrentLinkedQueue<>();

        @Override
        public long fetch(long call) {
            journal.note(Journal.Event.CALL, call);
            Rig.sleep(Duration.ofMillis(300));
            return call;
        }

        /** By Fermat's little theorem, the result is the argument. */
        @Override
        public long compute(long call) {
            journal.note(Journal.Event.CALL, call);
            return BigInteger.valueOf(call).modPow(PRIME, PRIME).longValueExact();
        }

        /** Counts rounds, since a virtual thread has no CPU time. */
        @Override
        public long burn(long call) {
            journal.note(Journal.Event.CALL, call);
            BigInteger result = BigInteger.valueOf(call);
            for (long round = Long.getLong(ROUNDS, 1); round > 0; round--) {
                result = result.modPow(PRIME, PRIME);
            }
            return result.longValueExact();
        }

        @Override
        public long query(long call) {
            journal.note(Journal.Event.CALL, call);
            return Database.echo(pool, call);
        }

        @Override
        public Stream<Long> tokens(long call) {
            journal.note(Journal.Event.CALL, call);
            return Stream.iterate(call, last -> {
                        Rig.sleep(Duration.ofMillis(300));
                        return last + 1;
                    })
                    .limit(TOKENS);
        }

        @Override
        public int upload(byte[] file) {
            journal.note(Journal.Event.CALL, ByteBuffer.wrap(file).getLong());
            return Arrays.hashCode(file);
        }

        @Override
        public long leak(long call, int bytes) {
            journal.note(Journal.Event.CALL, call);
            LEAKED.add(new byte[bytes]);
            return ProcessHandle.current().pid();
        }
    }

    private final Journal journal = new Journal(Path.of(System.getProperty(FOLDER)));

    public static void main(String[] arguments) {
        ChildCommands commands = new ChildCommands();
        System.setOut(System.err);
        if (!Swell.isPoolProcess()) { // those inherit the options of the controller's node
            System.setProperty(
                    "akka.remote.artery.advanced.tcp.outbound-client-hostname", System.getProperty(SOURCE_ADDRESS));
        }
        ConfigurableApplicationContext context = new SpringApplicationBuilder(SoakNode.class)
                .web(WebApplicationType.SERVLET)
                .bannerMode(Banner.Mode.OFF)
                .run(arguments);
        Journal journal = context.getBean(Journal.class);
        if (!Swell.isPoolProcess()
                && ConfigFactory.load().getStringList("akka.cluster.roles").contains("controller")) {
            // After a call of Swell.system(), a node that was cut off would exit instead of joining again.
            journal.note(Journal.Event.NODE_BEGAN, "a controller node");
        } else {
            announce(
                    context.getBean(Swell.class).system(),
                    journal,
                    context.getEnvironment().getRequiredProperty("local.server.port"));
        }
        if (!Swell.isPoolProcess()) {
            commands.on("usage", _ -> GrowthCheck.ofThisJvm()).serve();
        }
    }

    private static void announce(ActorSystem<?> system, Journal journal, String webPort) {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "soak-journal", () -> {
            journal.note(Journal.Event.NODE_ENDS, shutdown.getShutdownReason().orElseThrow());
            return CompletableFuture.completedFuture(Done.getInstance());
        });
        journal.note(Journal.Event.NODE_BEGAN, Cluster.get(system).selfMember().address());
        if (Cluster.get(system).selfMember().hasRole("replica")) {
            journal.note(
                    Journal.Event.REPLICA, SoakWeb.name(ProcessHandle.current().pid()));
            journal.note(Journal.Event.WEB_PORT, webPort);
        }
    }

    /** The rounds of {@code burn} that take the time {@link #BURNED} on this machine. */
    static long roundsToBurn() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        BigInteger number = BigInteger.TEN;
        long rounds = 0;
        for (int attempt = 0; attempt < 10; attempt++) { // only the last counts, when the code is compiled
            long end = threads.getCurrentThreadCpuTime() + BURNED.toNanos();
            for (rounds = 0; threads.getCurrentThreadCpuTime() < end; rounds++) {
                number = number.modPow(PRIME, PRIME);
            }
        }
        return rounds;
    }

    @Bean
    Journal journal() {
        return journal;
    }

    /** With HikariCP's defaults, as in Spring Boot: ten connections, and a timeout of 30 s. */
    @Bean
    HikariDataSource pool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(System.getProperty(DATABASE));
        return pool;
    }

    @Bean
    NodeCustomizer services(DataSource pool) {
        return node -> SERVICES.forEach(name -> node.service(name, Methods.class, replica -> {
            journal.note(Journal.Event.REPLICA, replica.replica());
            return new Replica(journal, pool);
        }));
    }

    @Bean
    NodeCustomizer actors() {
        return node -> {
            SoakChain.register(node, journal);
            SoakReceiver.register(node, journal);
            RoutedActors.register(node);
        };
    }

    @SwellDeployment(QUEUE)
    @RabbitListener(queues = QUEUE, concurrency = "2")
    void run(String job) throws InterruptedException {
        journal.note(Journal.Event.JOB_BEGAN, job);
        Thread.sleep(1_000 * (1 + Long.parseLong(job) % 20));
        journal.note(Journal.Event.JOB_ENDED, job);
    }
}
