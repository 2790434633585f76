package io.swell.bench.batches;

import io.swell.bench.jvm.BenchFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Plays batches on real JVMs, each in a new cluster. Only so many work at a time. Beside them, the next one's first node starts, and
 * earlier ones wait for their idle nodes to go.
 */
final class RealBatches {

    private RealBatches() {}

    static List<Verdict> play(List<BenchBatch> batches, int parallel, boolean isVerbose) {
        Set<LimitedNode> nodes = ConcurrentHashMap.newKeySet();
        Semaphore places = new Semaphore(parallel);
        List<CompletableFuture<Verdict>> plays = new ArrayList<>();
        for (BenchBatch batch : batches) {
            boolean comesAtOnce = batch.rounds().getFirst() == 0;
            if (comesAtOnce) {
                places.acquireUninterruptibly();
            }
            RealBatch real = new RealBatch(batch, new RealFleet.OfSwell(), false, nodes, isVerbose);
            if (!comesAtOnce) {
                places.acquireUninterruptibly();
            }
            plays.add(CompletableFuture.supplyAsync(
                    () -> playInPlace(real, places, isVerbose), play -> new Thread(play, "batch").start()));
        }
        try {
            return plays.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw new BenchFailure(String.valueOf(e.getCause()), e);
        }
    }

    private static Verdict playInPlace(RealBatch real, Semaphore places, boolean isVerbose) {
        AtomicBoolean hasPlace = new AtomicBoolean(true);
        Runnable leave = () -> places.release(hasPlace.getAndSet(false) ? 1 : 0);
        try (real) {
            Verdict verdict = real.play(leave);
            System.out.println((isVerbose ? "\n" + real.story() : "") + BatchTables.line(verdict));
            return verdict;
        } finally {
            leave.run();
        }
    }
}
