package io.swell.bench.queues;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.ChildCommands;
import io.swell.bench.queues.QueueKind.Queue;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** A JVM that empties queues whose jobs do nothing, with Swell or a rival, and answers how fast. */
public final class RateMain {

    /** The number of a rival that means Swell. */
    static final int SWELL = -1;

    /** The first jobs wait so long, so that the start of a node is not measured. */
    private static final long SETTLE_MILLIS = 1_000;

    /** A slow consumer is measured by what it has done until then. */
    private static final long LONGEST_SECONDS = 8;

    private RateMain() {}

    public static void main(String[] arguments) {
        QueueKind kind = QueueKind.named(arguments[0]);
        new ChildCommands()
                .on("consume", command -> {
                    try {
                        return Map.of("perSecond", consume(kind, command));
                    } catch (Exception e) {
                        throw new BenchFailure(e.toString(), e);
                    }
                })
                .serve();
    }

    private static double consume(QueueKind kind, JsonNode command) throws Exception {
        Queue queue = new ObjectMapper().treeToValue(command.get("queue"), Queue.class);
        int rival = command.get("rival").asInt();
        int jobs = command.get("jobs").asInt();
        CountDownLatch hasBegun = new CountDownLatch(1);
        CountDownLatch mayRun = new CountDownLatch(1);
        CountDownLatch haveRun = new CountDownLatch(jobs);
        AtomicIntegerArray runs = new AtomicIntegerArray(jobs);
        AtomicInteger repeated = new AtomicInteger();
        QueueKind.Task task = job -> {
            hasBegun.countDown();
            mayRun.await();
            if (runs.getAndIncrement((int) job) == 0) {
                haveRun.countDown();
            } else {
                repeated.incrementAndGet();
            }
        };
        QueueKind.Closeable consumer = rival == SWELL
                ? WorkerNode.start(kind, queue, task)
                : kind.rivals().get(rival).consumer().start(queue, task);
        try {
            BenchFailure.unless(hasBegun.await(1, TimeUnit.MINUTES), "no job began");
            Thread.sleep(SETTLE_MILLIS);
            long begun = System.nanoTime();
            mayRun.countDown();
            long done = haveRun.await(LONGEST_SECONDS, TimeUnit.SECONDS) ? jobs : jobs - haveRun.getCount();
            double seconds = (System.nanoTime() - begun) / 1e9;
            BenchFailure.unless(repeated.get() == 0, repeated + " jobs ran twice");
            return done / seconds;
        } finally {
            mayRun.countDown();
            consumer.close();
        }
    }
}
