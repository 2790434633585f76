package io.swell.bench.controller;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Leave;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.naive.NaiveSink;
import io.swell.bench.sender.FleetPlan;
import io.swell.controller.EmulatedMembers;
import io.swell.controller.LocalController;
import io.swell.controller.status.ClusterMetrics;
import io.swell.node.NodeMain;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.TimedReports;
import io.swell.shared.protocol.WireMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.HdrHistogram.Histogram;

/**
 * Main class of the controller's JVM: a real node with only the role {@code controller}, and a {@link NaiveSink} beside
 * it. The product is unchanged; this class only introduces emulated processes to the controller.
 *
 * <p>Arguments: own port, port of the seed node, a file with configuration that overrides the defaults.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
public final class ControllerMain {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ActorSystem<Void> system;
    private final ActorRef<WireMessage> sink;
    private final ControllersBegin begin;
    private final ScalingLog scalings = ScalingLog.install();
    private final PeakHeap peakHeap = new PeakHeap();

    private ControllerMain(int port, int seedPort, Path overrides) {
        try {
            this.system = NodeMain.start(BenchNode.config(port, seedPort, "controller", Files.readString(overrides)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.begin = ControllersBegin.watch(system);
        this.sink = system.systemActorOf(NaiveSink.create(), "bench-sink", Props.empty());
    }

    public static void main(String[] arguments) {
        ControllerMain main = new ControllerMain(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), Path.of(arguments[2]));
        new ChildCommands()
                .on("admit", main::admit)
                .on("gone", arguments1 -> main.each(arguments1, main::gone))
                .on("unreachable", arguments1 -> main.each(arguments1, main::unreachable))
                .on("status", _ -> main.status())
                .on("scrape", _ -> main.scrapeRegularly())
                .on("handles", _ -> main.handles())
                .on("taken", main::taken)
                .on("admitAtBegin", main::admitAtBegin)
                .on("began", _ -> main.begin.take())
                .on("members", _ -> main.members())
                .on("leave", _ -> main.leave())
                .on("scalings", _ -> main.scalings.take())
                .on("watchHeap", _ -> {
                    main.peakHeap.reset();
                    return Map.of();
                })
                .on("peakHeap", _ -> Map.of("heapBytes", main.peakHeap.take()))
                .on("ages", _ -> ages())
                .serve();
    }

    private Map<String, ?> admit(JsonNode arguments) {
        return admit(Swell.get(system).controller(), arguments);
    }

    /** Introduces processes to the next controller that starts in this JVM, as if it had found them in the cluster. */
    private Map<String, ?> admitAtBegin(JsonNode arguments) {
        begin.then(controller -> admit(controller, arguments));
        return Map.of();
    }

    private Map<String, ?> admit(ActorRef<ControllerCommand> controller, JsonNode arguments) {
        FleetPlan.Machines.launch();
        boolean reports = arguments.get("reports").asBoolean();
        boolean hosts = arguments.get("hosts").asBoolean();
        return each(arguments, process -> EmulatedMembers.joined(controller, process, reports, hosts));
    }

    private void gone(ProcessId process) {
        EmulatedMembers.gone(Swell.get(system).controller(), process);
    }

    private void unreachable(ProcessId process) {
        EmulatedMembers.unreachable(Swell.get(system).controller(), process);
    }

    private Map<String, ?> each(JsonNode arguments, Consumer<ProcessId> what) {
        int first = arguments.get("first").asInt();
        for (int i = 0; i < arguments.get("count").asInt(); i++) {
            what.accept(BenchNode.process(first + i));
        }
        return Map.of();
    }

    private Map<String, ?> status() {
        ClusterStatus status =
                Swell.get(system).status(PATIENCE).toCompletableFuture().join();
        Map<String, Object> sums = new HashMap<>();
        sums.put("term", status.term().number());
        // The controller's own process has no handles, so it sends only heartbeats.
        sums.put(
                "reportsWithEntries",
                status.messages().reports() - status.messages().heartbeats());
        sums.put("snapshots", status.messages().snapshots());
        sums.put("refusedEntries", status.messages().refusedEntries());
        sums.put("hostReports", status.messages().hostReports());
        sums.put(
                "ongoing",
                status.deployments().stream().mapToLong(d -> d.ongoing()).sum());
        sums.put(
                "target",
                status.deployments().stream().mapToLong(d -> d.target()).sum());
        sums.put(
                "running",
                status.deployments().stream().mapToLong(d -> d.running()).sum());
        sums.put(
                "pending",
                status.deployments().stream().mapToLong(d -> d.pending()).sum());
        sums.put(
                "handles",
                status.processes().stream().mapToLong(p -> p.handles()).sum());
        sums.put(
                "reporting",
                status.processes().stream()
                        .filter(p -> p.state().equals("reporting"))
                        .count());
        return sums;
    }

    /** The handles of all processes, from the last page of the status. The pages of thousands of deployments would keep the controller busy. */
    private Map<String, ?> handles() {
        StatusPage.Cursor afterAllDeployments = new StatusPage.Cursor("~", 0);
        StatusPage page = AskPattern.<ControllerCommand, StatusPage>ask(
                        Swell.get(system).controller(),
                        replyTo -> new ControllerCommand.GetStatus(replyTo, afterAllDeployments, 0),
                        PATIENCE,
                        system.scheduler())
                .toCompletableFuture()
                .join();
        return Map.of(
                "handles",
                page.status().processes().stream().mapToLong(p -> p.handles()).sum());
    }

    /** Asks the controller for its metrics as often as Prometheus usually does. */
    private Map<String, ?> scrapeRegularly() {
        Runnable scrape = () -> LocalController.get(system)
                .running()
                .ifPresent(controller -> controller.tell(new ClusterMetrics.GetMetrics(system.ignoreRef())));
        system.scheduler()
                .scheduleAtFixedRate(Duration.ZERO, Duration.ofSeconds(15), scrape, system.executionContext());
        return Map.of();
    }

    private Map<String, ?> members() {
        long up = StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up())
                .count();
        return Map.of("up", up);
    }

    private Map<String, ?> leave() {
        Cluster cluster = Cluster.get(system);
        cluster.manager().tell(Leave.create(cluster.selfMember().address()));
        return Map.of();
    }

    /** Age of the reports that arrived since the last call. The configuration must contain {@link TimedReports}. */
    private static Map<String, ?> ages() {
        Histogram ageMicros = TimedReports.takeAges();
        return Map.of(
                "ageMillisP50", ageMicros.getValueAtPercentile(50) / 1e3,
                "ageMillisP99", ageMicros.getValueAtPercentile(99) / 1e3);
    }

    /** What the sink received since the last call. */
    private Map<String, ?> taken(JsonNode arguments) {
        CompletableFuture<NaiveSink.Taken> answer = new CompletableFuture<>();
        sink.tell(new NaiveSink.Take(arguments.path("forget").asBoolean(), answer));
        NaiveSink.Taken taken = answer.join();
        return Map.of(
                "allMessages", taken.allMessages(),
                "entries", taken.entries(),
                "ongoing", taken.ongoing(),
                "ageMillisP50", taken.ageNanos().getValueAtPercentile(50) / 1e6,
                "ageMillisP99", taken.ageNanos().getValueAtPercentile(99) / 1e6);
    }
}
