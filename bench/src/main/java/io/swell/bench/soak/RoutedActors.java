package io.swell.bench.soak;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Routers whose supervised actors hang, throw or are quick. Each method fails unless every sound message gets exactly one reply. */
final class RoutedActors {

    private static final String TROUBLED = "troubled";
    private static final String QUICK = "quick";
    private static final Duration WORK = Duration.ofMillis(30);
    private static final Duration GAP = Duration.ofMillis(200);
    private static final int BURST = 1_000;

    record Job(long number, long millis, boolean isBad, ActorRef<Long> replyTo) {}

    private final Set<Long> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger surplus = new AtomicInteger();
    private final ActorRef<Job> troubled;
    private final ActorRef<Job> quick;
    private final ActorRef<Long> replies;
    private long sent;

    RoutedActors(Swell swell) {
        this.troubled = swell.system().systemActorOf(swell.router(TROUBLED, Job.class), TROUBLED, Props.empty());
        this.quick = swell.system().systemActorOf(swell.router(QUICK, Job.class), QUICK, Props.empty());
        this.replies =
                swell.system().systemActorOf(Behaviors.<Long>receiveMessage(this::onReply), "replies", Props.empty());
    }

    static void register(NodeBuilder node) {
        Behavior<Job> actor = Behaviors.supervise(Behaviors.receiveMessage(RoutedActors::work))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(3), 0));
        node.actor(TROUBLED, Job.class, actor).actor(QUICK, Job.class, actor);
    }

    private static Behavior<Job> work(Job job) throws InterruptedException {
        if (job.isBad()) {
            throw new IllegalArgumentException("a bad message, on purpose");
        }
        if (job.millis() > 0) {
            Thread.sleep(job.millis());
        }
        job.replyTo().tell(job.number());
        return Behaviors.same();
    }

    private Behavior<Long> onReply(Long number) {
        if (!open.remove(number)) {
            surplus.incrementAndGet();
        }
        return Behaviors.same();
    }

    /** Messages follow for half of that time, and must not wait for its end. */
    void hang(Duration length) {
        send(troubled, WORK);
        awaitReplies("before a hang");
        long hung = send(troubled, length);
        for (long left = length.dividedBy(GAP) / 2; left > 0; left--) {
            Rig.sleep(GAP);
            send(troubled, WORK);
        }
        Rig.await("the replies beside a hung actor", () -> Set.of(hung).containsAll(open));
        BenchFailure.unless(open.contains(hung), "messages have waited for a hung actor");
        awaitReplies("of the hung actor");
    }

    void throwInABurst() {
        for (int i = 0; i < 300; i++) {
            if (i % 100 == 50) {
                troubled.tell(new Job(0, 0, true, replies));
            }
            send(troubled, WORK);
        }
        awaitReplies("after a back-off");
    }

    void sendQuickBursts(int bursts) {
        for (int i = 1; i <= bursts * BURST; i++) {
            send(quick, Duration.ZERO);
            if (i % BURST == 0) {
                awaitReplies("of the quick actor");
            }
        }
    }

    private long send(ActorRef<Job> router, Duration work) {
        sent++;
        open.add(sent);
        router.tell(new Job(sent, work.toMillis(), false, replies));
        return sent;
    }

    private void awaitReplies(String which) {
        Rig.await("the replies " + which, open::isEmpty);
        BenchFailure.unless(surplus.get() == 0, surplus + " messages were answered twice");
    }
}
