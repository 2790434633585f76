package io.swell.node.workers;

import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A queue in memory that notes what it is told. */
class ScriptedQueue implements JobQueue<Integer> {

    final BlockingQueue<Integer> waiting = new LinkedBlockingQueue<>();
    final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    final CompletableFuture<QueueListener<Integer>> listener = new CompletableFuture<>();
    final Set<Integer> lost = ConcurrentHashMap.newKeySet();
    final AtomicInteger takes = new AtomicInteger();

    ScriptedQueue add(Integer... jobs) {
        waiting.addAll(List.of(jobs));
        return this;
    }

    @Override
    public void start(QueueListener<Integer> replica) throws Exception {
        listener.complete(replica);
    }

    @Override
    public Backlog backlog() {
        return Backlog.of(waiting.size());
    }

    @Override
    public List<Integer> take(int most) throws Exception {
        List<Integer> taken = new ArrayList<>();
        waiting.drainTo(taken, most);
        takes.incrementAndGet();
        return taken;
    }

    @Override
    public List<Integer> renewLeases(List<Integer> running) {
        return running.stream().filter(lost::contains).toList();
    }

    @Override
    public void done(Integer job) throws Exception {
        events.add("done " + job);
    }

    @Override
    public void failed(Integer job, Throwable cause) {
        events.add("failed " + job + ": " + cause);
    }

    @Override
    public void release(Integer job) {
        events.add("released " + job);
    }

    @Override
    public void close() {
        events.add("closed");
    }
}
