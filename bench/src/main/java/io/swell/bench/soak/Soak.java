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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;

/**
 * Runs the {@link SoakLoad} while the {@link Disturbances} take turns, and then checks every call, message and job against the {@link Journal}.
 * Controller nodes are killed or cut off only first and last, so that one controller lives long enough to show a leak.
 */
public final class Soak implements Bench {

    private static final Duration CALM = Duration.ofSeconds(45);
    private static final Duration LAST_JOBS = Duration.ofMinutes(5);
    private static final Duration LAST_MESSAGES = Duration.ofMinutes(2);

    /** The reasons of a node that its pool has removed. */
    private static final Pattern ORDERLY_END = Pattern.compile("JvmExit|ActorSystemTerminate|ClusterLeaving");

    private interface Episode {
        void take(Disturbances trouble) throws Exception;
    }

    private static final List<Map.Entry<String, Episode>> TURNS = List.of(
            Map.entry("canary", Disturbances::canary),
            Map.entry("actors", Disturbances::troubleActors),
            Map.entry("kill", Disturbances::killNode),
            Map.entry("stall", Disturbances::stall),
            Map.entry("connections", Disturbances::leakConnections),
            Map.entry("leak", Disturbances::leak),
            Map.entry("pause", Disturbances::pause),
            Map.entry("spike", Disturbances::spike),
            Map.entry("roll", Disturbances::roll));

    @Override
    public String question() {
        return "does an hour of load, updates and faults lose work, or make nodes grow? --minutes N, --only TURNS; needs rabbitmq-server and PostgreSQL";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        int minutes = call.number("--minutes", call.quick() ? 10 : 60);
        BenchFailure.unless(minutes >= 5, "--minutes must be at least 5, was: " + minutes);
        List<Episode> turns = TURNS.stream()
                .filter(turn -> call.includes(turn.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        BenchFailure.unless(
                !turns.isEmpty(),
                "--only must name some of "
                        + TURNS.stream().map(Map.Entry::getKey).toList());
        BenchFailure.unless(RabbitBroker.isInstalled(), "rabbitmq-server is not installed");
        try {
            Path folder = Files.createTempDirectory("swell-soak-");
            log("the nodes' logs are in " + folder);
            try (Database database = new Database();
                    RabbitBroker broker = new RabbitBroker(Files.createDirectory(folder.resolve("broker")));
                    SoakCluster cluster = new SoakCluster(folder, broker.port(), database.url())) {
                Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
                RabbitAdmin queues = new RabbitAdmin(new CachingConnectionFactory("127.0.0.1", broker.port()));
                queues.declareQueue(QueueBuilder.durable(SoakNode.QUEUE).build());
                cluster.start();
                Rig.await(
                        "all replicas",
                        () -> cluster.status()
                                .filter(Disturbances::hasAllReplicas)
                                .isPresent());
                Journal journal = new Journal(folder);
                WebBalancer web = new WebBalancer(journal);
                SoakLoad load =
                        new SoakLoad(cluster, queues.getRabbitTemplate(), web, new SoakSender(cluster.swell, journal));
                Disturbances trouble = new Disturbances(cluster, load, journal, database, web);
                GrowthCheck growth = play(cluster, trouble, turns, Duration.ofMinutes(minutes));
                load.finish();
                BenchReport report = report(cluster, load, journal, trouble.incidents, growth);
                trouble.poolSize.report(report);
                return report;
            }
        } catch (Exception e) {
            throw new BenchFailure(e.toString(), e);
        }
    }

    /** Each turn is taken at least once. The last sixth of the time has no controller. */
    private static GrowthCheck play(SoakCluster cluster, Disturbances trouble, List<Episode> turns, Duration length)
            throws Exception {
        Duration absence = length.dividedBy(6);
        long endNanos = System.nanoTime() + length.minus(absence).toNanos();
        GrowthCheck growth = new GrowthCheck();
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        Future<?> sampling = sampler.scheduleAtFixedRate(() -> sample(cluster, growth), 1, 1, TimeUnit.MINUTES);

        ScheduledExecutorService counter = Executors.newSingleThreadScheduledExecutor();
        var _ = counter.scheduleAtFixedRate(
                () -> trouble.poolSize.observe(cluster.pool.pids().size()), 1, 1, TimeUnit.SECONDS);
        Rig.sleep(CALM);
        trouble.killController();
        Rig.sleep(CALM);
        trouble.cutOffController();
        for (int turn = 0; turn < turns.size() || System.nanoTime() - endNanos < 0; turn++) {
            turns.get(turn % turns.size()).take(trouble);
            Rig.sleep(CALM);
            if (sampling.isDone()) {
                sampling.get(); // throws: a node that should stay has ended
            }
        }
        sampler.shutdown();
        sampler.awaitTermination(1, TimeUnit.MINUTES);
        trouble.loseAllControllers(absence);
        Rig.sleep(CALM);
        counter.shutdown();
        return growth;
    }

    private static BenchReport report(
            SoakCluster cluster, SoakLoad load, Journal journal, Incidents incidents, GrowthCheck growth) {
        BenchReport report = new BenchReport("soak")
                .line("the pool launched %d nodes and had at most %d; %d JVMs were killed"
                        .formatted(
                                cluster.pool.started(),
                                cluster.pool.most(),
                                incidents.killed().size()));
        checkJobs(report, load.jobs.get(), journal, incidents.killed());
        checkMessages(report, journal, incidents);
        checkCalls(report, load, journal, incidents);
        checkExits(report, journal, incidents.killed());
        growth.report(report);
        Rig.sleep(GrowthCheck.REST);
        growth.reportRest(report, cluster.usage());
        return report;
    }

    private static void sample(SoakCluster cluster, GrowthCheck growth) {
        growth.add(cluster.usage());
        log(cluster.pool.pids().size() + " nodes in the pool; replicas: "
                + cluster.status().stream()
                        .flatMap(status -> status.deployments().stream())
                        .map(it -> it.deployment() + " " + it.running() + "/" + it.target()
                                + (it.running() < it.target() ? " (" + it.reason() + "; " + it.detail() + ")" : ""))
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
                .must(Must.never(
                        "jobs lost",
                        sent - subjects(journal.read(Event.JOB_ENDED)).size()))
                .must(Must.never("jobs repeated without a kill", repeats(elsewhere)));
    }

    private static void checkMessages(BenchReport report, Journal journal, Incidents incidents) {
        long began = System.nanoTime();
        MessageAudit audit = new MessageAudit(journal::read, incidents);
        while (!audit.messages(MessageAudit.Fate.MISSING).isEmpty()
                && System.nanoTime() - began < LAST_MESSAGES.toNanos()) {
            Rig.sleep(Duration.ofSeconds(1));
            audit = new MessageAudit(journal::read, incidents);
        }
        audit.report(report);
    }

    /**
     * A call that is sent to a killed node before its caller notices fails too, with the name of its replica. In the chain, that can be a
     * replica of either link.
     */
    private static void checkCalls(BenchReport report, SoakLoad load, Journal journal, Incidents incidents) {
        List<Note> begun = journal.read(Event.CALL);
        List<Note> nested = journal.read(Event.NESTED_CALL);
        Set<String> ranThere = subjects(Stream.concat(begun.stream(), nested.stream())
                .filter(note -> incidents.killed().contains(note.pid()))
                .toList());
        List<Note> replicas = journal.read(Event.REPLICA);
        List<SoakLoad.Failure> others = new ArrayList<>(load.failures);
        int ran = excuse(others, failure -> ranThere.contains(Long.toString(failure.call())));
        int onTheirWay = excuse(
                others,
                failure -> replicas.stream()
                        .anyMatch(replica -> incidents.wasOnItsWayTo(replica.pid(), failure)
                                && Pattern.compile(Pattern.quote(replica.subject()) + "\\b")
                                        .matcher(failure.text())
                                        .find()));
        int outlasted = excuse(others, incidents::outlasted);
        report.line(
                "%d calls failed while they ran on a killed node, %d on their way to it, and %d timed out in a stall, a spike or a leak of connections"
                        .formatted(ran, onTheirWay, outlasted));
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
                .must(Must.never("other failed calls", others.size()))
                .must(Must.never("calls that ran twice", repeats(begun) + repeats(nested)));
    }

    /** Removes the failures that have this excuse, and returns their number. */
    private static int excuse(List<SoakLoad.Failure> failures, Predicate<SoakLoad.Failure> excuse) {
        int before = failures.size();
        failures.removeIf(excuse);
        return before - failures.size();
    }

    private static void checkExits(BenchReport report, Journal journal, Set<Long> killed) {
        Map<Long, String> reasons = new HashMap<>();
        journal.read(Event.NODE_ENDS).forEach(note -> reasons.put(note.pid(), note.subject()));
        List<Note> exited = journal.read(Event.NODE_BEGAN).stream()
                .filter(node -> !killed.contains(node.pid())
                        && ProcessHandle.of(node.pid()).isEmpty())
                .filter(node -> !ORDERLY_END
                        .matcher(reasons.getOrDefault(node.pid(), ""))
                        .find())
                .toList();
        exited.forEach(node ->
                report.line(node.subject() + " exited: " + reasons.getOrDefault(node.pid(), "without a shutdown")));
        report.must(Must.never("other JVMs that exited", exited.size()));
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
