package com.acme.manual;

import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A queue in memory, for docs/services/services.md#testing and docs/workers/workers.md#a-worker-on-another-queue. */
class ListQueue implements JobQueue<String> {

    final BlockingQueue<String> waiting = new LinkedBlockingQueue<>();
    final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

    @Override
    public Backlog backlog() {
        return Backlog.of(waiting.size());
    }

    @Override
    public List<String> take(int most) {
        List<String> jobs = new ArrayList<>();
        waiting.drainTo(jobs, most);
        return jobs;
    }

    @Override
    public void done(String job) {
        outcomes.add(job + " is done");
    }

    @Override
    public void failed(String job, Throwable cause) {
        outcomes.add(job + " failed: " + cause.getMessage());
    }

    @Override
    public void release(String job) {
        waiting.add(job);
    }
}
