package io.swell.replica.serving;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.gate.JobGate;
import io.swell.replica.gate.JvmProbe;
import io.swell.replica.heap.HeapGauge;
import io.swell.replica.life.ReplicaFixture;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.ReplicaCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Actors on real threads, one more than this machine has cores. */
final class GatePassTest {

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private final ReplicaFixture fixture =
            new ReplicaFixture(TestSystems.DISPATCHER + ".thread-pool-executor.fixed-pool-size = " + (2 * CORES + 4));
    private final Semaphore begun = new Semaphore(0);
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile boolean computes = true;

    @AfterEach
    void stop() {
        computes = false;
        end.countDown();
        fixture.close();
    }

    /** Returns the replica that has refused its message. */
    private ActorRef<ReplicaCommand> fillTheCores() throws InterruptedException {
        JobGate gate = new JobGate(new JobGate.Node(new JvmProbe(fixture.kit.system(), HeapGauge.ofThisJvm()), true));
        gate.setJobsPerCore(1);
        gate.setMemoryDeclared(true); // only the cores limit the jobs
        fixture.gate = gate;
        List<ActorRef<ReplicaCommand>> replicas = new ArrayList<>();
        for (int i = 0; i <= CORES; i++) {
            replicas.add(fixture.routee(Routee.of(Behaviors.receiveMessage(message -> {
                begun.release();
                while (computes) {
                    Thread.onSpinWait();
                }
                end.await();
                return Behaviors.same();
            }))));
        }
        for (int i = 0; i < CORES; i++) {
            fixture.route(replicas.get(i), "job");
            begun.acquire();
        }
        fixture.route(replicas.get(CORES), "job");
        assertThat(fixture.next(RequestRefused.class).inLine()).isTrue();
        return replicas.get(CORES);
    }

    @Test
    void anIdleActorGetsItsMessageOnceAJobHasEnded() throws InterruptedException {
        fillTheCores();

        end.countDown();
        computes = false;

        List<Object> news = new ArrayList<>();
        for (int i = 0; i <= CORES; i++) {
            news.add(fixture.next(HandleCommand.class));
        }
        assertThat(news).hasAtLeastOneElementOfType(SlotOffered.class);
    }

    @Test
    void anIdleActorGetsItsMessageOnceTheOthersAreSeenToWait() throws InterruptedException {
        ActorRef<ReplicaCommand> idle = fillTheCores();

        computes = false;
        fixture.handle.awaitAssert(() -> {
            fixture.time.timePasses(Duration.ofMillis(100));
            return fixture.handle.expectMessageClass(SlotOffered.class, Duration.ofMillis(10));
        });

        fixture.route(idle, "job");
        begun.acquire();
    }
}
