package com.example.truth;

import org.springframework.jdbc.datasource.DataSourceUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** What the pages do, whichever way their requests come in. */
@Component
class Work {

    static final List<String> PAGES =
            List.of("quick", "report", "export", "query", "compute", "render", "locked", "partner", "poll", "cache");

    /** 86 % of the heap with which the shop starts. */
private static final long CACHED_BYTES = 249L << 20;

    private final ObjectProvider<JdbcTemplate> database;
    private final String partner;
    private final Lock lock = new ReentrantLock(true);
    private final List<byte[][]> cache = new ArrayList<>();
    private final long stepsPerMilli;
    private volatile Object result;

    Work(ObjectProvider<JdbcTemplate> database, @Value("${shop.partner}") String partner) {
        this.database = database;
        this.partner = partner;
        // A virtual thread has no CPU clock, so the loop is timed here.
        stepsPerMilli = LongStream.generate(this::timeLoop).limit(30).max().orElseThrow();
    }

    private long timeLoop() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        compute(3_000_000);
        return 3_000_000L * 1_000_000 / (threads.getCurrentThreadCpuTime() - before);
    }

    String run(String page, int millis) {
        switch (page) {
            case "query" -> database.getObject().execute("select pg_sleep(" + millis / 1e3 + ")");
            case "stock" -> database.getObject().execute("create table stock as select 0 as sold");
case "sell" -> database.getObject().execute("update stock set sold = sold + 1 returning pg_sleep(" + millis / 1e3 + ")");
case "leak" -> DataSourceUtils.getConnection(database.getObject().getDataSource());
case "compute" -> computeFor(millis);
            case "render" -> IntStream.range(0, 1_000).forEach(i -> result = new byte[1_000]);
            case "locked" -> sleepWithLock(millis);
            case "partner" -> fetch("/sleep?" + millis);
            case "cache" -> fillCache();
            default -> sleep(millis);
        }
        return "done";
    }

    /** Tells the producer when the job began. */
    void runJob(String job) {
        long begun = System.currentTimeMillis();
        String[] words = job.split(" ");
        run(words[0], Integer.parseInt(words[1]));
        fetch("/done?" + words[2] + "&" + begun);
    }

    /** By the thread's CPU clock if it has one, since the speed of a shared machine varies. */
    private void computeFor(int millis) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        if (begun < 0) {
            compute(millis * stepsPerMilli);
            return;
        }
        while (threads.getCurrentThreadCpuTime() - begun < millis * 1_000_000L) {
            compute(stepsPerMilli / 4);
        }
    }

    private void compute(long steps) {
        long value = steps;
        for (long i = 0; i < steps; i++) {
            value = 31 * value + (value >>> 7);
        }
        result = value;
    }

    private void sleepWithLock(int millis) {
        lock.lock();
        try {
            sleep(millis);
        } finally {
            lock.unlock();
        }
    }

    private void fetch(String path) {
        try (InputStream in = URI.create(partner + path).toURL().openStream()) {
            in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With small objects, which a collection takes long to visit. */
    private synchronized void fillCache() {
        System.gc();
        Runtime heap = Runtime.getRuntime();
        double missing = CACHED_BYTES - (heap.totalMemory() - heap.freeMemory());
        for (; missing > 0; missing -= 1_000 * 84) { // with header and reference
            cache.add(new byte[1_000][64]);
        }
    }

    static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static Executor after(int millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run);
    }
}
