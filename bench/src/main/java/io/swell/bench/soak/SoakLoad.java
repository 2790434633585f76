package io.swell.bench.soak;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.soak.SoakNode.Methods;
import io.swell.handle.DeploymentHandle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;
import org.springframework.amqp.core.AmqpTemplate;

/** Sends calls, messages and jobs at random times, in a wave between a tenth of their highest rate and all of it, and checks each answer. */
final class SoakLoad {

    private static final Duration WAVE = Duration.ofMinutes(10);
    private static final int MOST_UPLOAD_BYTES = 400_000;

    /** The kinds of calls that wait for the database. */
    static final Set<String> OF_DATABASE = Set.of("querying", "web");

    /** Of the threads that each make one call and wait for its answer. */
    static final String THREAD_NAME = "soak-call";

    record Failure(String kind, long call, Instant began, Instant ended, String text) {}

    private interface Call {
        void make(long number) throws Exception;
    }

    /** Of the calls with a right answer, by kind. */
    final Map<String, Histogram> millis = new ConcurrentSkipListMap<>();

    final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    final AtomicLong jobs = new AtomicLong();

    private final AtomicLong numbers = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, THREAD_NAME));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final long beganNanos = System.nanoTime();
    private final SoakCluster cluster;
    private final Methods leaking;
    private final Methods computing;
    private final List<Thread> senders;
    private volatile boolean isOver;

    SoakLoad(SoakCluster cluster, AmqpTemplate broker, WebBalancer web, SoakSender messages) {
        this.cluster = cluster;
        this.leaking = cluster.swell.client("leaking", Methods.class);
        Methods waiting = cluster.swell.client("waiting", Methods.class);
        this.computing = cluster.swell.client("computing", Methods.class);
        Methods querying = cluster.swell.client("querying", Methods.class);
        Methods stream = cluster.swell.client("stream", Methods.class);
        DeploymentHandle<Long, Long> chain = cluster.swell.handle(SoakChain.FIRST, Long.class, Long.class);
        this.senders = List.of(
                sender("waiting", 20, call -> expect(call, waiting.fetch(call))),
                sender("computing", 8, call -> expect(call, computing.compute(call))),
                sender("querying", 10, call -> expect(call, querying.query(call))),
                sender("web", 10, call -> expect(Long.toString(call), web.post(call))),
                sender("stream", 1, call -> read(stream, call)),
                sender("uploads", 1, this::upload),
                sender(
                        "chain",
                        4,
                        call -> expect(
                                SoakChain.rightAnswer(call),
                                chain.call(SoakChain.OPTIONS, call)
                                        .toCompletableFuture()
                                        .join())),
                sender("sending a message", 4, call -> messages.send()),
                sender(
                        "sending a job",
                        0.4,
                        call -> broker.convertAndSend(SoakNode.QUEUE, Long.toString(jobs.incrementAndGet()))));
        senders.forEach(Thread::start);
    }

    private Thread sender(String kind, double mostPerSecond, Call call) {
        SplittableRandom random = new SplittableRandom(kind.hashCode());
        return new Thread(() -> {
            while (!isOver) {
                Rig.sleep(Duration.ofNanos((long) (1e9 * random.nextExponential() / mostPerSecond)));
                double angle = 2 * Math.PI * (System.nanoTime() - beganNanos) / WAVE.toNanos();
                if (random.nextDouble() < 0.55 - 0.45 * Math.cos(angle)) {
                    threads.execute(() -> check(kind, call));
                }
            }
        });
    }

    private void check(String kind, Call call) {
        long number = numbers.incrementAndGet();
        Instant began = Instant.now();
        Histogram times = millis.computeIfAbsent(kind, first -> new SynchronizedHistogram(2));
        try {
            call.make(number);
            times.recordValue(Math.max(0, Duration.between(began, Instant.now()).toMillis()));
        } catch (Exception e) {
            failures.add(new Failure(kind, number, began, Instant.now(), e.toString()));
            Soak.log("call " + number + " of " + kind + " failed: " + e);
        }
    }

    private static void read(Methods service, long call) {
        try (Stream<Long> tokens = service.tokens(call)) {
            expect(LongStream.range(call, call + SoakNode.TOKENS).boxed().toList(), tokens.toList());
        }
    }

    /** Half of the uploads state no length. */
    private void upload(long call) throws IOException, InterruptedException {
        SplittableRandom random = new SplittableRandom(call);
        byte[] file = new byte[random.nextInt(Long.BYTES, MOST_UPLOAD_BYTES)];
        random.nextBytes(file);
        ByteBuffer.wrap(file).putLong(call);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + cluster.httpPort + "/uploads/upload"))
                .header("Content-Type", "application/octet-stream")
                .POST(
                        random.nextBoolean()
                                ? BodyPublishers.ofByteArray(file)
                                : BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(file)))
                .build();
        expect(
                Integer.toString(Arrays.hashCode(file)),
                http.send(request, BodyHandlers.ofString()).body().strip());
    }

    /** Sends calls that need so many CPUs, and returns when all have ended. */
    void spike(double cpus, Duration length) {
        Duration gap = Duration.ofNanos((long) (SoakNode.BURNED.toNanos() / cpus));
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (long left = length.dividedBy(gap); left > 0; left--) {
            calls.add(CompletableFuture.runAsync(
                    () -> check("spike", call -> expect(call, computing.burn(call))), threads));
            Rig.sleep(gap);
        }
        calls.forEach(CompletableFuture::join);
    }

    /** Returns the id of the process that keeps the bytes, or 0 if the call failed. */
    long leak(int bytes) {
        AtomicLong pid = new AtomicLong();
        check("leaking", call -> pid.set(leaking.leak(call, bytes)));
        return pid.get();
    }

    private static void expect(Object right, Object answer) {
        BenchFailure.unless(right.equals(answer), "expected " + right + ", was: " + answer);
    }

    /** Sends no more, and waits until each call has an answer or has failed. */
    void finish() throws InterruptedException {
        isOver = true;
        for (Thread sender : senders) {
            sender.join();
        }
        threads.shutdown();
        BenchFailure.unless(threads.awaitTermination(3, TimeUnit.MINUTES), "a call has outlived its timeout");
    }
}
