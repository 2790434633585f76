package io.swell.controller.deploy;

import static io.swell.controller.ControllerFixture.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.swell.controller.ControllerActor;
import io.swell.controller.ControllerFixture;
import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus.Trial;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.Calls;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.ControllerCommand.HandlersChecked;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.HostCommand.CheckHandlers;
import io.swell.shared.protocol.HostCommand.DrainReplica;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Readings;
import io.swell.testsupport.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One replica runs and is called by one process; then a new handler gets a tenth of the calls. */
class CanaryTrialsTest {

    private static final String OLD = "{\"handler\":\"com.acme.Old\",\"autoscaling\":{}}";

    private final ControllerFixture cluster = new ControllerFixture();
    private final TestProbe<ChangeAnswer> operator = cluster.kit.createTestProbe(ChangeAnswer.class);
    private final AtomicLong aheadMillis = new AtomicLong();
    private long sequence = 2;
    private final ActorRef<ControllerCommand> controller = start();
    private StartReplica first;

    /** A controller whose wall clock is ahead. */
    private ActorRef<ControllerCommand> start() {
        return cluster.kit.spawn(ControllerActor.create(
                SwellSettings.fromConfig(cluster.kit.system().settings().config()),
                cluster.clock.nanoSource(),
                () -> System.currentTimeMillis() + aheadMillis.get(),
                new SplittableRandom(1)));
    }

    @BeforeEach
    void run() {
        cluster.introduced(controller);
        cluster.push(controller, cluster.queued(1, MetricsReport.SNAPSHOT, 0));
        first = change(OLD, 0);
        cluster.report(controller, List.of(cluster.hosted(first, ReplicaPhase.RUNNING)));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void rollsBackAConfigurationThatFailsMoreOftenAndGivesTheReason() {
        StartReplica tried = tryNew(60_000);
        TryReplicas order = expectTrial(1);
        assertThat(order.share()).isEqualTo(0.1);
        assertThat(order.replicas().get(0).replica()).isEqualTo(tried.replica());

        count(order, new Calls(10, 3), new Calls(90, 0));

        assertThat(cluster.expectHost(DrainReplica.class).replica()).isEqualTo(tried.replica());
        assertThat(expectTrial(0).version()).isEqualTo(order.version());
        assertThat(applied().trial()).isEqualTo(Trial.FAILED);
        assertThat(applied().why()).isEqualTo("30 % of 10 calls to the new configuration failed, and 0 % of 90 others");
    }

    @Test
    void completesATrialWhoseCallsFailNoMoreOften() {
        StartReplica tried = tryNew(60_000);

        count(expectTrial(1), new Calls(30, 0), new Calls(270, 0));
        assertThat(applied().trial()).isEqualTo(Trial.RUNS);
        aheadMillis.set(60_000);

        ReplicaId drained = cluster.expectHost(DrainReplica.class).replica();
        assertThat(drained).isEqualTo(first.replica()).isNotEqualTo(tried.replica());
        assertThat(applied().trial()).isEqualTo(Trial.PASSED);
    }

    @Test
    void aTrialLastsLongerByTheWarmUpOfItsReplica() {
        StartReplica tried = change(OLD.replace("Old", "New"), 60_000);
        HostedReplica warm = cluster.hosted(tried, ReplicaPhase.RUNNING);
        HostedReplica cold = new HostedReplica(
                warm.replica(),
                warm.version(),
                warm.phase(),
                "",
                warm.ref(),
                warm.requestsAtRisk(),
                0,
                "",
                false,
                "",
                true,
                /* hasWindow= */ false,
                Optional.empty(),
                Optional.empty(),
                /* ofRouters= */ false,
                /* hasWindowForCalls= */ false,
                Optional.empty());
        cluster.report(controller, List.of(cluster.hosted(first, ReplicaPhase.RUNNING), cold));
        TryReplicas order = expectTrial(1);
        assertThat(order.replicas().get(0).warming()).isTrue();
        count(order, new Calls(30, 0), new Calls(270, 0));

        aheadMillis.set(60_000);
        expectTrial(1);
        assertThat(applied().trial()).isEqualTo(Trial.RUNS);

        cluster.report(controller, List.of(cluster.hosted(first, ReplicaPhase.RUNNING), warm));
        aheadMillis.set(600_000);
        assertThat(cluster.expectHost(DrainReplica.class).replica()).isEqualTo(first.replica());
    }

    /** A custom policy that may be missing on the node of the next controller. */
    public static final class Fragile implements AutoscalingPolicy {

        static volatile boolean isMissing;

        public Fragile() {
            if (isMissing) {
                throw new IllegalStateException("no such model");
            }
        }

        @Override
        public double desiredReplicas(AutoscalingContext context) {
            return 1;
        }
    }

    @Test
    void aTrialFailsIfTheControllerCannotUseItsPolicy() {
        String policy = Fragile.class.getName();
        change(OLD.replace("Old", "New").replace("{}", "{\"policy\":\"" + policy + "\"}"), 60_000);
        count(controller, applied().version(), new Calls(30, 0), new Calls(270, 0));
        assertThat(applied().trial()).isEqualTo(Trial.RUNS);
        Fragile.isMissing = true;
        try {
            aheadMillis.set(60_000);
            operator.awaitAssert(
                    Duration.ofSeconds(20), () -> assertThat(applied().trial()).isEqualTo(Trial.FAILED));
        } finally {
            Fragile.isMissing = false;
        }
        assertThat(applied().why()).contains("no such model");
    }

    @Test
    void repeatsItsCommandToAProcessThatNoLongerConfirmsIt() {
        tryNew(600_000);
        TryReplicas order = expectTrial(1);
        var counts = new CanaryCounts(cluster.directory.getRef(), ECHO, order.version(), new Calls(3, 0), Calls.NONE);
        controller.tell(new ControllerCommand.PushMetrics(
                cluster.queued(2, 1, 0),
                cluster.kit.system().ignoreRef(),
                cluster.directory.getRef(),
                RecordBuilder.of(Readings.class)
                        .with("canaries", List.of(new CanaryReading(counts, order.fingerprint())))
                        .build()));

        assertThat(expectTrial(1)).isEqualTo(order);
        operator.awaitAssert(
                Duration.ofSeconds(20), () -> assertThat(applied().why()).contains("of 3 calls"));
    }

    @Test
    void endsTheTrialInAProcessThatMissedItsEnd() {
        count(controller, 1, Calls.NONE, Calls.NONE);

        assertThat(expectTrial(0).version()).isEqualTo(1);
    }

    @Test
    void anotherChangeEndsTheTrialInAllProcesses() {
        tryNew(60_000);
        expectTrial(1);

        apply(OLD, 0);

        expectTrial(0);
        assertThat(applied().trial()).isEqualTo(Trial.NONE);
    }

    @Test
    void callsOfATrialDoNotCountForTheNextOne() {
        tryNew(60_000);
        count(expectTrial(1), new Calls(5, 2), new Calls(45, 0));

        apply(OLD.replace("Old", "Newer"), 60_000);
        answerAboutHandlers();

        operator.awaitAssert(
                Duration.ofSeconds(20),
                () -> assertThat(applied().why())
                        .isEqualTo("0 % of 0 calls to the new configuration failed, and 0 % of 0 others"));
    }

    @Test
    void aNewControllerWaitsForCountsBeforeItEndsATrialWhoseTimeIsOver() {
        StartReplica tried = tryNew(60_000);
        cluster.kit.stop(controller);
        aheadMillis.set(120_000);
        ActorRef<ControllerCommand> next = start();
        cluster.expectHost(IntroduceController.class);
        cluster.report(
                next,
                List.of(cluster.hosted(first, ReplicaPhase.RUNNING), cluster.hosted(tried, ReplicaPhase.RUNNING)));
        cluster.push(next, cluster.queued(2, MetricsReport.SNAPSHOT, 0));

        long version = expectTrial(1).version();
        count(next, version, new Calls(30, 0), new Calls(270, 0));

        operator.awaitAssert(
                Duration.ofSeconds(20),
                () -> assertThat(cluster.status(next)
                                .deployments()
                                .get(0)
                                .applied()
                                .orElseThrow()
                                .trial())
                        .isEqualTo(Trial.PASSED));
    }

    private StartReplica tryNew(long millis) {
        StartReplica tried = change(OLD.replace("Old", "New"), millis);
        assertThat(tried.spec().handler()).isEqualTo("com.acme.New");
        cluster.report(
                controller,
                List.of(cluster.hosted(first, ReplicaPhase.RUNNING), cluster.hosted(tried, ReplicaPhase.RUNNING)));
        return tried;
    }

    /** Applies the configuration and returns the order that starts a replica for it. */
    private StartReplica change(String configuration, long canaryMillis) {
        apply(configuration, canaryMillis);
        answerAboutHandlers();
        assertThat(operator.receiveMessage(Duration.ofSeconds(20)).wasTaken()).isTrue();
        return cluster.expectStart();
    }

    private void answerAboutHandlers() {
        String version =
                cluster.expectHost(CheckHandlers.class).handlers().get(0).version();
        controller.tell(new HandlersChecked(cluster.process, Map.of(version, "")));
    }

    private void apply(String configuration, long canaryMillis) {
        controller.tell(new ChangeDeployment(
                ECHO,
                configuration,
                ChangeDeployment.ANY,
                false,
                canaryMillis == 0 ? 0 : 0.1,
                canaryMillis,
                operator.getRef()));
    }

    private TryReplicas expectTrial(int replicas) {
        List<DirectoryCommand> seen = cluster.directory.fishForMessage(
                Duration.ofSeconds(20),
                message ->
                        message instanceof TryReplicas order && order.replicas().size() == replicas
                                ? FishingOutcomes.complete()
                                : FishingOutcomes.continueAndIgnore());
        return (TryReplicas) seen.get(0);
    }

    private void count(TryReplicas order, Calls tried, Calls others) {
        count(controller, order.version(), tried, others);
    }

    private void count(ActorRef<ControllerCommand> to, long version, Calls tried, Calls others) {
        var counts = new CanaryCounts(cluster.directory.getRef(), ECHO, version, tried, others);
        to.tell(new ControllerCommand.PushMetrics(
                cluster.queued(++sequence, MetricsReport.SNAPSHOT, 0),
                cluster.kit.system().ignoreRef(),
                cluster.directory.getRef(),
                RecordBuilder.of(Readings.class)
                        .with("canaries", List.of(new CanaryReading(counts, 0)))
                        .build()));
    }

    private AppliedStatus applied() {
        return cluster.status(controller).deployments().get(0).applied().orElseThrow();
    }
}
