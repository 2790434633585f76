package io.swell.stories;

import akka.actor.typed.ActorSystem;
import akka.pattern.StatusReply;
import io.swell.stories.Message.Ask;
import io.swell.stories.Message.Finished;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.Written;
import io.swell.stories.Story.Arrival;
import io.swell.stories.Story.Origin;
import io.swell.stories.Story.Sizes;
import io.swell.stories.Story.Trouble;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The work and the trouble that the actors meet on one side of a story: behind Swell, or behind the group router. */
final class Side {

    /** Longer than any story. */
    private static final double FOREVER = 3600;

    final Story story;
    final List<Arrival> arrivals;
    final IdealPool ideal;
    final Ledger ledger;
    final Database database;

    /** The first with work that begins at the trouble's time or later, also in the middle of a batch. */
    private final int badMessage;

    private final CountDownLatch over = new CountDownLatch(1);
    private final CompletableFuture<Void> hurried = new CompletableFuture<>();
    private volatile String brokenActor = "";
    private volatile boolean isSinkClosed;

    Side(Story story) {
        this.story = story;
        this.arrivals = story.arrivals();
        this.ledger = new Ledger(arrivals.size());
        this.database = new Database(story.kind().connections());
        this.ideal = new IdealPool(story);
        this.badMessage = IntStream.range(0, arrivals.size())
                .filter(number -> ideal.beginsAt(number) >= story.troubleAt()
                        && arrivals.get(number).work() > 0)
                .findFirst()
                .orElse(-1);
    }

    /** When all messages sent so far would be done if none had to wait. */
    double dueAt() {
        return IntStream.range(0, ledger.sent())
                .mapToDouble(
                        number -> ledger.sentAt(number) + arrivals.get(number).work())
                .reduce(story.load().seconds(), Math::max);
    }

    /** Such a job needs no future, child or partner. */
    boolean isImmediate(Job job) {
        return arrivals.get(job.number()).work() == 0;
    }

    /** Throws if the story says so, and returns false if the actor is to stop itself. */
    boolean begin(String actor, Job job) {
        ledger.begun(job.number());
        if (brings(job, Trouble.BROKEN_ACTOR)) {
            brokenActor = actor;
        }
        if (brings(job, Trouble.ERROR)) {
            throw new AssertionError("the trouble of " + story.deployment());
        }
        if (brings(job, Trouble.EXCEPTION)
                || actor.equals(brokenActor)
                || restOf(Trouble.PARTNER_FAILS, ledger.now()) > 0) {
            throw new IllegalStateException("the trouble of " + story.deployment());
        }
        return !brings(job, Trouble.STOPS_ITSELF);
    }

    void work(Job job, ActorSystem<?> node) throws InterruptedException {
        if (!over.await(timeOf(job).toNanos(), TimeUnit.NANOSECONDS) || hurried.isDone()) {
            finish(job, node);
        }
    }

    CompletionStage<Finished> workLater(Job job) {
        return after(timeOf(job), new Finished(job));
    }

    /** A batch takes as long as its slowest job. */
    CompletionStage<Written> writeLater(List<Job> jobs) {
        return after(Collections.max(jobs.stream().map(this::timeOf).toList()), new Written(jobs));
    }

    private <T> CompletionStage<T> after(Duration time, T result) {
        return hurried.thenApply(now -> result).completeOnTimeout(result, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    void finish(Job job, ActorSystem<?> node) {
        if (!(job instanceof Ask ask) || !arrivals.get(job.number()).isAnswered()) {
            ledger.done(job.number());
        } else if (story.load().sizes() == Sizes.INVALID && isImmediate(job)) {
            ask.replyTo().unsafeUpcast().tell(StatusReply.error(String.valueOf(ask.number())));
        } else if (story.kind().origin() == Origin.OTHER_NODE) {
            Stage.otherReplier(node).tell(ask, akka.actor.ActorRef.noSender());
        } else {
            ask.replyTo().tell(ask.number());
        }
    }

    /** A closed sink drops the row without a word. */
    void write(int number) {
        if (!isSinkClosed) {
            ledger.wroteRow(number);
        }
    }

    void closeSink() {
        isSinkClosed = true;
    }

    /** Ends the timing, and lets all work finish at once. A message that was only late is then done soon, and a lost one never. */
    void hurry() {
        ledger.close();
        hurried.complete(null);
        over.countDown();
    }

    /** Frees the threads that hang. */
    void end() {
        ledger.close();
        over.countDown();
    }

    private Duration timeOf(Job job) {
        double now = ledger.now();
        double seconds =
                story.kind().hasDatabase() ? database.call(now, begin -> workOf(job, begin)) : workOf(job, now);
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    private double workOf(Job job, double begin) {
        double seconds = arrivals.get(job.number()).work() + restOf(Trouble.PARTNER_STALLS, begin);
        if (brings(job, Trouble.HANG)) {
            seconds = FOREVER;
        } else if (brings(job, Trouble.BLOCK)) {
            seconds = Story.TROUBLE_SECONDS;
        }
        ledger.takes(job.number(), seconds);
        return seconds;
    }

    private boolean brings(Job job, Trouble trouble) {
        return story.trouble() == trouble && job.number() == badMessage;
    }

    private double restOf(Trouble outage, double now) {
        return story.trouble() == outage && now >= story.troubleAt() ? Math.max(0, story.calmFrom() - now) : 0;
    }
}
