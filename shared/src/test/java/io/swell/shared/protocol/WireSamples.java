package io.swell.shared.protocol;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.serialization.Serialization;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.RouteUse;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ChangeAnswer.UnableNode;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.MessageCounts;
import io.swell.shared.protocol.ClusterStatus.OrderStatus;
import io.swell.shared.protocol.ClusterStatus.ProcessStatus;
import io.swell.shared.protocol.ControllerCommand.Calls;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.MetricSum;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HostCommand.NeededHandler;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.ReplayHistory;
import io.swell.shared.protocol.hosts.AbruptEnd;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.GateState;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import io.swell.shared.protocol.routes.ReplicaPlace.Parent;
import io.swell.shared.protocol.routes.RoutesPiece;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.shared.protocol.runs.RunReceipt;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.ThreadContext;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** One sample of each message between JVMs, with extreme values. */
final class WireSamples {

    static final DeploymentId ECHO = new DeploymentId("echo");
    static final ProcessId PROCESS = new ProcessId("10.0.0.1:25520", -7_340_032_123L);
    static final ReplicaId REPLICA = new ReplicaId(ECHO, "3-beef-12");
    static final Parent PARENT = new Parent(300, "akka://swell@10.0.0.1:25520/system/swell-replica-host");
    static final Term TERM = new Term(3, Long.MIN_VALUE);

    final ActorRef<ControllerCommand> controller;
    final ActorRef<PusherCommand> pusher;
    final ActorRef<DirectoryCommand> directory;
    final ActorRef<HostCommand> host;
    final ActorRef<HistoryAnswer> historian;
    final ActorRef<NotableRequests> curious;
    final ActorRef<ReplicaCommand> replica;
    final ActorRef<HandleCommand> handle;
    private final ActorRef<SeedCommand> seed;
    private final ActorRef<StatusPage> asker;
    private final ActorRef<OrderAnswer> operator;
    private final ActorRef<DeploymentAnswer> questioner;
    private final ActorRef<ChangeAnswer> applier;
    private final ActorRef<IntervalAnswer> timer;
    private final ActorRef<HostsAnswer> surveyor;
    private final ActorRef<ConfigurationAnswer> reader;
    private final ActorRef<RemovedAnswer> meters;
    private final Payload payload;

    WireSamples(ActorTestKit kit, Serialization serialization) throws NotSerializableException {
        controller = kit.createTestProbe(ControllerCommand.class).getRef();
        pusher = kit.createTestProbe(PusherCommand.class).getRef();
        directory = kit.createTestProbe(DirectoryCommand.class).getRef();
        host = kit.createTestProbe(HostCommand.class).getRef();
        historian = kit.createTestProbe(HistoryAnswer.class).getRef();
        replica = kit.createTestProbe(ReplicaCommand.class).getRef();
        handle = kit.createTestProbe(HandleCommand.class).getRef();
        asker = kit.createTestProbe(StatusPage.class).getRef();
        operator = kit.createTestProbe(OrderAnswer.class).getRef();
        questioner = kit.createTestProbe(DeploymentAnswer.class).getRef();
        applier = kit.createTestProbe(ChangeAnswer.class).getRef();
        meters = kit.createTestProbe(RemovedAnswer.class).getRef();
        surveyor = kit.createTestProbe(HostsAnswer.class).getRef();
        reader = kit.createTestProbe(ConfigurationAnswer.class).getRef();
        timer = kit.createTestProbe(IntervalAnswer.class).getRef();
        seed = kit.createTestProbe(SeedCommand.class).getRef();
        curious = kit.createTestProbe(NotableRequests.class).getRef();
        payload = Payload.of("a request").encode(serialization);
    }

    List<WireMessage> all() {
        return List.of(
                new ControllerCommand.PushMetrics(
                        report(),
                        pusher,
                        directory,
                        new Readings(
                                List.of(new BacklogOffer(
                                        ECHO,
                                        true,
                                        true,
                                        Optional.of(new ControllerCommand.BacklogReading(
                                                "away",
                                                8,
                                                90_000,
                                                4,
                                                List.of(1, 2, 4),
                                                "refused",
                                                3,
                                                "stuck",
                                                "it seeks",
                                                6,
                                                Optional.of(new JobAges(
                                                        90, true, 2.5, 7, 30, true, Optional.of("priorities"))))),
                                        new ControllerCommand.WorkerHealth(2, 1, "read-only"),
                                        Optional.of(new ControllerCommand.ListenerState(true, "it holds jobs")),
                                        Optional.of(new JobTally(
                                                7, JobTally.Timestamps.PRESENT, 3, 40, "priorities", "direct")))),
                                List.of(new ControllerCommand.ServerUse(
                                                ECHO,
                                                PROCESS,
                                                true,
                                                0.8,
                                                "its CPU",
                                                1.5,
                                                3,
                                                1.4,
                                                new ControllerCommand.ServerUse.Progress(
                                                        40, 2, "its CPU", /* onPurpose= */ 0),
                                                /* startSeconds= */ 0,
                                                /* sizeUnknown= */ false,
                                                Optional.empty())
                                        .withEarly(Optional.of(new EarlyRequests(9, 4)))),
                                List.of(new ControllerCommand.HostMetrics(
                                        PROCESS, 1, 0, 1, List.of(), Optional.empty())),
                                List.of(new CanaryReading(
                                        new ControllerCommand.CanaryCounts(
                                                directory, ECHO, 4, new Calls(7, 3), Calls.NONE),
                                        -5)),
                                List.of(new Unexplained(ECHO, 3, 2, "GET /books", 1.5, 0.02, 1)),
                                List.of(new PoolReading(
                                        ECHO,
                                        0.2,
                                        List.of(new PoolReading.OfPool(
                                                "size",
                                                "its connection pool",
                                                true,
                                                10,
                                                9.5,
                                                3,
                                                9,
                                                List.of(new PoolReading.Holds("GET /books", 18, 9)),
                                                Optional.of(new PoolReading.Maximum("most", 16)))),
                                        List.of(new RouteUse("GET /books", 36, 0.4, 0.5, 0.7)))),
                                List.of(new EdgeUse(ECHO, new DeploymentId("stock"), 9, 8, 70_000, 6_000)),
                                List.of(new ErrorCounts(ECHO, 4, 3, 2, 1)),
                                List.of(new HoldUp(ECHO, true, 7_000)),
                                List.of(new RouterNeeds(
                                        ECHO,
                                        true,
                                        RouterNeeds.Staying.OVERDUE,
                                        12,
                                        RouterNeeds.Unseen.WITHOUT_POOL,
                                        RouterNeeds.Demand.SATURATED)))),
                new ControllerCommand.SayGoodbye(PROCESS),
                new ControllerCommand.TermRefused(new Term(3, -17)),
                new ControllerCommand.HostReport(
                        PROCESS,
                        7,
                        9,
                        1,
                        3,
                        Map.of("cpu", 4.5, "memory", 1e10),
                        true,
                        List.of(hosted(0), hosted(1_000)),
                        List.of(REPLICA),
                        host,
                        Optional.of(new HostNode(
                                        "general",
                                        "pod-1",
                                        true,
                                        true,
                                        3,
                                        "",
                                        false,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of("the export"))
                                .with(
                                        Optional.of(
                                                new HostHeap(90, 20, 128, Map.of("echo", 40), true, "the heap grows")),
                                        Optional.of(new AbruptEnd(
                                                new ProcessId("a:1", 7),
                                                "it crashed",
                                                List.of(new AbruptEnd.CutOff(
                                                        new DeploymentId("echo"), "v1", true, 900)))))),
                        Optional.of(RegisteredHandlers.of(List.of(ECHO))),
                        List.of(new LocalPoolCounts(
                                new DeploymentId("writers"),
                                2,
                                3,
                                2,
                                LocalPoolHold.BROADCAST,
                                new LocalPoolCounts.Actors(1, 4, 0, 1, 0, true),
                                900,
                                List.of(new LocalPoolCounts.Sick(
                                        new ReplicaId(new DeploymentId("writers"), "pool-1"),
                                        new Sickness(ServingState.STUCK, "it hangs"))),
                                MessageFindings.NONE))),
                new ControllerCommand.HostMetrics(
                        PROCESS,
                        Long.MAX_VALUE,
                        2,
                        3,
                        List.of(new MetricSum(ECHO, "queue-length", Integer.MAX_VALUE, -Double.MAX_VALUE)),
                        Optional.of(new HostUse(
                                        1.5,
                                        1.4,
                                        true,
                                        100,
                                        400,
                                        List.of(new HostUse.Share(ECHO, 2, 1.3, true, 8, 7.5, 4, 20)
                                                .withActor(new ActorUse(ActorUse.Kind.INNER_QUEUE, 1, 0.2))
                                                .withGate(new GateState(1, 2, 5, 6))))
                                .withCollectedHeap(0.25))),
                new ControllerCommand.GetStatus(asker, new StatusPage.Cursor("echo", 3), 5),
                new ControllerCommand.GetDeployment(ECHO, questioner),
                new ControllerCommand.GetConfiguration(ECHO, reader),
                new ControllerCommand.FindRemoved(List.of(ECHO), meters),
                new RemovedAnswer(List.of(ECHO)),
                new ControllerCommand.GetHosts("10.0.0.1:25520", surveyor),
                new ControllerCommand.PauseScaling(ECHO, Duration.ZERO, operator),
                new ControllerCommand.ResumeScaling(ECHO, operator),
                new ControllerCommand.ScaleByHand(ECHO, 100_000, Duration.ofMinutes(30), operator),
                new ControllerCommand.ChangeDeployment(
                        ECHO, "{\"handler\":\"com.acme.Echo\"}", 3, true, 0.05, 300_000, applier),
                new ControllerCommand.SetReportInterval(Duration.ofMillis(500), true, timer),
                new ControllerCommand.ChangePool("general", "{\"max-nodes\":0}", 2, true, applier.unsafeUpcast()),
                new ControllerCommand.OrderNodes(
                        ControllerCommand.OrderNodes.Action.CANCEL_DRAIN, "i-1", applier.unsafeUpcast()),
                new PoolAnswer(
                        PoolAnswer.Result.OUTDATED,
                        "changed",
                        3,
                        List.of(new Difference("spare", "auto", "1")),
                        "{}",
                        -7,
                        "not saved"),
                new IntervalAnswer(Duration.ofSeconds(1), "it is too long", "not saved"),
                OrderAnswer.notDeployed(ECHO).withWarning("not saved"),
                new ChangeAnswer(
                        ECHO,
                        ChangeAnswer.Outcome.OUTDATED,
                        Long.MAX_VALUE,
                        List.of(new Difference("autoscaling.max-replicas", "3", "null")),
                        true,
                        List.of(new UnableNode("10.0.0.1:25520", "handler com.acme.Echo is not on the class path")),
                        "{}",
                        "it was changed once since you looked",
                        List.of(new ChangeAnswer.Storage(63, -120, 102_400)),
                        "not saved"),
                new ControllerCommand.HandlersChecked(PROCESS, Map.of("v1", "", "v2", "it is abstract")),
                new DirectoryCommand.TryReplicas(
                        TERM, ECHO, 4, 0.05, List.of(new ReplicaAddress(REPLICA, replica, false))),
                new HostCommand.CheckHandlers(TERM, List.of(new NeededHandler(ECHO, "v1", "com.acme.Echo"))),
                new DirectoryCommand.RoutingUpdate(TERM, 17, false, List.of(PARENT), List.of(routes())),
                new HandleCommand.RequestCompleted(
                        1,
                        payload,
                        true,
                        true,
                        1_500,
                        65,
                        Optional.of(new RunReceipt(
                                new ReplicaPace(
                                        ServingState.SUSPECT,
                                        900,
                                        2,
                                        true,
                                        false,
                                        5,
                                        false,
                                        ReplicaPace.Work.UNSEEN,
                                        /* throwing= */ true),
                                7_000,
                                3,
                                List.of(new RunReceipt.FailedMessage(1, "type", "error"))))),
                new HandleCommand.PaceChanged(
                        REPLICA,
                        new ReplicaPace(
                                ServingState.STUCK,
                                900,
                                2,
                                true,
                                true,
                                5,
                                false,
                                ReplicaPace.Work.GUESSED,
                                /* throwing= */ false)),
                new ReplicaCommand.GetActor(replica.unsafeUpcast().narrow()),
                new HandleCommand.KeepMessages("shop.Order", "its reply has a counter"),
                new HandleCommand.RequestFailed(
                        2,
                        "java.lang.IllegalStateException",
                        "what\nhappened: \u00e9\u4e16",
                        true,
                        true,
                        Optional.of(Thrown.of(new IllegalStateException("outer", new ArithmeticException()))),
                        2_500),
                new HandleCommand.RequestRefused(3, REPLICA, true, true, 2, true),
                new HandleCommand.SlotOffered(REPLICA, true),
                new TransferMessage.TakeOver(
                        ECHO,
                        5,
                        true,
                        handle,
                        handle.<Object>unsafeUpcast().narrow(),
                        replica.<Object>unsafeUpcast().narrow()),
                new TransferMessage.TakeOverAnswer(true, replica),
                new TransferMessage.PiecesTaken(3, 2),
                new TransferMessage.DropCopies(2, List.of(7L, 1L << 40)),
                new TransferMessage.DismissHolder(),
                new HandleCommand.RequestUnknown(1, true, true),
                new HostCommand.IntroduceController(TERM, controller),
                new HostCommand.StartReplica(TERM, REPLICA, spec(), 0, 0, 1),
                new HostCommand.DrainReplica(TERM, REPLICA, true, false, "its node leaves"),
                new HostCommand.SealHost(TERM, false, /* reopens= */ false),
                new HostCommand.StopReplica(TERM, REPLICA),
                new HostCommand.ReconfigureReplica(TERM, REPLICA, "v2", "{}"),
                new HostCommand.CountRequests(TERM, ECHO),
                new HostCommand.SetSlots(TERM, ECHO, 40),
                new HostCommand.SetJobsPerCore(TERM, ECHO, 1),
                new HostCommand.ReportReceived(TERM, 9),
                new PusherCommand.ReportAcknowledged(
                        TERM,
                        4,
                        Duration.ofNanos(1_000_000_001),
                        Optional.of(new BacklogChanges(
                                Map.of(
                                        "mails",
                                        new BacklogCommand.ReadBacklog(
                                                TERM, "{}", 12, true, 16, 600_000, 8, Optional.of(JobTally.UNKNOWN))),
                                Map.of("carts", 7L),
                                List.of("echo"),
                                Optional.of(Map.of("echo", 500L))))),
                new PusherCommand.SnapshotNeeded(Term.NONE, 5, Duration.ofDays(100)),
                new ReplicaCommand.Execute(
                        6,
                        payload,
                        Duration.ZERO,
                        handle,
                        7,
                        8,
                        "order-7",
                        "00-1-2-01",
                        "vendor=x",
                        "find",
                        List.of("a"),
                        "a → a",
                        true,
                        -1,
                        Map.of("tenant", "acme"),
                        "shop",
                        Map.of("accept-language", "de"),
                        Optional.of(new ReplicaCommand.Routed(
                                5,
                                true,
                                Optional.of(handle.unsafeUpcast()),
                                3,
                                true,
                                List.of(0L, 1L << 32, 7L),
                                List.of(4L, 5L, 9L))),
                        ThreadContext.fromWire(Map.of("baggage", "tenant=acme"))),
                new ReplicaCommand.Inquire(6, handle),
                new ReplicaCommand.Abandon(7, handle, true),
                new SeedCommand.AskCluster(
                        PROCESS,
                        5,
                        seed,
                        1_760_000_000_000L,
                        Optional.of(new SeedCommand.Standing(
                                true,
                                List.of("akka://swell@node3:25520"),
                                true,
                                Optional.of(new SeedCommand.Profile(
                                        true,
                                        true,
                                        "general/m1",
                                        true,
                                        true,
                                        Optional.of(new SeedCommand.Stop(true, true)))),
                                Optional.of(new SeedCommand.Evidence("node1:25520", true, List.of("general/m2")))))),
                new SeedCommand.TellCluster(
                        PROCESS,
                        0,
                        -1,
                        Optional.of(
                                new SeedCommand.Standing(false, List.of(), false, Optional.empty(), Optional.empty())),
                        true),
                new SeedCommand.TellRemoved(PROCESS),
                new ReplicaCommand.DeclineSlot(handle),
                new LargeMessage.Request(
                        new ReplicaCommand.Execute(
                                8, payload, Duration.ZERO, handle, 9, 10, CallContext.NONE, CallChain.NONE),
                        replica),
                new LargeMessage.Response(new HandleCommand.RequestCompleted(9, payload, true, false), handle),
                new LargeMessage.Offer(1, List.of(2, 3), handle.unsafeUpcast()),
                new LargeMessage.Fetch(1, 2, 3, handle.unsafeUpcast()),
                new LargeMessage.Piece(1, 2, new byte[] {3}),
                new LargeMessage.RequestEnvelope(
                        1,
                        new LargeMessage.Request(
                                new ReplicaCommand.Execute(
                                        8, payload, Duration.ZERO, handle, 9, 10, CallContext.NONE, CallChain.NONE),
                                replica)),
                new LargeMessage.ResponseEnvelope(
                        1,
                        new LargeMessage.Response(new HandleCommand.RequestCompleted(9, payload, true, false), handle)),
                new LargeMessage.ReplyEnvelope(1, "NONE"),
                new LargeMessage.Declined(1, "too large"),
                new LargeMessage.Withdrawn(1),
                new LargeMessage.WithFiles(new LargeMessage.Response(
                        new HandleCommand.RequestCompleted(10, payload, true, false), handle)),
                new StatusPage(status(), StatusPage.Cursor.START, true),
                new DeploymentAnswer(status().deployments()),
                new ConfigurationAnswer("{}"),
                new HostsAnswer(
                        List.of(new HostsAnswer.HostStatus(
                                "10.0.0.1:25520", 3, Map.of("cpu", 4.0), Map.of("cpu", -0.5), Optional.empty())),
                        false),
                new HistoryCommand.GetHistory(List.of(ECHO), "", 20_000, 180, historian),
                new HistoryCommand.KeepCopy(
                        List.of(history()),
                        List.of(replay()),
                        List.of(new HistoryCommand.Served(
                                10_000, List.of(new ServiceTimes(ECHO, 0.5, new int[] {0, 4}))))),
                new HistoryAnswer(
                        1_900_000_000_000L,
                        1_800_000_000_000L,
                        1_850_000_000_000L,
                        List.of(history()),
                        false,
                        List.of(replay())),
                new GetEntityTypes(curious.unsafeUpcast()),
                new EntityTypes(List.of(new EntityTypes.Coordinator("Cart", "carts", true)), List.of("Cart")),
                new RequestsCommand.GetRequests(ECHO, curious),
                new NotableRequests(
                        List.of(new NotableRequests.Notable("order-7", "", 1_900_000_000_000L, 5, 6, "", "", "")),
                        List.of(new NotableRequests.Notable("8", "0af7", 1, 2, 3, "TIMEOUT", "no answer", "")),
                        List.of(new NotableRequests.Waits(1_900_000_000_000L, 20_000, new int[] {800, 0, 3})),
                        List.of(new NotableRequests.Count("retries", "unreachable", 3))));
    }

    private static ReplayHistory replay() {
        return new ReplayHistory(
                ECHO,
                1_900_000_000_000L,
                new int[] {3, 0},
                new float[] {3},
                new float[] {0.5f},
                new float[] {0, 3},
                List.of(new ReplayHistory.Start(1_900_000_000, 2_900)),
                12,
                Optional.empty());
    }

    private static DeploymentHistory history() {
        float[] amounts = new float[2 * DeploymentHistory.Measure.COUNT];
        amounts[0] = 20;
        amounts[5] = 0.1f;
        return DeploymentHistory.of(ECHO, 1_900_000_000_000L, 20_000, amounts);
    }

    static MetricsReport report() {
        LoadColumns columns = LoadColumns.ofSize(3);
        columns.set(0, 0, 1, LoadSnapshot.ZERO);
        columns.set(1, 1, 7, new LoadSnapshot(1, 2, 3, 4, 5, 6, 7, 8, 9));
        long most = Long.MAX_VALUE;
        int many = Integer.MAX_VALUE;
        columns.set(2, 99_999, many, new LoadSnapshot(many, many, most, most, most, most, most, most, most));
        return new MetricsReport(
                PROCESS,
                12,
                11,
                1,
                3,
                Long.MIN_VALUE,
                TERM,
                17,
                true,
                1,
                new String[] {"echo", "a-1"},
                PackedLoad.of(columns));
    }

    private static RoutesPiece routes() {
        return RoutesPiece.of(
                ECHO,
                Availability.UNHEALTHY,
                "its replicas cannot start",
                new RoutingLimits(5, -1, Optional.of(Duration.ofMillis(250))),
                false,
                List.of(new Located(REPLICA, new ReplicaPlace(PARENT, "/7", -1), false)),
                List.of(REPLICA));
    }

    static RoutesPiece routes(ReplicaPlace place) {
        return RoutesPiece.of(
                ECHO,
                Availability.DEPLOYED,
                "",
                new RoutingLimits(1, 1_000, Optional.empty()),
                true,
                List.of(new Located(REPLICA, place, false)),
                List.of());
    }

    private HostedReplica hosted(long blockedMillis) {
        return new HostedReplica(
                REPLICA,
                "v1",
                ReplicaPhase.CRASHED,
                "it \"fell\"",
                replica,
                OptionalInt.of(3),
                blockedMillis,
                blockedMillis == 0 ? "" : "a → b → a",
                false,
                "",
                false,
                blockedMillis > 0,
                Optional.of(new Sickness(ServingState.STUCK, "it hangs")).filter(any -> blockedMillis > 0),
                Optional.of(new MessageFindings(
                                List.of("shop.Order (why)"), 2, List.of("shop.Ping"), List.of("shop.Upload"), true))
                        .filter(any -> blockedMillis > 0),
                blockedMillis > 0,
                blockedMillis > 0,
                Optional.of(new RouteeTraits(4)).filter(any -> blockedMillis > 0));
    }

    private static HostCommand.ReplicaSpec spec() {
        return new HostCommand.ReplicaSpec(
                "v1",
                "com.acme.Echo",
                "greeting = hello",
                5,
                Duration.ofSeconds(20),
                0,
                0,
                /* declaresMemory= */ true,
                Optional.empty(),
                /* hasDefaultSlots= */ false);
    }

    static ClusterStatus status() {
        DeploymentStatus deployment = new DeploymentStatus(
                ECHO,
                1,
                3,
                Double.NaN,
                2,
                1,
                1,
                0,
                4,
                List.of("10.0.0.1:25520"),
                Availability.DEPLOYED,
                "",
                "ongoing-requests",
                Optional.of(new OrderStatus(OrderStatus.Kind.PAUSED, 2, OptionalLong.of(1_900_000_000_000L))),
                "holds 2",
                List.of(new DecisionStatus(1_900_000_000_000L, 1.5, 1, 2, "because", Optional.empty())),
                true,
                Optional.of(new AppliedStatus(4, 1_900_000_000_000L, AppliedStatus.Trial.RUNS, "5 % of the calls")),
                Optional.empty(),
                /* deadJobs= */ 0,
                Optional.empty(),
                /* fixed= */ false,
                /* warming= */ 0,
                Optional.empty(),
                OptionalLong.of(12),
                Optional.empty(),
                Optional.empty(),
                /* failed= */ 7,
                Optional.of("its messages have priorities"),
                Optional.empty(),
                List.of("errors"),
                "job");
        return new ClusterStatus(
                TERM,
                1_000,
                3,
                List.of(deployment),
                List.of(new ProcessStatus("10.0.0.1:25520", "reporting", -1, 4)),
                new MessageCounts(1, 2, 3, 4, 5, 6),
                Optional.of(nodes()),
                List.of());
    }

    private static NodesStatus nodes() {
        List<NodeStatus> nodes = List.of(new NodeStatus("pod-1", "10.0.0.2:25520", "open", 2, 0.5, "min-nodes is 1"));
        Usage usage = Usage.of(60, 2, 0.17, Map.of("echo", 30.0), 1, 2, 3, 4);
        PoolStatus pool = new PoolStatus(
                        "general",
                        "kubernetes",
                        1,
                        10,
                        1,
                        2,
                        0.5,
                        60_000,
                        "",
                        List.of("quota"),
                        nodes,
                        usage,
                        Timeline.EMPTY,
                        Optional.empty(),
                        Optional.empty(),
                        /* reason= */ "")
                .with(
                        List.of(nodes.get(0).retiringFor("outdated")),
                        new NodesStatus.PoolSettings("1.4", 2),
                        Optional.of(new NodesStatus.RollStatus(3, 2, true, "no node joined")));
        return new NodesStatus(
                List.of(
                        pool,
                        new PoolStatus(
                                "empty",
                                "external",
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                "",
                                List.of(),
                                List.of(),
                                usage,
                                Timeline.EMPTY,
                                Optional.empty(),
                                Optional.empty(),
                                /* reason= */ "")),
                nodes,
                List.of("no pool has nodes with gpu 1"));
    }
}
