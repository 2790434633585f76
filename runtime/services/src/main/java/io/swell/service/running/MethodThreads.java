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

    private final Executor methods;
    private final Executor streams;
    private final Set<Thread> running = new HashSet<>();

    MethodThreads(ReplicaContext replica) {
        Config config = replica.system().settings().config();
        // Up to version 0.8, the key was in the dispatcher's section.
        boolean isVirtual = config.getString("swell.replica-host.dispatcher").equals(DISPATCHER)
                && config.getConfig(DISPATCHER)
                        .withFallback(config.getConfig("swell.replica-host"))
                        .getBoolean("virtual-threads-for-services");
        this.streams = isVirtual ? virtual(replica) : SpareThreads.of(replica);
        this.methods = isVirtual ? streams : SpareThreads.forMethods(replica);
    }

    private static Executor virtual(ReplicaContext replica) {
        ThreadFactory threads = ServiceThreads.get(replica.system())
                .of(replica.replica().deployment())
                .measuring(Thread.ofVirtual().name(replica.replica().toString()).factory());
        return task -> threads.newThread(task).start();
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
