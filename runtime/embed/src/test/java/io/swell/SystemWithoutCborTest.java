package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import java.io.File;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A program with the starter's libraries, which creates its actor systems without Swell's help. */
class SystemWithoutCborTest {

    record Order(int number, Optional<String> note) {}

    public static final class Program {
        public static void main(String[] arguments) {
            try {
                serialize("local", "");
                // Without Swell's extension, which may come too late for a cluster.
                serialize("cluster", "akka.library-extensions = []");
            } catch (RuntimeException | LinkageError e) {
                System.out.println(e);
            }
            Runtime.getRuntime().halt(0);
        }

        private static void serialize(String provider, String more) {
            Config config = ConfigFactory.parseString("""
                    akka { logger-startup-timeout = 1m, actor.creation-timeout = 1m, actor.provider = %s }
                    akka.actor.serialization-bindings { "%s" = jackson-cbor }
                    akka.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 1m }
                    %s
                    """.formatted(provider, Order.class.getName(), more));
            Serialization serialization =
                    SerializationExtension.get(ActorSystem.create(provider, ConfigFactory.load(config)));
            byte[] bytes =
                    serialization.serialize(new Order(7, Optional.of("gift"))).get();
            System.out.println(provider + ": "
                    + serialization.deserialize(bytes, Order.class).get());
        }
    }

    @Test
    void startsAndSerializesEvenIfAkkasJarComesFirst() {
        String classPath = Stream.of(ForkedJvmCommand.testsClassPath().split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*jackson-(dataformat-cbor|datatype-jdk8|module-scala).*"))
                .sorted(Comparator.comparing(entry -> !entry.contains("serialization-jackson")))
                .collect(Collectors.joining(File.pathSeparator));

        try (ForkedJvm program =
                ForkedJvm.of(Program.class).classPath(classPath).start("program")) {
            program.awaitExit(Duration.ofMinutes(3));

            assertThat(program.output().all())
                    .contains(
                            "local: Order[number=7, note=Optional[gift]]",
                            "cluster: Order[number=7, note=Optional[gift]]");
        }
    }
}
