package io.swell.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LiveStreamsTest {

    /** nginx would otherwise send some events at once every few seconds. */
    @Test
    void tellsProxiesNotToCollectEvents() {
        HttpResponse stream =
                new LiveStreams().repeated(Duration.ofSeconds(1), () -> CompletableFuture.completedFuture("{}"));

        assertThat(stream.getHeader("X-Accel-Buffering").map(HttpHeader::value)).hasValue("no");
    }
}
