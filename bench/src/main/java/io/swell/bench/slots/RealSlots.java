package io.swell.bench.slots;

import akka.actor.typed.ActorSystem;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.cli.text.TextTable;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.TargetChange;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.testsupport.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Runs each {@link RealCode} with {@code auto}, the default and a number that suits it, and simulates the same calls. This JVM calls, and
 * a {@link CodeNode} has the replicas. Code that waits runs side by side, and code that computes alone.
 */
public final class RealSlots implements Bench {

    private static final int MEASURED_SECONDS = 20;
    private static final double PROMISED_SECONDS = 0.5;

    /** @param p99 of the response time in seconds, with the calls that have not ended */
    private record Result(double throughput, double p99, int replicas) {}

    private record Cell(RealCode code, String setting, Result real, Result simulated, String reason) {}

    /** The methods of {@link CodeNode.Methods}, for calls that need no thread: thousands wait where the slots are too few. */
    public interface Client {
        CompletionStage<Integer> fetch();

        CompletionStage<Integer> fetchLater();

        Flow.Publisher<String> tokens();

        CompletionStage<Boolean> query();

        CompletionStage<Integer> hash();
    }

    private record Reader(CompletableFuture<Boolean> end) implements Flow.Subscriber<String> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String token) {}

        @Override
        public void onError(Throwable failure) {
            end.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            end.complete(true);
        }
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Override
    public String question() {
        return "does max-ongoing-requests = auto serve real code as well as the best fixed number?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        try {
            PostgresServer postgres = new PostgresServer(
                    PostgresServer.installed().orElseThrow(() -> new BenchFailure("PostgreSQL is not installed")));
            postgres.start();
            HttpServer slow = slowServer();
            try {
                return report(
                        call, play(call, "http://127.0.0.1:" + slow.getAddress().getPort(), postgres.url()));
            } finally {
                slow.stop(0);
                threads.shutdownNow();
                postgres.remove();
            }
        } catch (Exception e) {
            throw new BenchFailure("the trial failed: " + e, e);
        }
    }

    private HttpServer slowServer() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        server.setExecutor(CompletableFuture.delayedExecutor(
                Math.round(1e3 * RealCode.BLOCKING.waitSeconds), TimeUnit.MILLISECONDS, threads));
        server.createContext("/", exchange -> {
            exchange.getRequestBody().close();
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private List<Cell> play(BenchMain.Call call, String slow, String postgres) throws Exception {
        int seed = BenchNode.freePort();
        ActorSystem<Void> system = CodeNode.system(seed, seed, "controller, handle");
        Swell swell = Swell.node(system).start();
        try (ChildJvm node = ChildJvm.start("replicas", CodeNode.class, 512, Integer.toString(seed), slow, postgres)) {
            List<Cell> cells = new ArrayList<>();
            List<Future<Cell>> waiting = new ArrayList<>();
            for (String setting : call.includes("computing") ? RealCode.COMPUTING.settings() : List.<String>of()) {
                cells.add(cell(
                        swell,
                        RealCode.COMPUTING,
                        setting,
                        setting.equals("auto") ? 60 : 10)); // a number learns nothing
            }
            for (RealCode code : RealCode.values()) {
                if (code != RealCode.COMPUTING && call.includes(code.word())) {
                    code.settings()
                            .forEach(setting -> waiting.add(threads.submit(() -> cell(swell, code, setting, 60))));
                }
            }
            for (Future<Cell> cell : waiting) {
                cells.add(cell.get());
            }
            node.requireCleanLog();
            return cells;
        } finally {
            system.terminate();
        }
    }

    private Cell cell(Swell swell, RealCode code, String setting, int leadSeconds) throws Exception {
        String name = code.deployment(setting);
        Client client = swell.client(name, Client.class);
        call(code, client).toCompletableFuture().get();
        Trace calls = arrivals(code, leadSeconds);
        Map<Integer, Double> ends = new ConcurrentHashMap<>();

        long began = System.nanoTime();
        for (int i = 0; i < calls.size(); i++) {
            int number = i;
            TimeUnit.NANOSECONDS.sleep(began + (long) (1e9 * calls.arrival(i)) - System.nanoTime());
            var _ = call(code, client).thenRun(() -> ends.put(number, (System.nanoTime() - began) / 1e9));
        }
        DeploymentStatus status =
                swell.status(Duration.ofSeconds(30)).toCompletableFuture().get().deployments().stream()
                        .filter(each -> each.deployment().name().equals(name))
                        .findAny()
                        .orElseThrow();

        return new Cell(
                code,
                setting,
                result(calls, i -> ends.getOrDefault(i, Double.MAX_VALUE), status.running()),
                simulated(code, name, calls),
                status.performance()
                        .flatMap(ClusterStatus.Performance::sizing)
                        .map(it -> it.advice().isEmpty() ? it.reason() : it.advice())
                        .orElse(""));
    }

    private static CompletionStage<?> call(RealCode code, Client client) {
        return switch (code) {
            case BLOCKING -> client.fetch();
            case ASYNCHRONOUS -> client.fetchLater();
            case POSTGRES -> client.query();
            case COMPUTING -> client.hash();
            case STREAM -> {
                Reader reader = new Reader(new CompletableFuture<>());
                client.tokens().subscribe(reader);
                yield reader.end();
            }
        };
    }

    /** The measured seconds have the same arrivals after any lead. */
    private static Trace arrivals(RealCode code, int leadSeconds) {
        Trace.Builder calls = new Trace.Builder();
        for (int second = 0; second < leadSeconds + MEASURED_SECONDS; second++) {
            SplittableRandom random = new SplittableRandom(second - leadSeconds);
            for (double at = random.nextExponential() / code.rate; at < 1; at += random.nextExponential() / code.rate) {
                calls.add(second + at, code.cpuSeconds + code.waitSeconds);
            }
        }
        return calls.build().computing(code.cpuSeconds);
    }

    private static Result result(Trace calls, IntToDoubleFunction end, int replicas) {
        double to = calls.arrival(calls.size() - 1);
        double from = to - MEASURED_SECONDS;
        double[] times = IntStream.range(0, calls.size())
                .filter(i -> end.applyAsDouble(i) >= from)
                .mapToDouble(i -> Math.min(to, end.applyAsDouble(i)) - calls.arrival(i))
                .sorted()
                .toArray();
        long answers = IntStream.range(0, calls.size())
                .mapToDouble(end)
                .filter(at -> at >= from && at < to)
                .count();
        return new Result((double) answers / MEASURED_SECONDS, times[(int) (0.99 * (times.length - 1))], replicas);
    }

    private static Result simulated(RealCode code, String name, Trace calls) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString(RealCode.configuration()).withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig config = settings.deployments().stream()
                .filter(each -> each.id().name().equals(name))
                .findAny()
                .orElseThrow();
        Conditions conditions = new Conditions(
                        Conditions.slots(config, calls), Duration.ofMillis(100), Duration.ofMillis(500), 1, 2, 1)
                .withBackend(
                        code == RealCode.POSTGRES
                                ? new Backend(RealCode.CONNECTIONS, Double.POSITIVE_INFINITY, Backend.Scope.REPLICA)
                                : Backend.UNLIMITED);
        double[] ends = new double[calls.size()];
        Outcome outcome = new SwellPolicy(name, config, settings.controller(), settings.metricsPusher(), 0.3)
                .play(calls, conditions, new Witness() {
                    @Override
                    public void ended(double now, double[] waits) {
                        Arrays.setAll(ends, i -> calls.arrival(i) + waits[i] + calls.service(i));
                    }
                });
        int replicas = outcome.events().stream()
                .filter(change -> change.at() <= calls.arrival(calls.size() - 1))
                .mapToInt(TargetChange::to)
                .reduce(1, (earlier, later) -> later);
        return result(calls, i -> ends[i], replicas);
    }

    private static BenchReport report(BenchMain.Call call, List<Cell> cells) {
        BenchReport report = new BenchReport(call.name());
        TextTable table =
                new TextTable("code", "slots", ">calls/s", ">p99 ms", ">replicas", ">simulated calls/s", ">replicas");
        for (Cell cell : cells) {
            Result real = cell.real();
            table.row(
                    cell.code().word(),
                    cell.setting(),
                    Math.round(real.throughput()),
                    Math.round(1e3 * real.p99()),
                    real.replicas(),
                    Math.round(cell.simulated().throughput()),
                    cell.simulated().replicas());
            report.variant(cell.code().deployment(cell.setting()))
                    .putAll(Map.of("real", real, "simulated", cell.simulated()));
            if (cell.setting().equals("auto")) {
                List<Result> rivals = cells.stream()
                        .filter(each -> each.code() == cell.code())
                        .map(Cell::real)
                        .toList();
                report.must(Must.atLeast(
                                cell.code().word() + ": share of the best throughput",
                                "",
                                0.9,
                                real.throughput()
                                        / rivals.stream()
                                                .mapToDouble(Result::throughput)
                                                .max()
                                                .orElseThrow()))
                        .must(Must.atMost(
                                cell.code().word() + ": p99 above the best",
                                "s",
                                PROMISED_SECONDS,
                                real.p99()
                                        - rivals.stream()
                                                .mapToDouble(Result::p99)
                                                .min()
                                                .orElseThrow()));
            }
        }
        report.table(table).line("");
        cells.forEach(cell -> report.line(cell.code().deployment(cell.setting()) + ": " + cell.reason()));
        return report.must(largestError("throughput", cells, Result::throughput))
                .must(largestError("replicas", cells, Result::replicas));
    }

    private static Must largestError(String what, List<Cell> cells, ToDoubleFunction<Result> figure) {
        return Must.atMost(
                "largest error of the simulated " + what,
                "%",
                15,
                cells.stream()
                        .mapToDouble(cell -> 100
                                * Math.abs(
                                        figure.applyAsDouble(cell.simulated()) / figure.applyAsDouble(cell.real()) - 1))
                        .max()
                        .orElse(0));
    }
}
