package io.swell.cli.demo;

import akka.actor.typed.ActorSystem;
import io.swell.cli.demo.DemoDriver.Progress;
import io.swell.cli.demo.DemoSummary.RouterSummary;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NotDone;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.MessageCounts;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs the demo: three JVMs on loopback and a pool that adds more, a load, a live table and a summary. */
public final class Demo {

    /** Three JVMs on a starved CPU take minutes. One that fails is noticed immediately. */
    private static final Duration START_LIMIT = Duration.ofMinutes(15);

    private static final Duration FINISH_LIMIT = Duration.ofSeconds(70);
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(500);

    /** Default interval of load reports. */
    private static final double REPORT_INTERVAL_SECONDS = 1;

    private final DemoOptions options;
    private final PrintStream out;
    private final Map<String, String> environment;
    private final DemoObserver observer = new DemoObserver();
    private volatile boolean interrupted;

    private Demo(DemoOptions options, PrintStream out, Map<String, String> environment) {
        this.options = options;
        this.out = out;
        this.environment = environment;
    }

    /**
     * Runs the demo and ends all its processes.
     *
     * @return the exit code: 0 if every request was answered, exactly once and by user code or a full queue
     * @throws io.swell.shared.input.BadInput if the trace breaks a rule; nothing was started
     */
    public static int run(DemoOptions options, PrintStream out, Map<String, String> environment) {
        return new Demo(options, out, environment).run(DemoNode.workload(options, out::println));
    }

    /** A trace is read once, since it may be a pipe; the other processes receive the result. */
    private static DemoOptions forMembers(DemoOptions options, DemoWorkload workload) {
        if (options.trace().isEmpty()) {
            return options;
        }
        try {
            Path table = Files.createTempFile("swell-demo-", ".csv");
            table.toFile().deleteOnExit();
            workload.write(table);
            return options.withReplay(table);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the load for the other processes", e);
        }
    }

    private int run(DemoWorkload workload) {
        int[] ports = freePorts(DemoNode.PROCESSES + 1);
        DemoOptions memberOptions = forMembers(options, workload);
        List<MemberProcess> members = new ArrayList<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupted = true, "note-interruption"));
        int pagePort = isFree(DemoNode.USUAL_PAGE_PORT) ? DemoNode.USUAL_PAGE_PORT : ports[DemoNode.PROCESSES];
        if (workload.isWave()) {
            Wave.introduction().forEach(part -> SummaryText.wrapped(part).forEach(out::println));
        }
        out.println("Starting  " + DemoNode.PROCESSES + " JVMs");
        out.flush();
        ActorSystem<Void> system = null;
        try {
            for (int part = 1; part < DemoNode.PROCESSES; part++) {
                members.add(MemberProcess.start(memberOptions, part, ports[part], ports[0]));
            }
            Map<String, Object> page = Map.of("swell.management.enabled", true, "swell.management.port", pagePort);
            system = DemoNode.start(options, workload, 0, ports[0], ports[0], page);
            return conduct(new DemoRun(system), members);
        } catch (DemoFailure failure) {
            report(failure, members);
            return 1;
        } finally {
            members.forEach(MemberProcess::beginToEnd);
            if (system != null) {
                system.terminate();
                system.getWhenTerminated().toCompletableFuture().join();
            }
            members.forEach(MemberProcess::close);
        }
    }

    /** Without a token, the page can still be read. */
    private static String signInLink(URI page) {
        try {
            return new NodeConnection(page, Optional.empty()).signInLink();
        } catch (NotDone _) {
            return page.toString();
        }
    }

    private int conduct(DemoRun run, List<MemberProcess> members) {
        DemoRun.until(
                () -> {
                    membersLive(members);
                    return run.isReady();
                },
                START_LIMIT,
                "the processes did not form a cluster with all replicas");
        out.println("Live page " + signInLink(run.page()) + "\n");
        out.flush();
        observer.observe(run.status());
        long startMillis = System.currentTimeMillis();
        long startNanos = System.nanoTime();
        run.begin();
        DemoDisplay display = DemoDisplay.open(out, environment);
        DemoSummary summary = watch(run, members, display, startMillis, startNanos);
        out.println();
        if (!display.keepsEvents()) {
            SummaryText.events(observer.events(), startMillis).forEach(out::println);
            out.println();
        }
        SummaryText.lines(summary).forEach(out::println);
        observer.usage().ifPresent(usage -> out.println("Nodes     " + NodeLines.cost(usage)));
        options.record().ifPresent(file -> out.println("Recorded  " + file + ".1 to ." + DemoNode.PROCESSES));
        out.println("Next      Scale your own actor: docs/calls/actors.md");
        out.flush();
        options.json().ifPresent(file -> write(file, summary));
        boolean good = summary.requests().addsUp() && summary.requests().failed() == 0;
        return good ? 0 : 1;
    }

    /** Ctrl-C is not a failure. */
    private void report(DemoFailure failure, List<MemberProcess> members) {
        if (interrupted) {
            out.println("Stopped before its end.");
        } else {
            out.println("The demo failed: " + failure.getMessage());
            members.forEach(member -> out.println(member.output()));
        }
        out.flush();
    }

    private DemoSummary watch(
            DemoRun run, List<MemberProcess> members, DemoDisplay display, long startMillis, long startNanos) {
        long loadNanos = TimeUnit.SECONDS.toNanos(options.seconds());
        try (display) {
            while (true) {
                DemoRun.pause(STATUS_INTERVAL);
                membersLive(members);
                ClusterStatus status = run.status();
                Progress progress = run.progress();
                observer.observe(status);
                observer.observeNodes(status, System.currentTimeMillis());
                long elapsedNanos = System.nanoTime() - startNanos;
                observer.countReplicas(status, Math.min(elapsedNanos, loadNanos) / 1e9);
                boolean finished = progress.done() && progress.counts().addsUp();
                boolean isLast =
                        elapsedNanos >= loadNanos && (finished || elapsedNanos > loadNanos + FINISH_LIMIT.toNanos());
                display.show(new DemoView(
                        status,
                        progress.counts(),
                        progress.handles(),
                        isLast && !display.keepsEvents() ? List.of() : observer.events(),
                        startMillis,
                        elapsedNanos / 1_000,
                        loadNanos / 1_000));
                if (isLast) {
                    return summary(progress, elapsedNanos / 1e9);
                }
            }
        }
    }

    private DemoSummary summary(Progress progress, double seconds) {
        MessageCounts messages = observer.messages();
        return new DemoSummary(
                Math.round(seconds * 1_000) / 1_000.0,
                observer.processes(),
                progress.handles(),
                progress.counts(),
                messages.reports(),
                messages.heartbeats(),
                messages.urgent(),
                Math.round(progress.handles() * seconds / REPORT_INTERVAL_SECONDS),
                observer.deployments(),
                options.trace().isPresent()
                        ? List.of()
                        : List.of(
                                router(
                                        "group router",
                                        progress.ofGroup(),
                                        (long) Wave.FIXED_ACTORS * options.seconds()),
                                router("Swell", progress.ofSwell(), Math.round(observer.replicaSeconds()))));
    }

    private static RouterSummary router(String name, LateCounts counts, long actorSeconds) {
        return new RouterSummary(name, counts.ended(), counts.late(), actorSeconds);
    }

    private static void membersLive(List<MemberProcess> members) {
        if (!members.stream().allMatch(MemberProcess::isAlive)) {
            throw new DemoFailure("a process of the demo has ended");
        }
    }

    private static void write(Path file, DemoSummary summary) {
        try {
            Files.writeString(file, summary.toJson() + "\n");
        } catch (IOException e) {
            throw new DemoFailure("cannot write " + file + ": " + e.getMessage());
        }
    }

    /** Opened at the same time, so that they differ. */
    private static int[] freePorts(int count) {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            int[] ports = new int[count];
            for (int i = 0; i < ports.length; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
                ports[i] = sockets.get(i).getLocalPort();
            }
            for (ServerSocket socket : sockets) {
                socket.close();
            }
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException("no free port on loopback", e);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
