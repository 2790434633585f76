package io.swell.service.running;

import com.typesafe.config.Config;
import io.swell.replica.ReplicaContext;
import io.swell.replica.processors.ServiceThreads;
import io.swell.replica.threads.SpareThreads;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Runs the methods of one replica that may block, its health check, and the code of its streams. The replica's slots limit how many there are.
 *
 * <p>They are platform threads unless the operator asks for virtual ones. Java takes no CPU from a virtual thread that computes, and
 * measures neither its CPU time nor its heap, on which the node's limits rest.
 */
final class MethodThreads {

    private static final String DISPATCHER = "swell.replica-host.user-code-dispatcher";

    private final Executor methods;
    private final Executor streams;
    private final Executor checks;
    private final Set<Thread> running = new HashSet<>();

    MethodThreads(ReplicaContext replica) {
        Config config = replica.system().settings().config();
        boolean isVirtual = config.getString("swell.replica-host.dispatcher").equals(DISPATCHER)
                && config.getBoolean("swell.replica-host.virtual-threads-for-services");
        this.checks = SpareThreads.of(replica);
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

    /** Never on a virtual thread or an operator's dispatcher: busy calls could hold up the check, and a sound replica would be replaced. */
    void executeCheck(Runnable check) {
        run(check, checks);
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
