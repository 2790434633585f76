package io.swell.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmExitIT {

    private static final int WENT_ON = 7;
    private static final String INCLUDE = "include \"swell-node.conf\"\n";

    /** Takes settings and the kind of reason for its shutdown. */
    static final class Program {
        private record Own() implements CoordinatedShutdown.Reason {}

        public static void main(String[] arguments) throws InterruptedException {
            ActorSystem system = ActorSystem.create(
                    "program",
                    ConfigFactory.parseString(INCLUDE + "akka.remote.artery.canonical.port = 0\n" + arguments[0]));
            CoordinatedShutdown.Reason reason = switch (arguments[1]) {
                case "downing" -> CoordinatedShutdown.clusterDowningReason();
                case "unknown" -> CoordinatedShutdown.unknownReason();
                default -> new Own();
            };
            CoordinatedShutdown.get(system)
                    .run(reason, Optional.empty())
                    .toCompletableFuture()
                    .join();
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("swell-exit-jvm")) {
                    thread.join();
                }
            }
            System.exit(WENT_ON);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', downing, 255",
        "'', own, 0",
        "'', unknown, " + WENT_ON,
        "akka.coordinated-shutdown.exit-jvm = off, downing, " + WENT_ON,
        "swell.cluster.exit-jvm = false, downing, " + WENT_ON
    })
    void theIncludeEndsTheJvmUnlessTheReasonOrTheProgramSaysOtherwise(String settings, String reason, int code) {
        try (ForkedJvm program = ForkedJvm.of(Program.class, settings, reason).start("program")) {
            assertThat(program.awaitExit(Duration.ofMinutes(2))).isEqualTo(code);
        }
    }

    @Test
    void theIncludeLeavesTheKeyAloneThatPlayRefuses() {
        Config config = ConfigFactory.load(ConfigFactory.parseString(INCLUDE));

        assertThat(config.getBoolean("akka.coordinated-shutdown.exit-jvm")).isFalse();
        assertThat(JvmExit.isOn(config)).isTrue();
    }
}
