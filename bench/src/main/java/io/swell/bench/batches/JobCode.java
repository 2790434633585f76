package io.swell.bench.batches;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.RequestHandler;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.Reference;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The application of the bench: the code of a job, and for each {@link JobWay} how it is registered and called. */
public final class JobCode {

    /** A {@link Job} as it is sent. Its answer is its number. */
    public record Task(int number, long cpuNanos, long waitNanos, int heapMib) {}

    /** The actor's message. */
    public record Work(Task task, ActorRef<Integer> replyTo) {}

    /** The service. */
    public interface Jobs {
        int run(Task task) throws InterruptedException;
    }

    private static final class Service implements Jobs, AutoCloseable {
        Service() {
            REPLICAS.incrementAndGet();
        }

        @Override
        public int run(Task task) throws InterruptedException {
            return work(task);
        }

        @Override
        public void close() {
            REPLICAS.decrementAndGet();
        }
    }

    /** The {@code nanoTime} at which this JVM has begun its first job. */
    static final CompletableFuture<Long> FIRST_JOB = new CompletableFuture<>();

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final AtomicInteger REPLICAS = new AtomicInteger();
    private static final AtomicInteger RUNNING = new AtomicInteger();
    private static final int BLOCKS_PER_MIB = 16;

    /** Keeps the compiler from removing the computation. */
    @SuppressWarnings("UnusedVariable")
    private static volatile long result;

    private JobCode() {}

    static NodeBuilder register(JobWay way, NodeBuilder node) {
        return switch (way) {
            case ROUTER -> node.actor(Platform.DEPLOYMENT, Work.class, JobCode::actor);
            case HANDLE ->
                node.handler(
                        Platform.DEPLOYMENT,
                        replica -> RequestHandler.ofBehavior(Task.class, Integer.class, actor(), Work::new));
            case SERVICE -> node.service(Platform.DEPLOYMENT, Jobs.class, replica -> new Service());
        };
    }

    /** Returns what sends a task without waiting. The listener gets its number, and its failure if it has one. */
    static Consumer<Task> sender(JobWay way, Swell swell, BiConsumer<Integer, @Nullable Throwable> ended) {
        return switch (way) {
            case ROUTER -> {
                ActorSystem<?> system = swell.system();
                ActorRef<Work> router =
                        system.systemActorOf(swell.router(Platform.DEPLOYMENT, Work.class), "router", Props.empty());
                ActorRef<Integer> answers = system.systemActorOf(
                        Behaviors.receiveMessage(number -> {
                            ended.accept(number, null);
                            return Behaviors.same();
                        }),
                        "answers",
                        Props.empty());
                yield task -> router.tell(new Work(task, answers));
            }
            case HANDLE -> {
                DeploymentHandle<Task, Integer> handle = swell.handle(Platform.DEPLOYMENT, Task.class, Integer.class);
                yield task -> handle.call(task).whenComplete((_, failure) -> ended.accept(task.number, failure));
            }
            case SERVICE -> {
                Jobs client = swell.client(Platform.DEPLOYMENT, Jobs.class);
                Executor callers = Executors.newCachedThreadPool();
                yield task -> callers.execute(() -> {
                    try {
                        ended.accept(client.run(task), null);
                    } catch (InterruptedException | RuntimeException e) {
                        ended.accept(task.number, e);
                    }
                });
            }
        };
    }

    static int replicas() {
        return REPLICAS.get();
    }

    static int running() {
        return RUNNING.get();
    }

    private static Behavior<Work> actor() {
        return Behaviors.setup(context -> {
            REPLICAS.incrementAndGet();
            return Behaviors.receive(Work.class)
                    .onAnyMessage(message -> {
                        message.replyTo.tell(work(message.task));
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, stop -> {
                        REPLICAS.decrementAndGet();
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** It counts the CPU time of its thread, with that of the allocation, so it is the same work on any machine. */
    private static int work(Task task) throws InterruptedException {
        FIRST_JOB.complete(System.nanoTime());
        RUNNING.incrementAndGet();
        long until = THREADS.getCurrentThreadCpuTime() + task.cpuNanos;
        byte[][] held = {};
        try {
            held = new byte[task.heapMib * BLOCKS_PER_MIB][(1 << 20) / BLOCKS_PER_MIB];
            long value = task.number;
            while (THREADS.getCurrentThreadCpuTime() < until) {
                for (int i = 0; i < 10_000; i++) {
                    value = 31 * value + (value >>> 7) + i;
                }
            }
            result = value;
            TimeUnit.NANOSECONDS.sleep(task.waitNanos);
            return task.number;
        } finally {
            Reference.reachabilityFence(held);
            RUNNING.decrementAndGet();
        }
    }
}
