package io.swell.cli.demo;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.receptionist.Receptionist;
import io.swell.Swell;
import io.swell.cli.demo.DemoDriver.Progress;
import io.swell.shared.protocol.ClusterStatus;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Observes a running demo from its first process: its members, its drivers and the controller's status. */
final class DemoRun {

    private static final Duration ASK_LIMIT = Duration.ofMinutes(1);

    /** A question that is asked before the controller runs may get no answer. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

    private final ActorSystem<?> system;

    DemoRun(ActorSystem<?> system) {
        this.system = system;
    }

    /** Whether all processes report, all drivers are present and every deployment has its first replicas. */
    boolean isReady() {
        try {
            ClusterStatus status = status(ASK_AGAIN);
            return status.processes().stream()
                                    .filter(p -> p.state().equals("reporting"))
                                    .count()
                            >= DemoNode.PROCESSES
                    && drivers().size() == DemoNode.PROCESSES
                    && status.deployments().stream().allMatch(each -> each.running() >= each.target());
        } catch (DemoFailure _) {
            return false;
        }
    }

    /** The address of the live page, once it answers. */
    URI page() {
        return await(Swell.get(system).management().orElseThrow().toCompletableFuture(), "the live page");
    }

    void begin() {
        drivers().forEach(driver -> driver.tell(new DemoDriver.Begin()));
    }

    ClusterStatus status() {
        return status(ASK_LIMIT);
    }

    private ClusterStatus status(Duration limit) {
        return await(Swell.get(system).status(limit).toCompletableFuture(), "the controller");
    }

    /** All drivers together. */
    Progress progress() {
        List<CompletableFuture<Progress>> asked = new ArrayList<>();
        for (ActorRef<DemoDriver.Command> driver : drivers()) {
            asked.add(AskPattern.ask(driver, DemoDriver.GetProgress::new, ASK_LIMIT, system.scheduler())
                    .toCompletableFuture());
        }
        if (asked.size() < DemoNode.PROCESSES) {
            throw new DemoFailure("a process of the demo is gone: " + asked.size() + " of " + DemoNode.PROCESSES
                    + " drivers are left");
        }
        return asked.stream().map(answer -> await(answer, "a driver")).reduce(Progress.NONE, Progress::plus);
    }

    /** Repeats a check until it succeeds. */
    static void until(BooleanSupplier condition, Duration limit, String what) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new DemoFailure(what + " within " + limit.toSeconds() + " s");
            }
            pause(Duration.ofMillis(200));
        }
    }

    static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new DemoFailure("interrupted");
        }
    }

    private Set<ActorRef<DemoDriver.Command>> drivers() {
        Receptionist.Listing listing = await(
                AskPattern.<Receptionist.Command, Receptionist.Listing>ask(
                                system.receptionist(),
                                replyTo -> Receptionist.find(DemoDriver.KEY, replyTo),
                                ASK_LIMIT,
                                system.scheduler())
                        .toCompletableFuture(),
                "the receptionist");
        // Also of nodes that are unreachable, as they may be for a moment on a busy machine.
        return listing.getAllServiceInstances(DemoDriver.KEY);
    }

    private static <T> T await(CompletableFuture<T> future, String whom) {
        try {
            return future.get(ASK_LIMIT.toSeconds() + 1, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new DemoFailure("interrupted");
        } catch (ExecutionException | TimeoutException e) {
            throw new DemoFailure(whom + " does not answer: " + e.getMessage());
        }
    }
}
