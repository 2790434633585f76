package io.swell.bench.services;

import io.swell.bench.services.ServiceNode.Search;
import io.swell.bench.services.ServiceNode.Search.Found;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** Sends calls with random keys at random times, however long their responses take. */
final class KeyedLoad {

    static final int KEYS = 1_000;

    /** What a call takes at its replica. */
    static final int WORK_MILLIS = 100;

    /** An answered call. */
    record Answer(boolean isHot, String replica, boolean wasLoaded, double millis) {}

    private static final Executor CALLERS = Executors.newCachedThreadPool();

    private KeyedLoad() {}

    /** Completes when all calls are answered, or fails if one has. */
    static CompletableFuture<List<Answer>> start(Search search, double perSecond, double hotShare, Duration length) {
        return CompletableFuture.supplyAsync(() -> run(search, perSecond, hotShare, length), CALLERS);
    }

    static Found find(Search search, int key, int millis) {
        try {
            return search.find("tenant-" + key, millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static List<Answer> run(Search search, double perSecond, double hotShare, Duration length) {
        Random random = new Random();
        List<CompletableFuture<Answer>> calls = new ArrayList<>();
        long began = System.nanoTime();
        for (long due = 0; due < length.toNanos(); due += (long) (random.nextExponential() * 1e9 / perSecond)) {
            LockSupport.parkNanos(began + due - System.nanoTime());
            boolean isHot = random.nextDouble() < hotShare;
            int key = isHot ? 0 : random.nextInt(1, KEYS);
            calls.add(CompletableFuture.supplyAsync(() -> call(search, key), CALLERS));
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private static Answer call(Search search, int key) {
        long began = System.nanoTime();
        Found found = find(search, key, WORK_MILLIS);
        return new Answer(key == 0, found.replica(), found.wasLoaded(), (System.nanoTime() - began) / 1e6);
    }
}
