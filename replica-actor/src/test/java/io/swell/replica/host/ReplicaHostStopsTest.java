package io.swell.replica.host;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.RUNNING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.routees.RouteeHandler;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand.DrainReplica;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The warning about a router's actor that ends unfinished while its node runs. */
final class ReplicaHostStopsTest {

    private static final ReplicaId A = TestSystems.replica("a");

    private final HostFixture fixture = new HostFixture().introduced();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.swell.replica");
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private volatile Routee<String> routee = Routee.of(Behaviors.receiveMessage(any -> Behaviors.stopped()));

    @BeforeEach
    void listen() {
        logged.start();
        logger.addAppender(logged);
    }

    @AfterEach
    void close() {
        logger.detachAppender(logged);
        fixture.close();
    }

    @Test
    void theStopOfAFinishedActorIsNotLogged() {
        start(A);
        stop(A, "the deployment scales down to 1");

        assertThat(warnings()).isEmpty();
    }

    @Test
    void anActorThatIsRegisteredAgainIsLogged() {
        start(A);
        TestProbe<String> got = fixture.kit.createTestProbe();
        routee = Routee.of(Behaviors.monitor(String.class, got.getRef(), Behaviors.ignore()));

        requireNonNull(fixture.shown.get(A))
                .ref()
                .tell(new ReplicaCommand.Execute(
                        1,
                        Payload.of("next"),
                        Duration.ofDays(1),
                        fixture.kit.<HandleCommand>createTestProbe().getRef(),
                        1,
                        0,
                        CallContext.NONE,
                        CallChain.NONE,
                        Optional.of(new ReplicaCommand.Routed(0, false, Optional.empty(), 1, false))));
        got.expectMessage("next");

        assertThat(warnings()).singleElement().asString().contains("registered again");
    }

    private void start(ReplicaId replica) {
        fixture.handlers.add(new RouteeHandler<>(String.class, () -> routee, fixture.kit.system()));
        fixture.start(replica);
        fixture.acknowledge(fixture.awaitPhases(Map.of(replica, RUNNING)));
    }

    private void stop(ReplicaId replica, String reason) {
        fixture.host.tell(new DrainReplica(HostFixture.TERM, replica, false, false, reason));
        fixture.stop(replica);
        fixture.acknowledge(fixture.awaitPhases(Map.of()));
    }

    private List<String> warnings() {
        fixture.letHostCatchUp();
        synchronized (logged) {
            return logged.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.startsWith("Swell stops an actor"))
                    .toList();
        }
    }
}
