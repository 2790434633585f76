package io.swell;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.CallOptions;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An actor that writes only at its stop message loses nothing, however its replica ends. */
class MovedActorTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "ledger");

    record Entry(int number) {}

    sealed interface Command {}

    record Book(Entry entry, ActorRef<Entry> replyTo) implements Command {}

    enum Own implements Command {
        STOP,
        WRITTEN
    }

    private final int seed = FreePorts.one();
    private final List<Entry> accepted = new ArrayList<>();
    private final Queue<Entry> written = new ConcurrentLinkedQueue<>();
    private final Semaphore starts = new Semaphore(0);
    private final Semaphore ends = new Semaphore(0);

    /** Its write takes a moment, in which Swell must leave it alone. */
    private Behavior<Command> ledger() {
        return Behaviors.setup(context -> {
            List<Entry> buffer = new ArrayList<>();
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            starts.release();
            return Behaviors.receive(Command.class)
                    .onMessage(Book.class, book -> {
                        buffer.add(book.entry());
                        book.replyTo().tell(book.entry());
                        return Behaviors.same();
                    })
                    .onMessageEquals(Own.STOP, () -> {
                        context.scheduleOnce(Duration.ofMillis(200), context.getSelf(), Own.WRITTEN);
                        return Behaviors.same();
                    })
                    .onMessageEquals(Own.WRITTEN, () -> {
                        written.addAll(buffer);
                        ends.release();
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    private Swell node(int port, String roles) {
        Routee<Command> ledger = Routee.of(ledger()).readyWhenRegistered(KEY).withStopMessage(Own.STOP);
        return Swell.node(ConfigFactory.parseString("""
                        akka.remote.artery.canonical.port = %d
                        akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                        swell.cluster.state-folder = null
                        swell.deployments.ledger { max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms } }
                        """.formatted(port, seed, roles)))
                .handler("ledger", replica -> RequestHandler.ofRoutee(Entry.class, Entry.class, ledger, Book::new))
                .start();
    }

    private void book(Swell swell) {
        var handle = swell.handle("ledger", Entry.class, Entry.class);
        for (int i = 0; i < 20; i++) {
            Entry entry = new Entry(accepted.size());
            assertThat(handle.call(CallOptions.defaults().withTimeout(PATIENCE), entry))
                    .succeedsWithin(PATIENCE);
            accepted.add(entry);
        }
    }

    private static void await(Semaphore events, int count) throws InterruptedException {
        assertThat(events.tryAcquire(count, PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void getsItsStopMessageAtADownscaleAMoveAndTheEndOfTheLastNode() throws Exception {
        try (Swell first = node(seed, "controller, handle, replica")) {
            book(first);
            try (Swell second = node(0, "handle, replica")) {
                assertThat(second.orders().scale("ledger", 3, Optional.empty())).succeedsWithin(PATIENCE);
                await(starts, 3);
                book(second);
                assertThat(second.orders().scale("ledger", 2, Optional.empty())).succeedsWithin(PATIENCE);
                await(ends, 1);
                book(first);
            }
            book(first);
        }

        assertThat(written).containsExactlyInAnyOrderElementsOf(accepted);
    }
}
