package io.swell.controller;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.transport.ServiceKeys;
import io.swell.testsupport.ManualClock;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * A cluster of one node. Its controller talks to probes in place of a pusher, a directory and a replica host. Tests
 * advance its clock; its timers run in real time.
 */
public final class ControllerFixture implements AutoCloseable {

    public static final DeploymentId ECHO = new DeploymentId("echo");

    /** The report interval that a controller grants while no report is late. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final String CONFIG = """
            akka {
              loggers = ["akka.event.slf4j.Slf4jLogger"]
              logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
              loglevel = INFO
              actor.provider = cluster
              remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              cluster {
                roles = [controller, handle, replica]
                gossip-interval = 100ms
                leader-actions-interval = 100ms
                periodic-tasks-initial-delay = 100ms
                jmx.enabled = off
                typed.receptionist.distributed-key-count = 1
              }
              coordinated-shutdown.exit-jvm = off
            }
            swell.controller.control-loop-interval = 20ms
            swell.controller.start-one-first = false
            swell.deployments.echo {
              handler = "com.acme.Echo"
              max-ongoing-requests = 3
              autoscaling { min-replicas = 0, max-replicas = 4 }
            }
            """;

    public final ActorTestKit kit;
    public final ManualClock clock = new ManualClock();
    final TestProbe<PusherCommand> pusher;
    public final TestProbe<DirectoryCommand> directory;
    public final TestProbe<HostCommand> host;
    public final ActorRef<ReplicaCommand> replicaRef;
    public final ProcessId process;
    private final List<ActorRef<ControllerCommand>> started = new ArrayList<>();
    private long hostSequence;

    public ControllerFixture() {
        this("");
    }

    /** @param more configuration in addition to that of the deployment {@link #ECHO} */
    public ControllerFixture(String more) {
        kit = ActorTestKit.create(
                "controller",
                ConfigFactory.parseString(more)
                        .withFallback(ConfigFactory.parseString(CONFIG))
                        .withFallback(ConfigFactory.load()));
        pusher = kit.createTestProbe("pusher", PusherCommand.class);
        directory = kit.createTestProbe("directory", DirectoryCommand.class);
        host = kit.createTestProbe("host", HostCommand.class);
        replicaRef = kit.createTestProbe(ReplicaCommand.class).getRef();
        Cluster cluster = Cluster.get(kit.system());
        TestProbe<Object> asker = kit.createTestProbe();
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        asker.awaitAssert(Duration.ofSeconds(20), () -> {
            if (!cluster.selfMember().status().equals(akka.cluster.MemberStatus.up())) {
                throw new AssertionError("member is " + cluster.selfMember().status());
            }
            return null;
        });
        process = ClusterWatch.processOf(cluster.selfMember().uniqueAddress());
        kit.system().receptionist().tell(Receptionist.register(ServiceKeys.REPLICA_HOST, host.getRef()));
    }

    public ActorRef<ControllerCommand> start() {
        return start("");
    }

    /** Starts a controller with configuration that earlier ones of this cluster did not have. */
    public ActorRef<ControllerCommand> start(String added) {
        SwellSettings settings = SwellSettings.fromConfig(ConfigFactory.parseString(added)
                .withFallback(kit.system().settings().config()));
        ActorRef<ControllerCommand> controller =
                kit.spawn(ControllerActor.create(settings, clock.nanoSource(), new SplittableRandom(1)));
        started.add(controller);
        return controller;
    }

    /** Waits until the controller introduces itself to the host, then reports that no replica runs there. */
    public Term introduced(ActorRef<ControllerCommand> controller) {
        Term term = expectIntroduction(controller);
        report(controller, List.of());
        host.expectMessage(new HostCommand.ReportReceived(term, hostSequence));
        return term;
    }

    public Term expectIntroduction(ActorRef<ControllerCommand> controller) {
        var introduction = host.expectMessageClass(HostCommand.IntroduceController.class, Duration.ofSeconds(20));
        if (!introduction.controller().equals(controller)) {
            throw new AssertionError("introduced itself as " + introduction.controller());
        }
        return introduction.term();
    }

    public void report(ActorRef<ControllerCommand> controller, List<HostedReplica> replicas) {
        report(controller, ++hostSequence, replicas);
    }

    public void report(ActorRef<ControllerCommand> controller, long sequence, List<HostedReplica> replicas) {
        report(controller, HostReport.EVERYTHING, sequence, replicas, List.of());
    }

    public void report(
            ActorRef<ControllerCommand> controller,
            long base,
            long sequence,
            List<HostedReplica> replicas,
            List<ReplicaId> removed) {
        controller.tell(Messages.hostReport(
                process, base, sequence, 0, 1, Map.of("cpu", 8.0), false, replicas, removed, host.getRef()));
    }

    public HostedReplica hosted(StartReplica order, ReplicaPhase phase) {
        return hosted(order.replica(), order.spec().version(), phase);
    }

    public HostedReplica hosted(ReplicaId replica, String version, ReplicaPhase phase) {
        return Messages.hostedReplica(replica, version, phase, "", replicaRef, OptionalInt.empty(), 0, "");
    }

    /** Expects this acknowledgement; skips orders that come first. */
    void expectReceipt(Term term, long sequence) {
        host.fishForMessage(
                        Duration.ofSeconds(20),
                        message -> message instanceof HostCommand.ReportReceived
                                ? FishingOutcomes.complete()
                                : FishingOutcomes.continueAndIgnore())
                .forEach(receipt -> assertThat(receipt).isEqualTo(new HostCommand.ReportReceived(term, sequence)));
    }

    public StartReplica expectStart() {
        return expectHost(StartReplica.class);
    }

    /** The next command of this type; skips acknowledgements and questions about handlers. */
    public <T extends HostCommand> T expectHost(Class<T> type) {
        for (int i = 0; i < 20; i++) {
            HostCommand next = host.receiveMessage(Duration.ofSeconds(20));
            if (type.isInstance(next)) {
                return type.cast(next);
            }
            if (!(next instanceof HostCommand.ReportReceived || next instanceof HostCommand.CheckHandlers)) {
                throw new AssertionError("waited for " + type.getSimpleName() + ", was: " + next);
            }
        }
        throw new AssertionError("nothing but acknowledgements");
    }

    public void push(ActorRef<ControllerCommand> controller, MetricsReport report) {
        controller.tell(new PushMetrics(report, pusher.getRef(), directory.getRef(), Readings.NONE));
    }

    /** The first part of a report without load, from a process that has seen the term {@code heard}. */
    MetricsReport emptyReport(long sequence, int parts, Term heard) {
        return new MetricsReport(
                process, sequence, 0, 0, parts, 0, heard, 4, false, 0, new String[0], PackedLoad.EMPTY);
    }

    /** A report of one handle for echo with this number of queued requests. */
    public MetricsReport queued(long sequence, long base, int requests) {
        LoadColumns columns = LoadColumns.ofSize(1);
        columns.set(0, 0, 1, new LoadSnapshot(requests, 0, 0, 0, requests, 0, 0, 0, 0));
        return report(sequence, base, PackedLoad.of(columns));
    }

    public MetricsReport report(long sequence, long base, PackedLoad load) {
        return new MetricsReport(process, sequence, base, 0, 1, 0, Term.NONE, 0, false, 0, new String[] {"echo"}, load);
    }

    public ClusterStatus status(ActorRef<ControllerCommand> controller) {
        TestProbe<StatusPage> asker = kit.createTestProbe(StatusPage.class);
        controller.tell(new ControllerCommand.GetStatus(asker.getRef(), StatusPage.Cursor.START, 20));
        return asker.receiveMessage(Duration.ofSeconds(20)).status();
    }

    /** The host's probe never says that it leaves. A controller that outlived it would save its deployments as suspects of a crash. */
    @Override
    public void close() {
        started.forEach(controller -> kit.stop(controller, Duration.ofSeconds(20)));
        started.clear();
        kit.shutdownTestKit();
    }
}
