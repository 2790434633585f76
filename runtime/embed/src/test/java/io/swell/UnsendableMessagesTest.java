package io.swell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.ExtendedActorSystem;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.JSerializer;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.ImmutableTag;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with an actor each, and messages that cannot travel between them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnsendableMessagesTest {

    sealed interface Job {
        int number();
    }

    record Plain(int number) implements Job {}

    record WithThread(int number, Thread thread) implements Job {}

    /** Whether it can travel depends on its content. */
    record Parcel(int number, Object content) implements Job {}

    static final class Voucher implements Job {
        int number;
        transient int discount;

        Voucher() {}

        Voucher(int number, int discount) {
            this.number = number;
            this.discount = discount;
        }

        @Override
        public int number() {
            return number;
        }
    }

    /** Its reply is a voucher with a discount. */
    record Claim(int number, ActorRef<Voucher> replyTo) implements Job {}

    /** Its reply fits no frame. */
    record Export(int number, ActorRef<Sheet> replyTo) implements Job {}

    /** Its serializer pads it to 300 kB. */
    record Sheet(int number) implements Job {}

    /** Its serializer reads it only on the first node. */
    record Newer(int number) implements Job {}

    /** Its serializer reads no odd one. */
    record Even(int number) implements Job {}

    public static final class Picky extends JSerializer {

        private final boolean knowsNewer;

        public Picky(ExtendedActorSystem system) {
            knowsNewer = system.settings().config().getBoolean("knows-newer");
        }

        @Override
        public int identifier() {
            return 90_120;
        }

        @Override
        public boolean includeManifest() {
            return true;
        }

        @Override
        public byte[] toBinary(Object job) {
            return job instanceof Sheet
                    ? new byte[300_000]
                    : String.valueOf(((Job) job).number()).getBytes(UTF_8);
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            int number = Integer.parseInt(new String(bytes, UTF_8));
            if (manifest == Newer.class ? !knowsNewer : number % 2 == 1) {
                throw new IllegalArgumentException("cannot read " + number);
            }
            return manifest == Newer.class ? new Newer(number) : new Even(number);
        }
    }

    /** What the actors of one deployment have got. The sender's waits at a gate, so that messages must try the other node. */
    private static final class Seen {
        final Queue<Job> here = new ConcurrentLinkedQueue<>();
        final Queue<Job> there = new ConcurrentLinkedQueue<>();
        final CompletableFuture<Void> gate = new CompletableFuture<>();

        void add(Job job, boolean isHere) {
            (isHere ? here : there).add(job);
            if (job instanceof Claim claim) {
                claim.replyTo().tell(new Voucher(claim.number(), 10));
            }
            if (job instanceof Export export) {
                export.replyTo().tell(new Sheet(export.number()));
            }
            if (isHere && job.equals(BLOCK)) {
                gate.join();
            }
        }
    }

    private static final class Classic extends AbstractActor {
        private final Seen seen;
        private final boolean isHere;

        Classic(Seen seen, boolean isHere) {
            this.seen = seen;
            this.isHere = isHere;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Job.class, job -> seen.add(job, isHere))
                    .build();
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Job BLOCK = new Plain(-2);
    private static final int COUNT = 60;

    private final int seed = FreePorts.one();
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Swell sender = node(true);
    private final Swell other = node(false);

    private Swell node(boolean isHere) {
        NodeBuilder node = Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster.seed-nodes = ["akka://swell@127.0.0.1:%d"]
                akka.actor.serializers.picky = "io.swell.UnsendableMessagesTest$Picky"
                akka.actor.serialization-bindings {
                  "io.swell.UnsendableMessagesTest$Newer" = picky
                  "io.swell.UnsendableMessagesTest$Even" = picky
                  "io.swell.UnsendableMessagesTest$Sheet" = picky
                }
                knows-newer = %b
                swell.cluster.state-folder = null
                swell.deployment-defaults { resources.cpu = 0.05, max-ongoing-requests = 1, autoscaling.max-replicas = 2 }
                swell.deployments { typed {}, classic {}, newer {}, even {}, lossy {}, claims {}, exports {} }
                """.formatted(isHere ? seed : 0, seed, isHere)));
        for (String name : List.of("typed", "newer", "even", "lossy", "claims", "exports")) {
            Seen its = seenBy(name);
            node = node.actor(
                    name,
                    Job.class,
                    () -> Behaviors.<Job>receiveMessage(job -> {
                        its.add(job, isHere);
                        return Behaviors.same();
                    }));
        }
        Seen its = seenBy("classic");
        return node.actor("classic", Job.class, akka.actor.Props.create(Classic.class, () -> new Classic(its, isHere)))
                .start();
    }

    private Seen seenBy(String deployment) {
        return seen.computeIfAbsent(deployment, first -> new Seen());
    }

    @AfterAll
    void stop() {
        seen.values().forEach(it -> it.gate.complete(null));
        other.close();
        sender.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "classic"})
    void whatCannotBeWrittenOrIsNotDeclaredStaysWhileTheRestTravels(String deployment) {
        play(deployment, COUNT / 5 * 2, number -> switch (number % 5) {
            case 0 -> new WithThread(number, Thread.currentThread());
            case 1 -> new Parcel(number, new ImmutableTag("a", "b")); // a library's class that no type declares
            case 2 -> new Parcel(number, Thread.currentThread());
            case 3 -> new Parcel(number, "text");
            default -> new Plain(number);
        });

        awaitStatus(deployment, Parcel.class.getName() + ", " + WithThread.class.getName());
    }

    @Test
    void aClassThatTheOtherNodeCannotReadStays() {
        play("newer", COUNT / 2, number -> number % 2 == 0 ? new Newer(number) : new Plain(number));

        awaitStatus("newer", Newer.class.getName());
    }

    @Test
    void anUnreadableValueStaysWhileOthersOfItsClassTravel() {
        play("even", COUNT / 2, Even::new);

        awaitStatus("even", Even.class.getName());
    }

    @Test
    void whatWouldNotArriveWholeStaysWhileOthersOfItsClassTravel() {
        AtomicInteger counter = new AtomicInteger();

        play("lossy", COUNT / 3, number -> switch (number % 3) {
            case 0 -> new Voucher(number, 10);
            case 1 -> new Parcel(number, List.of(counter));
            default -> new Voucher(number, 0);
        });

        assertThat(numbersIn(seenBy("lossy").there)).allMatch(number -> number % 3 == 2);
        awaitStatus("lossy", Parcel.class.getName() + ", " + Voucher.class.getName());
    }

    @Test
    void aReplyThatIsNotWholeArrivesAndKeepsLaterMessagesOfItsClassAtHome() {
        Seen its = seenBy("claims");
        ActorRef<Job> router = routerWithBlockedActorHere("claims");
        TestProbe<Voucher> caller = TestProbe.create(sender.system());

        router.tell(new Claim(0, caller.ref()));
        assertThat(caller.receiveMessage(PATIENCE).discount).isZero();
        // The other node's request precedes its receipt, which frees its only slot.
        IntStream.rangeClosed(1, 5).forEach(number -> router.tell(new Claim(number, caller.ref())));
        router.tell(new Plain(6));
        await().atMost(PATIENCE).until(() -> numbersIn(its.there).contains(6));
        its.gate.complete(null);

        assertThat(caller.receiveSeveralMessages(5, PATIENCE)).allMatch(it -> it.discount == 10);
        awaitStatus("claims", Claim.class.getName());
    }

    @Test
    void aReplyThatFitsNoFrameKeepsLaterMessagesOfItsClassAtHome() {
        Seen its = seenBy("exports");
        ActorRef<Job> router = routerWithBlockedActorHere("exports");
        TestProbe<Sheet> caller = TestProbe.create(sender.system());

        router.tell(new Export(0, caller.ref()));
        await().atMost(PATIENCE).until(() -> numbersIn(its.there).contains(0));
        IntStream.rangeClosed(1, 5).forEach(number -> router.tell(new Export(number, caller.ref())));
        router.tell(new Plain(6));
        await().atMost(PATIENCE).until(() -> numbersIn(its.there).contains(6));
        its.gate.complete(null);

        assertThat(caller.receiveSeveralMessages(5, PATIENCE))
                .map(Sheet::number)
                .containsExactly(1, 2, 3, 4, 5);
    }

    private ActorRef<Job> routerWithBlockedActorHere(String deployment) {
        Seen its = seenBy(deployment);
        ActorRef<Job> router =
                sender.system().systemActorOf(sender.router(deployment, Job.class), deployment, Props.empty());
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> other.orders()
                        .scale(deployment, 2, Optional.empty())
                        .toCompletableFuture()
                        .join());
        await().atMost(PATIENCE).until(() -> {
            IntStream.range(0, 10).forEach(any -> router.tell(new Plain(-1)));
            return !its.here.isEmpty() && !its.there.isEmpty();
        });
        // If the other node has joined after the order, an actor is still moving there.
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(statusOf(deployment))
                        .returns(2, DeploymentStatus::running)
                        .returns(0, DeploymentStatus::draining));
        await().atMost(PATIENCE).until(() -> {
            router.tell(BLOCK);
            return its.here.contains(BLOCK);
        });
        return router;
    }

    private void play(String deployment, int sendable, IntFunction<Job> jobs) {
        Seen its = seenBy(deployment);
        ActorRef<Job> router = routerWithBlockedActorHere(deployment);

        IntStream.range(0, COUNT).mapToObj(jobs).forEach(router::tell);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(numbersIn(its.there)).hasSize(sendable));
        its.gate.complete(null);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(numbersIn(its.here)).hasSize(COUNT - sendable));
        assertThat(numbersIn(its.there)).isSorted().doesNotHaveDuplicates();
        assertThat(numbersIn(its.here))
                .isSorted()
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(numbersIn(its.there));
    }

    private static List<Integer> numbersIn(Queue<Job> jobs) {
        return jobs.stream().map(Job::number).filter(number -> number >= 0).toList();
    }

    private void awaitStatus(String deployment, String classes) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(statusOf(deployment))
                        .asString()
                        .contains("messages that cannot be sent stay on their node: " + classes));
    }

    private DeploymentStatus statusOf(String deployment) {
        return sender.status(PATIENCE).toCompletableFuture().join().deployments().stream()
                .filter(it -> it.deployment().name().equals(deployment))
                .findAny()
                .orElseThrow();
    }
}
