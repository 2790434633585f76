package io.swell.replica;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.Map;

/** Settings and actor systems shared by the tests of this module. */
public final class TestSystems {

    public static final String DISPATCHER = "user-code";

    public static final Config USER_CODE = ConfigFactory.parseString("""
            user-code {
              type = Dispatcher
              executor = "thread-pool-executor"
              thread-pool-executor.fixed-pool-size = 4
              throughput = 1
            }
            """);

    public static final DeploymentId SUMMARIZER = new DeploymentId("summarizer");
    public static final Duration GRACE = Duration.ofSeconds(20);

    public static final ReplicaHostSettings SETTINGS = new ReplicaHostSettings(
            new ResourceAmounts(Map.of("cpu", 4.0)),
            Duration.ofSeconds(1),
            DISPATCHER,
            Duration.ofMinutes(1),
            "",
            "",
            "",
            true,
            false,
            Duration.ofSeconds(60),
            false);

    private TestSystems() {}

    /** Time advances only when the test says so. */
    public static ActorTestKit withManualTime() {
        return withManualTime("");
    }

    public static ActorTestKit withManualTime(String settings) {
        return ActorTestKit.create(ConfigFactory.parseString(settings)
                .withFallback(ManualTime.config())
                .withFallback(USER_CODE)
                .withFallback(ConfigFactory.load()));
    }

    public static ReplicaId replica(String suffix) {
        return new ReplicaId(SUMMARIZER, suffix);
    }

    public static ReplicaSpec spec(int maxOngoingRequests) {
        return Messages.replicaSpec("v1", "", "greeting = hello", maxOngoingRequests, GRACE, 0);
    }

    public static RequestGauge gauge() {
        return new RequestGauge(GRACE, System::nanoTime, nanos -> {});
    }

    public static HandlerFactories factories(RequestHandlerFactory factory) {
        return new HandlerFactories(TestSystems.class.getClassLoader()).register(SUMMARIZER, factory);
    }
}
