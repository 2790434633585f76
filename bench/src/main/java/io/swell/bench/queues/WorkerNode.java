package io.swell.bench.queues;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.queues.QueueKind.Queue;
import io.swell.bench.queues.QueueKind.Task;
import io.swell.node.NodeMain;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A JVM with one replica of a worker, which prints when each job begins. It is a cluster of its own.
 */
public final class WorkerNode {

    static final String BEGUN = "job begun";

    private static final String STARTED = "node started";

    private WorkerNode() {}

    /** Starts such a JVM, and waits until it creates its worker. */
    static ForkedJvm fork(QueueKind kind, Queue queue) {
        ForkedJvm jvm = ForkedJvm.of(
                        WorkerNode.class,
                        kind.name(),
                        queue.address(),
                        queue.name(),
                        Integer.toString(queue.slots()),
                        Integer.toString(queue.leaseSeconds()))
                .start("worker");
        jvm.awaitLine(STARTED, Duration.ofMinutes(2));
        return jvm;
    }

    public static void main(String[] arguments) throws Exception {
        Queue queue =
                new Queue(arguments[1], arguments[2], Integer.parseInt(arguments[3]), Integer.parseInt(arguments[4]));
        var _ = start(QueueKind.named(arguments[0]), queue, WorkerNode::printBegin);
        System.out.println(STARTED);
        System.in.transferTo(OutputStream.nullOutputStream()); // ends with the bench
        Runtime.getRuntime().halt(0);
    }

    /** On Linux {@code nanoTime} is the same clock in all JVMs. */
    private static void printBegin(long job) {
        System.out.println(BEGUN + " " + job + " " + System.nanoTime());
    }

    /** Starts a node in this JVM, and waits until it creates its worker. */
    static QueueKind.Closeable start(QueueKind kind, Queue queue, Task task) throws Exception {
        int port = FreePorts.one();
        String settings = """
                swell.management.enabled = false
                swell.deployments.jobs { replicas = 1, max-ongoing-requests = %d }
                """.formatted(queue.slots());
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                NodeMain.SYSTEM_NAME,
                BenchNode.config(port, port, "controller, handle, replica", settings));
        CompletableFuture<Boolean> hasWorker = new CompletableFuture<>();
        Swell.node(system)
                .worker("jobs", replica -> {
                    hasWorker.complete(true);
                    return kind.worker(queue, task);
                })
                .start();
        hasWorker.get(2, TimeUnit.MINUTES);
        return () -> {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get();
        };
    }
}
