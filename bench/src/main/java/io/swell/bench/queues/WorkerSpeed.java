package io.swell.bench.queues;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.queues.QueueKind.Load;
import io.swell.bench.queues.QueueKind.Queue;
import io.swell.bench.queues.QueueKind.Rival;
import io.swell.bench.queues.QueueKind.Server;
import io.swell.cli.text.TextTable;
import io.swell.testsupport.ForkedJvm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The rate of jobs that do nothing beside other consumers, and the time until an idle replica begins a new job. */
public final class WorkerSpeed implements Bench {

    private static final int LEASE_SECONDS = 30;
    private static final int HEAP_MEBIBYTES = 512;

    private int queues;

    @Override
    public String question() {
        return "How many empty jobs does a worker run beside a hand-written loop, and how soon does an idle one begin?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchReport report = new BenchReport(call.name());
        TextTable rates = new TextTable("server", ">slots", "consumer", ">jobs/s", ">Swell's share");
        TextTable waits = new TextTable("server", ">ms from insert to start");
        QueueKind.withEach(call, (kind, server) -> {
            try (ChildJvm jvm = ChildJvm.start("worker", RateMain.class, HEAP_MEBIBYTES, kind.name())) {
                for (Load load : kind.loads()) {
                    List<Samples> perSecond = rates(kind, server, jvm, load, call.quick() ? 1 : 3);
                    report(kind, load, perSecond, rates, report);
                }
            }
            Samples millis = waits(kind, server, call.quick() ? 5 : 15);
            waits.row(kind.name(), millis.text("%.1f"));
        });
        return report.table(rates).line("").table(waits);
    }

    /** Jobs per second of Swell, and then of each rival. They take turns, and a first round only warms the JVM up. */
    private List<Samples> rates(QueueKind kind, Server server, ChildJvm jvm, Load load, int rounds) throws Exception {
        List<Samples> perSecond =
                Stream.generate(Samples::new).limit(kind.rivals().size() + 1L).toList();
        for (int round = 0; round <= rounds; round++) {
            for (int consumer = 0; consumer < perSecond.size(); consumer++) {
                Queue queue = create(server, load.slots());
                server.add(queue, 0, load.jobs());
                double rate = jvm.ask(
                                "consume",
                                Map.of("queue", queue, "jobs", load.jobs(), "rival", RateMain.SWELL + consumer))
                        .get("perSecond")
                        .asDouble();
                if (round > 0) {
                    perSecond.get(consumer).add(rate);
                }
            }
        }
        return perSecond;
    }

    private static void report(
            QueueKind kind, Load load, List<Samples> perSecond, TextTable table, BenchReport report) {
        String what = kind.name() + ", " + load.slots() + (load.slots() == 1 ? " slot" : " slots");
        Samples swell = perSecond.getFirst();
        table.row(kind.name(), load.slots(), "Swell", swell.text("%,.0f"), "");
        report.variant(what + ", Swell").put("jobsPerSecond", swell.median());
        for (int i = 0; i < kind.rivals().size(); i++) {
            Rival rival = kind.rivals().get(i);
            Samples others = perSecond.get(i + 1);
            Samples share = swell.dividedBy(others);
            table.row("", "", rival.name(), others.text("%,.0f"), share.text("%.2f"));
            report.variant(what + ", " + rival.name()).put("jobsPerSecond", others.median());
            if (rival.leastShare() > 0) {
                report.must(Must.atLeast(what + ", share of " + rival.name(), "", rival.leastShare(), share.median()));
            }
        }
    }

    /** Milliseconds from before an insert to the start of its job. Inserts are more than a second apart. */
    private Samples waits(QueueKind kind, Server server, int inserts) throws Exception {
        Queue queue = create(server, 4);
        Samples millis = new Samples();
        try (ForkedJvm node = WorkerNode.fork(kind, queue)) {
            for (int job = 0; job <= inserts; job++) {
                long added = System.nanoTime();
                server.add(queue, job, 1);
                String prefix = WorkerNode.BEGUN + " " + job + " ";
                long begun = Long.parseLong(
                        node.awaitLine(prefix, Duration.ofMinutes(1)).substring(prefix.length()));
                if (job > 0) { // the first one waits for the replica
                    millis.add((begun - added) / 1e6);
                }
                Rig.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1_000, 1_500)));
            }
        }
        return millis;
    }

    private Queue create(Server server, int slots) throws Exception {
        Queue queue = new Queue(server.address(), "jobs" + queues++, slots, LEASE_SECONDS);
        server.create(queue);
        return queue;
    }
}
