package io.swell.bench;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.cli.text.TextTable;
import io.swell.handle.DeploymentHandle;
import io.swell.node.NodeMain;
import io.swell.replica.RequestHandler;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.testsupport.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Benchmarks the detection of bottlenecks, with deployments in front of a PostgreSQL in which each query holds one of four locks for
 * 100 ms, so that one replica saturates it. All run at once, each with its own locks. One node calls, another has the replicas.
 */
final class FullDatabase implements Bench {

    private static final int LIGHT_SECONDS = 10;
    private static final int NAMED_WITHIN_SECONDS = 90;
    private static final int LIMITED_SECONDS = 180;
    private static final int LIFTED_SECONDS = 120;
    private static final int CALLERS = 100;
    private static final int OPEN_RATE = 50;

    private volatile boolean isLifted;
    private volatile boolean isOver;

    /** One deployment and what was seen of it, second by second from the start of the full load. */
    private final class Trial {
        final boolean isOpen;
        final boolean stops;

        /** A known fault: replicas that use up their declared CPU make the diagnosis name the CPU. Shown, but not judged. */
        final boolean declaresTooLittle;

        final String name;
        final HikariDataSource pool = new HikariDataSource();
        final AtomicInteger queries = new AtomicInteger();
        final AtomicInteger answered = new AtomicInteger();
        final List<DeploymentStatus> statuses = new ArrayList<>();
        final List<Integer> answers = new ArrayList<>();

        Trial(boolean isOpen, boolean stops, boolean declaresTooLittle, String url) {
            this.declaresTooLittle = declaresTooLittle;
            this.isOpen = isOpen;
            this.stops = stops;
            this.name =
                    (isOpen ? "open" : "callers") + (stops ? "-stop" : "") + (declaresTooLittle ? "-little-cpu" : "");
            pool.setJdbcUrl(url);
            pool.setMinimumIdle(10);
            pool.setMaximumPoolSize(CALLERS);
        }

        String query(String request) {
            String lock = isLifted
                    ? ""
                    : "pg_advisory_xact_lock(%d, %d), ".formatted(name.hashCode(), queries.getAndIncrement() % 4);
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("SELECT " + lock + "pg_sleep(0.1)");
                return request;
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        void call(DeploymentHandle<String, String> handle, boolean again) {
            var _ = handle.call("order").whenCompleteAsync((answer, failure) -> {
                answered.addAndGet(failure == null ? 1 : 0);
                if (again && !isOver) {
                    call(handle, true);
                }
            });
        }

        String diagnosis(int second) {
            return statuses.get(second)
                    .performance()
                    .map(Performance::diagnosis)
                    .orElse("");
        }

        double namedAfter() {
            for (int second = 0; second < LIMITED_SECONDS; second++) {
                if (diagnosis(second).contains("behind the handler")) {
                    return second + 1;
                }
            }
            return Double.NaN;
        }

        double replicas(int from, int to) {
            return statuses.subList(from, to).stream()
                    .mapToInt(DeploymentStatus::running)
                    .average()
                    .orElseThrow();
        }

        double rate(int from, int to) {
            return (double) (answers.get(to - 1) - answers.get(from - 1)) / (to - from);
        }

        /** Seconds until nothing limits the replicas. */
        double followsAfter() {
            for (int second = LIMITED_SECONDS; second < statuses.size(); second++) {
                DeploymentStatus status = statuses.get(second);
                if (!status.reason().contains("stop-at-bottleneck")) {
                    return second + 1 - LIMITED_SECONDS;
                }
            }
            return Double.NaN;
        }
    }

    @Override
    public String question() {
        return "is a full PostgreSQL named, and what does stop-at-bottleneck save in front of it?";
    }

    @Override
    public BenchReport run(Call call) {
        try {
            PostgresServer server = new PostgresServer(
                    PostgresServer.installed().orElseThrow(() -> new BenchFailure("PostgreSQL is not installed")));
            server.start();
            try {
                try (Connection connection = DriverManager.getConnection(server.url());
                        Statement statement = connection.createStatement()) {
                    statement.execute("ALTER SYSTEM SET max_connections = " + 6 * CALLERS);
                }
                server.stop();
                server.start();
                return report(call, play(server.url()));
            } finally {
                server.remove();
            }
        } catch (Exception e) {
            throw new BenchFailure("the trial failed: " + e, e);
        }
    }

    private List<Trial> play(String url) throws Exception {
        List<Trial> trials = List.of(
                new Trial(false, false, false, url),
                new Trial(false, true, false, url),
                new Trial(true, false, false, url),
                new Trial(true, true, false, url),
                new Trial(false, true, true, url));
        String deployments = trials.stream()
                .map(trial -> """
                        swell.deployments.%s {
                          resources.cpu = %s
                          autoscaling { max-replicas = 20, slo.wait = 200ms, stop-at-bottleneck = %b }
                        }
                        """.formatted(trial.name, trial.declaresTooLittle ? "0.01" : "0.1", trial.stops))
                .collect(Collectors.joining());
        int seed = BenchNode.freePort();
        int page = BenchNode.freePort();
        ActorSystem<Void> front = system(
                seed,
                seed,
                "controller, handle",
                deployments + "swell.management { enabled = true, port = " + page + " }");
        // The node offers room for all 100 replicas.
        ActorSystem<Void> back = system(
                BenchNode.freePort(),
                seed,
                "replica",
                deployments + "swell { management.enabled = false, replica-host.resources.cpu = 10 }");
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        try {
            NodeBuilder host = Swell.node(back);
            trials.forEach(trial ->
                    host.handler(trial.name, replica -> (RequestHandler<String, String>) (request, context) ->
                            CompletableFuture.supplyAsync(() -> trial.query(request), replica.executor())));
            host.start();
            Swell swell = Swell.node(front).start();
            System.err.println("live page: http://127.0.0.1:" + page);
            load(swell, trials, clock);
            watch(swell, trials);
            return trials;
        } finally {
            isOver = true;
            clock.shutdownNow();
            back.terminate();
            front.terminate();
            back.getWhenTerminated().toCompletableFuture().get();
            trials.forEach(trial -> trial.pool.close());
        }
    }

    private static ActorSystem<Void> system(int port, int seed, String roles, String settings) {
        return ActorSystem.create(
                Behaviors.empty(),
                NodeMain.SYSTEM_NAME,
                BenchNode.config(port, seed, roles, settings + "\nakka.cluster.jmx.enabled = off"));
    }

    /** One call at a time at first; returns when the full load has begun. */
    private static void load(Swell swell, List<Trial> trials, ScheduledExecutorService clock) throws Exception {
        List<DeploymentHandle<String, String>> handles = trials.stream()
                .map(trial -> swell.handle(trial.name, String.class, String.class))
                .toList();
        for (int i = 0; i < 4 * LIGHT_SECONDS; i++) {
            CompletableFuture.allOf(handles.stream()
                            .map(handle -> handle.call("order").toCompletableFuture())
                            .toArray(CompletableFuture<?>[]::new))
                    .get();
            Thread.sleep(150);
        }
        for (int i = 0; i < trials.size(); i++) {
            Trial trial = trials.get(i);
            DeploymentHandle<String, String> handle = handles.get(i);
            if (trial.isOpen) {
                var _ = clock.scheduleAtFixedRate(
                        () -> trial.call(handle, false), 0, 1_000_000 / OPEN_RATE, TimeUnit.MICROSECONDS);
            } else {
                for (int caller = 0; caller < CALLERS; caller++) {
                    trial.call(handle, true);
                }
            }
        }
    }

    private void watch(Swell swell, List<Trial> trials) throws Exception {
        long began = System.nanoTime();
        for (int second = 1; second <= LIMITED_SECONDS + LIFTED_SECONDS; second++) {
            TimeUnit.NANOSECONDS.sleep(began + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
            List<DeploymentStatus> all = swell.status(Duration.ofSeconds(30))
                    .toCompletableFuture()
                    .get()
                    .deployments();
            for (Trial trial : trials) {
                trial.statuses.add(all.stream()
                        .filter(each -> each.deployment().name().equals(trial.name))
                        .findAny()
                        .orElseThrow());
                trial.answers.add(trial.answered.get());
            }
            isLifted = second >= LIMITED_SECONDS;
            if (trials.stream().noneMatch(trial -> trial.stops && Double.isNaN(trial.followsAfter()))) {
                return;
            }
        }
    }

    private static BenchReport report(Call call, List<Trial> trials) {
        BenchReport report = new BenchReport(call.name());
        report.line("Replicas and answers are those from second " + NAMED_WITHIN_SECONDS + " to " + LIMITED_SECONDS
                + ", when the locks are removed.");
        TextTable table = new TextTable(
                "load", ">named after s", ">replicas", ">answers/s", ">replicas from the start", ">follows after s");
        for (int i = 0; i < trials.size(); i++) {
            Trial trial = trials.get(i);
            double replicas = trial.replicas(NAMED_WITHIN_SECONDS, LIMITED_SECONDS);
            double rate = trial.rate(NAMED_WITHIN_SECONDS, LIMITED_SECONDS);
            table.row(
                    trial.name,
                    number(trial.namedAfter()),
                    number(replicas),
                    number(rate),
                    number(trial.replicas(0, LIMITED_SECONDS)),
                    trial.stops ? number(trial.followsAfter()) : "-");
            if (trial.declaresTooLittle) {
                continue;
            }
            report.must(Must.atMost(trial.name + ": named after", "s", NAMED_WITHIN_SECONDS, trial.namedAfter()));
            if (trial.stops) {
                report.must(Must.atMost(trial.name + ": replicas", "", 3, replicas))
                        .must(Must.atLeast(
                                trial.name + ": answers",
                                "%",
                                95,
                                100 * rate / trials.get(i - 1).rate(NAMED_WITHIN_SECONDS, LIMITED_SECONDS)))
                        .must(Must.atMost(trial.name + ": follows after", "s", LIFTED_SECONDS, trial.followsAfter()));
            }
        }
        report.table(table).line("");
        trials.forEach(trial -> report.line(trial.name + ": " + trial.diagnosis(LIMITED_SECONDS - 1)));
        return report.line(
                "With little-cpu, the diagnosis may name the CPU. That is a known fault: see docs/scaling/bottlenecks.md.");
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
