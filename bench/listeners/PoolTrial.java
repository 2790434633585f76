package io.swell.spring.listeners;

import io.swell.Swell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SimpleCommandLinePropertySource;

/**
 * Runs jobs of a minute on a pool of processes: from zero nodes and back with a roll, or with a node that is killed. Jobs and
 * processes are counted without asking Swell.
 */
record PoolTrial(TestBroker broker, Path folder) {

    private static final Duration JOB = Duration.ofMinutes(1);
    private static final String QUEUE = "invoices";

    private record Note(String event, String job, long pid) {}

    /** Also in each process of the pool. */
    static ConfigurableApplicationContext start(String[] arguments) throws ClassNotFoundException {
        var given = new SimpleCommandLinePropertySource(arguments);
        Path notes = Path.of(given.getProperty("notes"));
        Work work = job -> {
            String rest = " " + job + " " + ProcessHandle.current().pid() + "\n";
            Files.writeString(notes, "began" + rest, StandardOpenOption.APPEND);
            Thread.sleep(JOB.toMillis());
            Files.writeString(notes, "ended" + rest, StandardOpenOption.APPEND);
        };
        return ListenerNode.builder(Class.forName(given.getProperty("application")), work)
                .run(arguments);
    }

    boolean run(String trial) throws Exception {
        broker.create(QUEUE);
        String[] arguments = ListenerBench.arguments(
                broker,
                "queue=" + QUEUE,
                "application=" + broker.application().getName(),
                "notes=" + Files.createFile(folder.resolve("notes")),
                "swell.longest-job=2m",
                "swell.replica-host.resources.cpu=0.5", // too little for a replica
                "swell.deployments.invoices.resources.cpu=1",
                ListenerNode.SCALING + "share-when-quiet=false",
                ListenerNode.SCALING + "min-replicas=0",
                ListenerNode.SCALING + "initial-replicas=0",
                ListenerNode.SCALING + "max-replicas=2",
                ListenerNode.SCALING + "backlog.drain-within=30s",
                ListenerNode.SCALING + "backlog.min-time-between-changes=5s",
                ListenerNode.SCALING + "look-back-period=5s",
                ListenerNode.SCALING + "upscale-delay=1s",
                ListenerNode.SCALING + "downscale-delay=5s",
                ListenerNode.SCALING + "downscale-to-zero-delay=5s",
                "swell.node-pools.local.resources.cpu=1",
                "swell.node-pools.local.max-nodes=3",
                "swell.node-pools.local.spare=0",
                "swell.node-pools.local.keep-empty=5s",
                "swell.node-pools.local.processes.java-options=-Xmx256m,-XX:+UseSerialGC,-XX:TieredStopAtLevel=1");
        try (var application = start(arguments)) {
            return trial.equals("roll") ? roll(application.getBean(Swell.class)) : kill();
        }
    }

    private boolean roll(Swell swell) throws Exception {
        long ofBroker = ProcessHandle.current().children().count();
        List<String> jobs = send(12);
        await("jobs have begun on two nodes", () -> nodesWithJobs() >= 2);
        swell.orders().roll("local").toCompletableFuture().get();
        awaitEnded(jobs);
        await("the pool is empty", () -> ProcessHandle.current().children().count() == ofBroker);
        report("roll", jobs);
        return notes("began").size() == jobs.size() && nodesWithJobs() > 2;
    }

    private boolean kill() throws Exception {
        List<String> jobs = send(2);
        await("a job has begun", () -> nodesWithJobs() > 0);
        ProcessHandle.of(notes("began").get(0).pid()).orElseThrow().destroyForcibly();
        awaitEnded(jobs);
        report("kill -9", jobs);
        return notes("began").size() > jobs.size(); // or the kill has hit no job
    }

    private List<String> send(int count) throws Exception {
        List<String> jobs =
                Stream.generate(() -> UUID.randomUUID().toString()).limit(count).toList();
        broker.send(QUEUE, jobs);
        return jobs;
    }

    private void awaitEnded(List<String> jobs) {
        await("every job has ended", () -> notes("ended").stream().map(Note::job).toList().containsAll(jobs));
    }

    private void report(String trial, List<String> jobs) throws IOException {
        int began = notes("began").size();
        System.out.printf(
                "%s: %d jobs on %d nodes, %d cut off, %d begun again%n",
                trial, jobs.size(), nodesWithJobs(), began - notes("ended").size(), began - jobs.size());
    }

    private long nodesWithJobs() throws IOException {
        return notes("began").stream().map(Note::pid).distinct().count();
    }

    private List<Note> notes(String event) throws IOException {
        return Files.readAllLines(folder.resolve("notes")).stream()
                .map(line -> line.split(" "))
                .map(words -> new Note(words[0], words[1], Long.parseLong(words[2])))
                .filter(note -> note.event().equals(event))
                .toList();
    }

    private static void await(String what, Callable<Boolean> condition) {
        TestBroker.await().alias(what).atMost(JOB.multipliedBy(10)).pollInterval(Duration.ofSeconds(1)).until(condition);
        System.out.println(what);
    }
}
