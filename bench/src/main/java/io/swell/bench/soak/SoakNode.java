package io.swell.bench.soak;

import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.ChildCommands;
import io.swell.spring.NodeCustomizer;
import io.swell.spring.SwellDeployment;
import io.swell.spring.boot.SwellAutoConfiguration;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.amqp.RabbitAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/** The Spring application that runs on the nodes of the soak test. */
@ImportAutoConfiguration({SwellAutoConfiguration.class, RabbitAutoConfiguration.class})
public class SoakNode {

    static final String FOLDER = "soak.folder";
    static final String QUEUE = "jobs";
    static final int TOKENS = 10;

    /** Each has the {@link Methods}, and is called for one of them. */
    static final List<String> SERVICES = List.of("waiting", "computing", "stream", "uploads", "leaking");

    /** Each answer depends on the number of its call, so that the caller notices an answer to another call. */
    public interface Methods {
        long fetch(long call);

        long compute(long call);

        Stream<Long> tokens(long call);

        /** The file begins with the number of the call. Returns its hash code. */
        int upload(byte[] file);

        /** Returns the id of the process, which keeps these bytes for ever. */
        long leak(long call, int bytes);
    }

    private record Replica(Journal journal) implements Methods {

        private static final Queue<byte[]> LEAKED = new ConcurrentLinkedQueue<>();
        private static final BigInteger PRIME = BigInteger.TWO.pow(1_279).subtract(BigInteger.ONE);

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
        new SpringApplicationBuilder(SoakNode.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .run(arguments);
        if (!Swell.isPoolProcess()) {
            commands.on("usage", none -> Growth.ofThisJvm()).serve();
        }
    }

    @Bean
    NodeCustomizer services() {
        return node -> SERVICES.forEach(name -> node.service(name, Methods.class, replica -> {
            journal.note(Journal.Event.REPLICA, replica.replica());
            return new Replica(journal);
        }));
    }

    @SwellDeployment(QUEUE)
    @RabbitListener(queues = QUEUE, concurrency = "2")
    void run(String job) throws InterruptedException {
        journal.note(Journal.Event.JOB_BEGAN, job);
        Thread.sleep(1_000 * (1 + Long.parseLong(job) % 20));
        journal.note(Journal.Event.JOB_ENDED, job);
    }
}
