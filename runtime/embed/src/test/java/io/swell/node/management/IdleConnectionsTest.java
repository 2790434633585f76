package io.swell.node.management;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("akka.actor.provider = local"));

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void oneIdleConnectionTooManyClosesTheOldestBeforeItsTimeout() {
        IdleConnections connections =
                new IdleConnections(request -> CompletableFuture.completedFuture(HttpResponse.create()));
        List<CompletableFuture<Done>> ends = new ArrayList<>();

        for (int i = 0; i <= IdleConnections.MOST_IDLE; i++) {
            ends.add(Source.<HttpRequest>maybe()
                    .via(connections.open(Duration.ofDays(1)))
                    .runWith(Sink.ignore(), kit.system())
                    .toCompletableFuture());
        }

        assertThat(ends.remove(0)).succeedsWithin(Duration.ofMinutes(1));
        assertThat(ends).noneMatch(CompletableFuture::isDone);
    }
}
