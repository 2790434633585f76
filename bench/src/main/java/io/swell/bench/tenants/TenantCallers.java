package io.swell.bench.tenants;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.handle.ActorHandle;
import io.swell.handle.DeploymentHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The callers of {@link Tenants}: an actor with a handle for each deployment, and tenants that come and go. */
final class TenantCallers {

    private static final String TEXT = "two words";

    /** For so many calls, one a second, a deployment is busy. */
    private static final int CALLS_IN_A_ROW = 5;

    private static final int VISITORS_AT_ONCE = 16;
    private static final long SECOND_NANOS = 1_000_000_000;

    private enum Order {
        CALL
    }

    private final Swell swell;
    private final int deployments;
    private final List<ActorRef<Object>> callers = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger open = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Semaphore room = new Semaphore(VISITORS_AT_ONCE);
    private final Samples applyMillis = new Samples();
    private final Samples firstCallMillis = new Samples();
    private int visitors;

    TenantCallers(Swell swell, int deployments) {
        this.swell = swell;
        this.deployments = deployments;
    }

    void addTo(ChildCommands commands) {
        commands.on("spawn", none -> spawn())
                .on("load", arguments -> load(arguments.get("seconds").asInt()))
                .on("visit", arguments -> {
                    IntStream.range(0, arguments.get("tenants").asInt()).forEach(each -> visit());
                    return Map.of();
                })
                .on("results", none -> awaitResults());
    }

    private Map<String, ?> spawn() {
        for (int each = 0; each < deployments; each++) {
            callers.add(swell.system()
                    .systemActorOf(caller(BenchNode.deployment(each).name()), "caller-" + each, Props.empty()));
        }
        callers.get(deployments - 1).tell(call());
        Rig.await("the first answer", () -> open.get() == 0);
        return Map.of();
    }

    private Behavior<Object> caller(String deployment) {
        return Behaviors.setup(context -> {
            var handle = context.spawn(swell.handleBehavior(deployment, String.class, Integer.class), "words");
            return Behaviors.receiveMessage(message -> {
                if (message instanceof StatusReply<?> reply) {
                    answered(reply.isSuccess() ? reply.getValue() : reply.getError());
                } else {
                    handle.tell(new ActorHandle.Call<>(TEXT, context.getSelf()));
                }
                return Behaviors.same();
            });
        });
    }

    private Order call() {
        calls.incrementAndGet();
        open.incrementAndGet();
        return Order.CALL;
    }

    private void answered(Object answer) {
        if (!answer.equals(2)) {
            failures.add(answer.toString());
        }
        open.decrementAndGet();
    }

    /** Each second, a twentieth of the deployments gets a call, and one tenant comes and goes. */
    private Map<String, ?> load(int seconds) {
        int busy = deployments / 20;
        long beganNanos = System.nanoTime();
        for (int second = 0; second < seconds; second++) {
            visit();
            for (int each = 0; each < busy; each++) {
                LockSupport.parkNanos(
                        beganNanos + second * SECOND_NANOS + each * SECOND_NANOS / busy - System.nanoTime());
                callers.get((second * busy / CALLS_IN_A_ROW + each) % deployments)
                        .tell(call());
            }
        }
        return Map.of();
    }

    /** Begins to apply a deployment with a new name, to call it once, and to remove it. */
    private void visit() {
        room.acquireUninterruptibly();
        call();
        String name = "visitor-" + ++visitors;
        Config settings = ConfigFactory.parseString(TenantNode.SETTINGS + ", handler-config.tenant = " + name);
        timed(applyMillis, () -> swell.deployments().apply(name, settings))
                .thenComposeAsync(
                        version -> timed(firstCallMillis, () -> callOnce(name)),
                        swell.system().executionContext())
                .thenCompose(answer -> swell.deployments().remove(name).thenApply(version -> answer))
                .whenComplete((answer, failure) -> {
                    answered(failure == null ? answer : failure);
                    room.release();
                });
    }

    private CompletionStage<Integer> callOnce(String deployment) {
        DeploymentHandle<String, Integer> handle = swell.handle(deployment, String.class, Integer.class);
        return handle.call(TEXT).whenComplete((answer, failure) -> handle.close());
    }

    private <T> CompletionStage<T> timed(Samples millis, Supplier<CompletionStage<T>> step) {
        long beganNanos = System.nanoTime();
        return step.get().whenComplete((result, failure) -> {
            synchronized (this) {
                millis.add((System.nanoTime() - beganNanos) / 1e6);
            }
        });
    }

    private Map<String, ?> awaitResults() {
        Rig.await("all answers", () -> open.get() == 0);
        return Map.of(
                "calls",
                calls.get(),
                "failed",
                failures.size(),
                "firstFailure",
                String.valueOf(failures.peek()),
                "applyMillis",
                applyMillis.median(),
                "firstCallMillis",
                firstCallMillis.median());
    }
}
