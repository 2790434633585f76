package io.swell.bench.sender;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.SerializationExtension;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.sender.EmulatedProcess.Looks;
import io.swell.controller.ControllerSingleton;
import io.swell.node.NodeMain;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.PusherCommand;
import io.swell.shared.protocol.Readings;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.WireMessage;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.timer.PreciseTimer;
import io.swell.shared.timer.SingleTimer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Main class of the JVM that emulates many processes. It is a member of the controller's cluster, without a role of
 * Swell's. It reaches the controller as any process does, through the proxy of the cluster singleton. All emulated
 * processes share one connection.
 *
 * <p>Arguments: own port, the controller's port, port of the node with the {@code NaiveSink}.
 */
public final class SenderMain {

    /**
     * Artery drops messages when its queue is full. The default of 3,072 holds 0.2 s of one message per handle, and here all
     * processes share one queue; this holds 8 s.
     */
    public static final String LONG_QUEUE = "akka.remote.artery.advanced.outbound-message-queue-size = 131072\n";

    private final ActorSystem<Void> system;
    private final SwellSettings settings;
    private final ActorRef<ControllerCommand> controller;
    private final ActorRef<WireMessage> sink;
    private final ActorRef<ReplicaCommand> replica;
    private final ActorRef<PusherCommand> ignored;
    private final ActorRef<DirectoryCommand> ignoredDirectory;
    private final Traffic traffic = new Traffic();
    private final ScheduledExecutorService clock = PreciseTimer.clock("bench-clock");
    private final Driver driver = new Driver(clock);
    private final SplittableRandom random = new SplittableRandom();
    private final Drainage drainage;
    private final List<ActorRef<HostCommand>> hosts = new ArrayList<>();
    private final List<ActorRef<PusherCommand>> processes = new ArrayList<>();
    private final Map<ProcessId, EmulatedNode> nodes = new HashMap<>();
    private final Map<DeploymentId, Integer> runningReplicas = new ConcurrentHashMap<>();
    private Optional<FleetPlan> fleet = Optional.empty();
    private int handlesPerProcess;

    private SenderMain(int port, int controllerPort, int sinkPort) {
        var config = BenchNode.config(port, controllerPort, "emulator", BenchNode.QUIET + LONG_QUEUE);
        this.system = ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM_NAME, config);
        this.settings = SwellSettings.fromConfig(config);
        this.controller = ControllerSingleton.init(system, settings);
        this.sink = ActorRefResolver.get(system).resolveActorRef(BenchNode.address(sinkPort) + BenchNode.SINK_PATH);
        this.replica = spawn(Behaviors.ignore(), "emulated-replicas");
        this.ignored = spawn(Behaviors.ignore(), "ignored");
        this.ignoredDirectory = spawn(Behaviors.ignore(), "ignored-directory");
        this.drainage = new Drainage(system, controller, traffic);
    }

    public static void main(String[] arguments) {
        SenderMain sender = new SenderMain(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
        new ChildCommands()
                .on("fleet", sender::fleet)
                .on("replicas", _ -> sender.replicas())
                .on("hosts", sender::hosts)
                .on("introduceController", _ -> sender.introduceController())
                .on("create", sender::create)
                .on("drive", sender::drive)
                .on("pause", sender::pause)
                .on("traffic", _ -> sender.traffic.take())
                .on("look", _ -> sender.look())
                .on("leave", _ -> sender.leave())
                .on("drop", sender::drop)
                .on("probe", sender::probe)
                .on("drain", sender.drainage::start)
                .on("undrain", _ -> sender.drainage.stop())
                .serve();
    }

    /** Hosts and processes that are created from now on belong to this {@link FleetPlan}. */
    private Map<String, ?> fleet(JsonNode arguments) {
        fleet = Optional.of(new FleetPlan(
                arguments.get("deployments").asInt(),
                arguments.get("jvms").asInt(),
                arguments.get("takesTurns").asBoolean()));
        return Map.of();
    }

    private EmulatedNode node(FleetPlan plan, ProcessId process) {
        return nodes.computeIfAbsent(process, first -> new EmulatedNode(plan, process, runningReplicas));
    }

    /** What runs on the fleet's nodes. */
    private Map<String, ?> replicas() {
        return Map.of(
                "deployments",
                runningReplicas.values().stream().filter(count -> count > 0).count(),
                "replicas",
                runningReplicas.values().stream().mapToInt(count -> count).sum());
    }

    /** Creates emulated replica hosts. */
    private Map<String, ?> hosts(JsonNode arguments) {
        int first = arguments.get("first").asInt();
        for (int i = 0; i < arguments.get("count").asInt(); i++) {
            var process = BenchNode.process(first + i);
            hosts.add(spawn(
                    EmulatedHost.create(process, controller, replica, traffic, fleet.map(plan -> node(plan, process))),
                    "host-" + (first + i)));
        }
        return Map.of();
    }

    /** Announces a new controller to the emulated hosts, since it finds only hosts that are in the cluster. */
    private Map<String, ?> introduceController() {
        hosts.forEach(host -> host.tell(EmulatedHost.Introduced.INSTANCE));
        return Map.of();
    }

    /** Creates emulated processes with {@code handles} handles each, spread over {@code deployments} deployments. */
    private Map<String, ?> create(JsonNode arguments) {
        int first = arguments.get("first").asInt();
        handlesPerProcess = arguments.get("handles").asInt();
        int deployments = arguments.get("deployments").asInt();
        int load = arguments.path("load").asInt(1);
        var surroundings = new EmulatedProcess.Surroundings(controller, sink, settings.metricsPusher(), traffic);
        for (int i = 0; i < arguments.get("count").asInt(); i++) {
            var process = BenchNode.process(first + i);
            var handles =
                    new EmulatedHandles(process.address(), handlesPerProcess, deployments, load, System.nanoTime());
            SingleTimer timer = new PreciseTimer(clock);
            int jvm = first + i;
            ActorRef<PusherCommand> actor = spawn(
                    EmulatedProcess.create(process, handles, surroundings, timer, random.split()), "process-" + jvm);
            fleet.ifPresent(plan ->
                    actor.tell(new EmulatedProcess.Run(new EmulatedApplication(plan, jvm, node(plan, process)))));
            processes.add(actor);
        }
        return Map.of();
    }

    /** Starts the reports. An interval other than the configured one replaces the processes' own schedules. */
    private Map<String, ?> drive(JsonNode arguments) {
        long intervalMicros = arguments.get("intervalMicros").asLong();
        driver.start(
                new Driver.Plan(
                        Way.of(arguments.get("way").asText()),
                        arguments.get("changing").asDouble(),
                        intervalMicros,
                        intervalMicros != settings.metricsPusher().interval().toNanos() / 1_000,
                        handlesPerProcess,
                        arguments.path("urgent").asBoolean()),
                processes);
        return Map.of();
    }

    private Map<String, ?> pause(JsonNode arguments) {
        driver.stop(processes);
        return Map.of();
    }

    /**
     * Totals of all processes, and the number and size of the messages of their last reports. {@code untold} counts the
     * processes whose latest load is not acknowledged.
     */
    private Map<String, ?> look() {
        long ongoing = 0;
        long handles = 0;
        int untold = 0;
        long bytes = 0;
        long messages = 0;
        for (Looks looks : looks()) {
            ongoing += looks.ongoing();
            handles += looks.handles();
            untold += looks.isAllTold() ? 0 : 1;
            messages += looks.last().size();
            bytes += bytes(looks.last());
        }
        return Map.of(
                "ongoing", ongoing, "handles", handles, "untold", untold, "lastMessages", messages, "lastBytes", bytes);
    }

    private List<Looks> looks() {
        List<CompletableFuture<Looks>> answers = new ArrayList<>();
        for (ActorRef<PusherCommand> process : processes) {
            CompletableFuture<Looks> answer = new CompletableFuture<>();
            process.tell(new EmulatedProcess.Look(answer));
            answers.add(answer);
        }
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** Size of the serialized messages, without Artery's envelope. */
    private long bytes(List<? extends WireMessage> messages) {
        long sum = 0;
        for (WireMessage message : messages) {
            sum += SerializationExtension.get(system).serialize(message).get().length;
        }
        return sum;
    }

    /** All processes announce their end to the controller, and stop. */
    private Map<String, ?> leave() {
        driver.stop(processes);
        processes.forEach(process -> process.tell(EmulatedProcess.Leave.INSTANCE));
        processes.clear();
        return Map.of();
    }

    /**
     * The last {@code count} processes stop reporting without notice. They no longer count in the totals, and a new
     * controller is not announced to their hosts.
     */
    private Map<String, ?> drop(JsonNode arguments) {
        int keep = processes.size() - arguments.get("count").asInt();
        List<ActorRef<PusherCommand>> dropped = processes.subList(keep, processes.size());
        dropped.forEach(process -> process.tell(EmulatedProcess.Halt.INSTANCE));
        dropped.clear();
        hosts.subList(Math.min(keep, hosts.size()), hosts.size()).clear();
        return Map.of();
    }

    /** Sends an urgent report with one entry: a queued request for a deployment that no report has named yet. */
    private Map<String, ?> probe(JsonNode arguments) {
        int number = arguments.get("number").asInt();
        LoadColumns one = LoadColumns.ofSize(1);
        one.set(0, number, 1, new LoadSnapshot(1, 0, 0, 0, 1, 0, 0, 0, 0));
        String name =
                BenchNode.deployment(arguments.get("first").asInt() + number).name();
        var process = BenchNode.process(arguments.get("process").asInt());
        long nowNanos = System.nanoTime();
        MetricsReport report = new MetricsReport(
                process,
                number + 1,
                number,
                0,
                1,
                nowNanos / 1_000,
                Term.NONE,
                0,
                true,
                number,
                new String[] {name},
                PackedLoad.of(one));
        controller.tell(new PushMetrics(report, ignored, ignoredDirectory, Readings.NONE));
        return Map.of("sentNanos", nowNanos);
    }

    private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return system.systemActorOf(behavior, name, Props.empty());
    }
}
