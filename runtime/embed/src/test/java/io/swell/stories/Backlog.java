package io.swell.stories;

import akka.actor.typed.ActorSystem;
import io.swell.stories.Message.BatchIsDue;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.Written;
import io.swell.stories.Story.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The jobs that one actor, typed or classic, keeps in a queue of its own. One future at a time takes a job, or a batch. */
final class Backlog {

    private final Side side;
    private final Work work;
    private final Consumer<BatchIsDue> startTimer;
    private final Consumer<CompletionStage<Written>> pipeToSelf;
    private final Queue<Job> waiting = new ArrayDeque<>();
    private List<Job> running = List.of();
    private boolean isDue;

    /** @param startTimer sends its message to the actor after {@link Story#LINGER} */
    Backlog(Side side, Consumer<BatchIsDue> startTimer, Consumer<CompletionStage<Written>> pipeToSelf) {
        this.side = side;
        this.work = side.story.kind().work();
        this.startTimer = startTimer;
        this.pipeToSelf = pipeToSelf;
    }

    /** Whether the actor is to stash new jobs. */
    boolean isClosed() {
        return work.stashes() && !running.isEmpty();
    }

    void add(Job job) {
        waiting.add(job);
        if (waiting.size() == 1 && work.writesBatches()) {
            startTimer.accept(new BatchIsDue(job));
        }
        goOn();
    }

    void onTimer(BatchIsDue due) {
        isDue |= due.first().equals(waiting.peek());
        goOn();
    }

    /** After a restart, it may be the result of the earlier instance. */
    void onWritten(Written written, ActorSystem<?> node) {
        written.jobs().forEach(job -> side.finish(job, node));
        if (running.equals(written.jobs())) {
            running = List.of();
            goOn();
        }
    }

    private void goOn() {
        if (!running.isEmpty() || (waiting.size() < work.atOnce() && !isDue)) {
            return;
        }
        List<Job> jobs = new ArrayList<>();
        while (jobs.size() < work.atOnce() && !waiting.isEmpty()) {
            jobs.add(waiting.remove());
        }
        running = jobs;
        isDue = !waiting.isEmpty();
        pipeToSelf.accept(side.writeLater(jobs));
    }
}
