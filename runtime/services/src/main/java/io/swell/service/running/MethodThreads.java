package io.swell.service.running;

import com.typesafe.config.Config;
import io.swell.replica.ReplicaContext;
import io.swell.replica.processors.ServiceThreads;
import io.swell.replica.threads.SpareThreads;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Runs the methods of one replica that may block, and the code of its streams. The replica's slots limit how many there are. */
final class MethodThreads {

    private static final String DISPATCHER = "swell.replica-host.user-code-dispatcher";

    /** Before, a virtual thread that blocks in {@code synchronized} keeps its carrier, and there is only one per core (JEP 491). */
    private static final int FIRST_JAVA_WITHOUT_PINNING = 24;

    private final Executor methods;
    private final Executor streams;
    private final Set<Thread> running = new HashSet<>();

    MethodThreads(ReplicaContext replica) {
        Config config = replica.system().settings().config();
        // Up to version 0.8, the key was in the dispatcher's section.
        boolean isVirtual = Runtime.version().feature() >= FIRST_JAVA_WITHOUT_PINNING
                && config.getString("swell.replica-host.dispatcher").equals(DISPATCHER)
                && config.getConfig(DISPATCHER)
                        .withFallback(config.getConfig("swell.replica-host"))
                        .getBoolean("virtual-threads-for-services");
        this.streams = isVirtual ? virtual(replica) : SpareThreads.of(replica);
        this.methods = isVirtual ? streams : SpareThreads.forMethods(replica);
    }

    /** By reflection, since Swell is compiled for Java 17. */
    private static Executor virtual(ReplicaContext replica) {
        try {
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            Object builder = type.getMethod("name", String.class)
                    .invoke(
                            Thread.class.getMethod("ofVirtual").invoke(null),
                            replica.replica().toString());
            ThreadFactory threads = ServiceThreads.get(replica.system())
                    .of(replica.replica().deployment())
                    .measuring((ThreadFactory) type.getMethod("factory").invoke(builder));
            return task -> threads.newThread(task).start();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("virtual threads cannot be used", e);
        }
    }

    void execute(Runnable method) {
        run(method, methods);
    }

    /** Never on an operator's dispatcher: writers could hold all its threads, and wait for demand that needs one. */
    void executeForStream(Runnable code) {
        run(code, streams);
    }

    private void run(Runnable method, Executor executor) {
        executor.execute(() -> {
            synchronized (running) {
                running.add(Thread.currentThread());
            }
            try {
                method.run();
            } finally {
                synchronized (running) {
                    running.remove(Thread.currentThread());
                }
                Thread.interrupted(); // must not affect the thread's next task
            }
        });
    }

    /** For methods that outlast their replica. A cancelled call is not interrupted: that would close the file channels that it shares. */
    void interruptAll() {
        synchronized (running) {
            running.forEach(Thread::interrupt);
        }
    }
}
