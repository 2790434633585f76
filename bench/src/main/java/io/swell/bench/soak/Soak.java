package io.swell.bench.soak;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.soak.Journal.Event;
import io.swell.bench.soak.Journal.Note;
import io.swell.cli.text.TextTable;
import io.swell.testsupport.RabbitBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;

/**
 * Runs the {@link SoakLoad} while the {@link Disturbances} take turns, and then checks every call and job against the {@link Journal}.
 * The controller is killed only first and last, so that one controller lives long enough to show a leak.
 */
public final class Soak implements Bench {

    private static final Duration CALM = Duration.ofSeconds(45);
    private static final Duration LAST_JOBS = Duration.ofMinutes(5);

    @Override
    public String question() {
        return "does an hour of load, rolls, canaries, leaks and kills lose work, or make nodes grow? --minutes N; needs rabbitmq-server";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        int minutes = call.number("--minutes", call.quick() ? 10 : 60);
        BenchFailure.unless(minutes >= 5, "--minutes must be at least 5, was: " + minutes);
        BenchFailure.unless(RabbitBroker.isInstalled(), "rabbitmq-server is not installed");
        try {
            Path folder = Files.createTempDirectory("swell-soak-");
            log("the nodes' logs are in " + folder);
            try (RabbitBroker broker = new RabbitBroker(Files.createDirectory(folder.resolve("broker")));
                    SoakCluster cluster = new SoakCluster(folder, broker.port())) {
                Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
                RabbitAdmin queues = new RabbitAdmin(new CachingConnectionFactory("127.0.0.1", broker.port()));
                queues.declareQueue(QueueBuilder.durable(SoakNode.QUEUE).build());
                cluster.start();
                Rig.await("all replicas", () -> cluster.status()
                        .filter(Disturbances::hasAllReplicas)
                        .isPresent());
                return play(cluster, new SoakLoad(cluster, queues.getRabbitTemplate()), new Journal(folder), minutes);
            }
        } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
            throw new BenchFailure(e.toString(), e);
        }
    }

    private static BenchReport play(SoakCluster cluster, SoakLoad load, Journal journal, int minutes)
            throws IOException, InterruptedException, ExecutionException {
        long endNanos = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        Growth growth = new Growth();
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        Future<?> sampling = sampler.scheduleAtFixedRate(() -> sample(cluster, growth), 1, 1, TimeUnit.MINUTES);

        Disturbances trouble = new Disturbances(cluster, load, journal);
        List<Runnable> turns = List.of(trouble::canary, trouble::killNode, trouble::leak, trouble::roll);
        Rig.sleep(CALM);
        trouble.killController();
        for (int turn = 0; System.nanoTime() - endNanos < 0; turn++) {
            turns.get(turn % turns.size()).run();
            Rig.sleep(CALM);
            if (sampling.isDone()) {
                sampling.get(); // throws: a node that should stay has ended
            }
        }
        sampler.shutdown();
        sampler.awaitTermination(1, TimeUnit.MINUTES);
        trouble.killController();
        load.finish();

        BenchReport report = new BenchReport("soak")
                .line("%d nodes were launched, at most %d ran at a time, and %d were killed"
                        .formatted(cluster.pool.started(), cluster.pool.most(), trouble.killed.size()));
        checkJobs(report, load.jobs.get(), journal, trouble.killed);
        checkCalls(report, load, journal, trouble.killed);
        growth.report(report);
        return report;
    }

    private static void sample(SoakCluster cluster, Growth growth) {
        growth.add(cluster.usage());
        log(cluster.pool.pids().size() + " nodes in the pool; replicas: "
                + cluster.status().stream()
                        .flatMap(status -> status.deployments().stream())
                        .map(it -> it.deployment() + " " + it.running() + "/" + it.target())
                        .collect(joining(", ")));
    }

    private static void checkJobs(BenchReport report, long sent, Journal journal, Set<Long> killed) {
        long began = System.nanoTime();
        while (subjects(journal.read(Event.JOB_ENDED)).size() < sent
                && System.nanoTime() - began < LAST_JOBS.toNanos()) {
            Rig.sleep(Duration.ofSeconds(1));
        }
        List<Note> begun = journal.read(Event.JOB_BEGAN);
        List<Note> elsewhere =
                begun.stream().filter(note -> !killed.contains(note.pid())).toList();
        report.line("%,d jobs were sent, and %d began again".formatted(sent, repeats(begun)))
                .must(Must.atMost("jobs lost", "", 0, (double)
                        (sent - subjects(journal.read(Event.JOB_ENDED)).size())))
                .must(Must.atMost("jobs repeated without a kill", "", 0, repeats(elsewhere)));
    }

    /** Callers go on sending to a killed node until the cluster notices. Such a call fails too, with the name of its replica. */
    private static void checkCalls(BenchReport report, SoakLoad load, Journal journal, Set<Long> killed) {
        List<Note> begun = journal.read(Event.CALL);
        Set<String> ranThere = subjects(
                begun.stream().filter(note -> killed.contains(note.pid())).toList());
        List<Pattern> replicas = journal.read(Event.REPLICA).stream()
                .filter(note -> killed.contains(note.pid()))
                .map(note -> Pattern.compile(Pattern.quote(note.subject()) + "\\b"))
                .toList();
        List<SoakLoad.Failure> notBegunThere = load.failures.stream()
                .filter(failure -> !ranThere.contains(Long.toString(failure.call())))
                .toList();
        List<SoakLoad.Failure> others = notBegunThere.stream()
                .filter(failure -> replicas.stream()
                        .noneMatch(name -> name.matcher(failure.text()).find()))
                .toList();
        report.line("%d calls failed while they ran on a killed node, and %d on their way to it"
                .formatted(load.failures.size() - notBegunThere.size(), notBegunThere.size() - others.size()));
        others.stream().limit(10).forEach(failure -> report.line(failure.toString()));
        TextTable table = new TextTable("calls", ">answered", ">failed", ">p50 ms", ">p99 ms", ">longest ms");
        load.millis.forEach((kind, times) -> table.row(
                kind,
                times.getTotalCount(),
                load.failures.stream()
                        .filter(failure -> failure.kind().equals(kind))
                        .count(),
                times.getValueAtPercentile(50),
                times.getValueAtPercentile(99),
                times.getMaxValue()));
        report.line("")
                .table(table)
                .must(Must.atMost("other failed calls", "", 0, others.size()))
                .must(Must.atMost("calls that ran twice", "", 0, repeats(begun)));
    }

    private static Set<String> subjects(List<Note> notes) {
        return notes.stream().map(Note::subject).collect(toSet());
    }

    private static int repeats(List<Note> notes) {
        return notes.size() - subjects(notes).size();
    }

    /** With the time of day, as in the nodes' logs. */
    static void log(String line) {
        System.err.printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), line);
    }
}
