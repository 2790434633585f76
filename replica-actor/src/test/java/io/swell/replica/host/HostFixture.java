package io.swell.replica.host;

import static io.swell.replica.TestSystems.SETTINGS;
import static io.swell.replica.TestSystems.SUMMARIZER;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorIdentity;
import akka.actor.Identify;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.replica.PromisedHandler;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.factory.HandlerFactories;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.DrainReplica;
import io.swell.shared.protocol.HostCommand.IntroduceController;
import io.swell.shared.protocol.HostCommand.ReportReceived;
import io.swell.shared.protocol.HostCommand.StopReplica;
import io.swell.shared.protocol.Term;
import io.swell.testsupport.Messages;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A host with a probe as controller. Its replicas take their handlers from {@link #handlers}. */
public final class HostFixture implements AutoCloseable {

    public static final ProcessId PROCESS = new ProcessId("127.0.0.1:2551", 7);
    public static final Term TERM = new Term(3, 1);

    /** The host repeats a report for each second that a test lets pass, if it is quick enough. */
    private static final int MOST_REPORTS = 1_000;

    public final ActorTestKit kit = TestSystems.withManualTime();
    public final ManualTime time = ManualTime.get(kit.system());
    final TestProbe<ControllerCommand> controller = kit.createTestProbe(ControllerCommand.class);
    public final Queue<RequestHandler<?, ?>> handlers = new ConcurrentLinkedQueue<>();
    /** The contexts of all handlers created so far. */
    final Queue<ReplicaContext> contexts = new ConcurrentLinkedQueue<>();

    final AtomicInteger created = new AtomicInteger();
    /** The phases of all replicas, as the listener of its process got them. */
    final Queue<String> heard = new ConcurrentLinkedQueue<>();
    /** The replicas known to a controller that has received every report. */
    final Map<ReplicaId, HostedReplica> shown = new LinkedHashMap<>();

    final HandlerFactories factories = new HandlerFactories(getClass().getClassLoader());
    public final ActorRef<HostCommand> host;

    public HostFixture() {
        this(SETTINGS);
    }

    HostFixture(ReplicaHostSettings settings) {
        host = kit.spawn(ReplicaHostActor.create(
                PROCESS,
                settings,
                factories.register(SUMMARIZER, this::nextHandler),
                new ReplicaListener() {
                    @Override
                    public void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
                        heard.add(phase.map(ReplicaPhase::name).orElse("ended"));
                    }
                },
                new UserDispatchers(kit.system(), settings.dispatcher())));
    }

    private RequestHandler<?, ?> nextHandler(ReplicaContext context) {
        contexts.add(context);
        created.incrementAndGet();
        RequestHandler<?, ?> next = handlers.poll();
        return next != null ? next : PromisedHandler.started();
    }

    public HostFixture introduced() {
        host.tell(new IntroduceController(TERM, controller.getRef()));
        acknowledge(nextReport());
        return this;
    }

    void start(ReplicaId replica) {
        host.tell(Messages.startReplica(TERM, replica, TestSystems.spec(2)));
    }

    public void drain(ReplicaId replica) {
        host.tell(new DrainReplica(TERM, replica, false, false, /* reason= */ ""));
    }

    public void stop(ReplicaId replica) {
        host.tell(new StopReplica(TERM, replica));
    }

    /** The next report; its content is applied to {@link #shown}. */
    public HostReport nextReport() {
        HostReport report = controller.expectMessageClass(HostReport.class);
        if (report.base() == HostReport.EVERYTHING) {
            shown.clear();
        }
        report.removed().forEach(shown::remove);
        report.replicas().forEach(replica -> shown.put(replica.replica(), replica));
        return report;
    }

    void acknowledge(HostReport report) {
        host.tell(new ReportReceived(TERM, report.sequence()));
    }

    /** Waits for the report after which all the host's replicas are in these phases. */
    public HostReport awaitPhases(Map<ReplicaId, ReplicaPhase> phases) {
        HostReport report = nextReport();
        for (int tries = 0; tries < MOST_REPORTS && !phases().equals(phases); tries++) {
            report = nextReport();
        }
        assertThat(phases()).isEqualTo(phases);
        return report;
    }

    public HostedReplica awaitPhase(ReplicaId replica, ReplicaPhase phase) {
        awaitPhases(Map.of(replica, phase));
        return requireNonNull(shown.get(replica));
    }

    public HostedReplica running(ReplicaId replica) {
        start(replica);
        return awaitPhase(replica, ReplicaPhase.RUNNING);
    }

    /** Waits until the host has processed all messages so far. */
    public void letHostCatchUp() {
        TestProbe<Object> asker = kit.createTestProbe(Object.class);
        Adapter.toClassic(host).tell(new Identify("caught up"), Adapter.toClassic(asker.getRef()));
        asker.expectMessageClass(ActorIdentity.class);
    }

    private Map<ReplicaId, ReplicaPhase> phases() {
        return shown.values().stream().collect(toMap(HostedReplica::replica, HostedReplica::phase));
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
    }
}
