package io.swell.node.remoting;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PortExposureTest {

    private static String finding(String transport, CompletionStage<Optional<String>> whyOpen) {
        PortExposure exposure = new PortExposure(ConfigFactory.parseString(
                "akka.remote.artery { canonical.port = 2552, transport = " + transport + " }"));
        exposure.examineWith(port -> whyOpen);
        return exposure.finding().toCompletableFuture().join().orElse("");
    }

    @Test
    void anOpenPortIsAFindingUnlessItHasTls() {
        assertThat(finding("tcp", completedFuture(Optional.of("no policy")))).contains("port 2552", "since no policy");
        assertThat(finding("tls-tcp", completedFuture(Optional.of("no policy"))))
                .isEmpty();
        assertThat(finding("tcp", completedFuture(Optional.empty()))).isEmpty();
    }

    @Test
    void policiesThatCannotBeReadDoNotCountAsClosed() {
        assertThat(finding("tcp", failedFuture(new IOException("forbidden")))).contains("may be open (forbidden)");
    }
}
