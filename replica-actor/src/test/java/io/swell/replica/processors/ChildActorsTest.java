package io.swell.replica.processors;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.replica.TestSystems;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChildActorsTest {

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final String DEFAULT = "akka.actor.default-dispatcher";

    private final ActorTestKit kit = TestSystems.withManualTime();
    private final TestProbe<String> probe = kit.createTestProbe();
    private final CountDownLatch end = new CountDownLatch(1);

    @AfterEach
    void close() {
        end.countDown();
        kit.shutdownTestKit();
    }

    private Behavior<String> child(boolean computes) {
        return Behaviors.receiveMessage(job -> {
            probe.getRef().tell(job);
            while (computes && end.getCount() > 0) {
                Thread.onSpinWait();
            }
            end.await();
            return Behaviors.same();
        });
    }

    private static Behavior<String> parentOf(Behavior<String> child, Props props) {
        return Behaviors.setup(context -> {
            ActorRef<String> spawned = context.spawn(child, "child", props);
            return Behaviors.receiveMessage(job -> {
                spawned.tell(job);
                return Behaviors.same();
            });
        });
    }

    private ChildActors working(Behavior<String> actor) {
        ActorRef<String> parent = kit.spawn(actor, DispatcherSelector.fromConfig(TestSystems.DISPATCHER));
        parent.tell("job");
        probe.expectMessage(Duration.ofSeconds(20), "job");
        return new ChildActors(parent, new BorrowedThreads());
    }

    /** Returns what the other has been charged meanwhile. */
    private double awaitCharge(ChildActors measured, ChildActors other) {
        double[] seconds = new double[2];
        probe.awaitAssert(Duration.ofMinutes(1), () -> {
            seconds[0] += measured.takeSeconds(true, System.nanoTime());
            seconds[1] += other.takeSeconds(true, System.nanoTime());
            return assertThat(seconds[0]).isGreaterThan(0.1);
        });
        return seconds[1];
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULT, "akka.actor.default-blocking-io-dispatcher"})
    void chargesAGrandchildThatComputesAndNotAChildThatBlocksBesideIt(String dispatcher) {
        assertThat(THREADS.isThreadCpuTimeSupported()).isTrue();
        Props props = DispatcherSelector.fromConfig(dispatcher);
        ChildActors blocking = working(parentOf(child(false), props));
        ChildActors computing = working(parentOf(parentOf(child(true), props), Props.empty()));

        assertThat(awaitCharge(computing, blocking)).isLessThan(0.01);
    }

    @Test
    void leavesAChildOnTheDeploymentsThreadsToTheirGauge() {
        ChildActors onOwnThreads = working(parentOf(child(true), DispatcherSelector.sameAsParent()));
        ChildActors elsewhere = working(parentOf(child(true), Props.empty()));

        assertThat(awaitCharge(elsewhere, onOwnThreads)).isZero();
    }
}
