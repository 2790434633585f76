package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class FramesTest {

    @Test
    void twoProcessesShareTheSmallerOfEachFrame() {
        Frames own = new Frames(1 << 20, 2 << 20);

        assertThat(own.sharedWith(new Frames(40_000, 8 << 20).sign())).isEqualTo(new Frames(40_000, 2 << 20));
        assertThat(own.sharedWith(new Frames(4 << 20, 0).sign())).isEqualTo(new Frames(1 << 20, 0));
        assertThat(own.sharedWithSilent()).isEqualTo(new Frames(256 << 10, 0));
    }

    @Test
    void classicRemotingHasTheFrameOfItsTransport() {
        String settings = """
                akka.remote.artery { enabled = off, large-message-destinations = ["/system/swell-large-messages"] }
                akka.remote.classic.enabled-transports = ["akka.remote.classic.netty.tcp"]
                akka.remote.classic.netty.tcp.maximum-frame-size = 100000b
                """;

        assertThat(Frames.of(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load())))
                .isEqualTo(new Frames(100_000, 0));
    }
}
