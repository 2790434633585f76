package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.ConfigFactory;
import io.swell.node.LoggedLines;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class DeadLetterLogMailboxTest {

    @Test
    void aNodeLogsTheProgramsDeadLettersHoweverManySwellHas() {
        ActorSystem system = ActorSystem.create("letters", ConfigFactory.load(ConfigFactory.parseString("""
                include "swell-node.conf"
                akka.actor { provider = local, typed.extensions = [] }
                """)));
        Logger ofAkka = (Logger) LoggerFactory.getLogger(ActorSystem.class.getPackageName());
        ofAkka.setLevel(Level.INFO);
        try (LoggedLines log = new LoggedLines()) {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                for (int i = 0; i < 20; i++) {
                    system.deadLetters().tell(new DeploymentId("own"), ActorRef.noSender());
                    system.deadLetters().tell(Done.done(), ActorRef.noSender());
                }
                system.deadLetters().tell("an order", ActorRef.noSender());
                assertThat(log.all()).anyMatch(line -> line.contains("java.lang.String"));
            });
            assertThat(log.all())
                    .filteredOn(line -> line.contains("dead letters"))
                    .allMatch(line -> line.contains("java.lang.String"));
        } finally {
            ofAkka.setLevel(null);
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }
}
