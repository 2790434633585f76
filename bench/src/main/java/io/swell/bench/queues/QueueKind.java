package io.swell.bench.queues;

import io.swell.bench.BenchMain;
import io.swell.bench.jvm.BenchFailure;
import io.swell.worker.QueueWorker;
import java.util.List;

/** One kind of server: how a bench starts it and adds jobs, and how a child JVM consumes them. A job is a number. */
interface QueueKind {

    /** As given to {@code --server}. */
    String name();

    /** The loads whose rate is measured. */
    List<Load> loads();

    /** Starts a server on the loopback address. */
    Server start() throws Exception;

    /** The worker of one replica of Swell. */
    QueueWorker<?> worker(Queue queue, Task task) throws Exception;

    /** Other ways to consume the queue. */
    List<Rival> rivals();

    /**
     * A table, stream or topic.
     *
     * @param address of the server
     * @param name lower-case letters and digits
     * @param slots jobs at a time in one replica; for Kafka also the number of partitions
     * @param leaseSeconds after which the jobs of a silent node go to others
     */
    record Queue(String address, String name, int slots, int leaseSeconds) {}

    /** So many jobs that do nothing, with so many slots. Choose the number so that the fastest consumer needs a second or two. */
    record Load(int slots, int jobs) {}

    /**
     * A consumer without Swell.
     *
     * @param leastShare of its rate that Swell must reach; 0 for no limit
     */
    record Rival(String name, double leastShare, Consumer consumer) {}

    interface Task {
        void run(long job) throws Exception;
    }

    interface Consumer {
        /** Runs the task for the queue's jobs on other threads, until the result is closed. */
        Closeable start(Queue queue, Task task) throws Exception;
    }

    interface Closeable {
        void close() throws Exception;
    }

    interface Server extends Closeable {
        String address();

        void create(Queue queue) throws Exception;

        /** Adds the jobs {@code first} to {@code first + count - 1}, and returns when the server has them. */
        void add(Queue queue, long first, int count) throws Exception;
    }

    static List<QueueKind> all() {
        return List.of(new Postgres(), new Redis(), new Kafka());
    }

    static QueueKind named(String name) {
        return all().stream()
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new BenchFailure("--server must be one of "
                        + all().stream().map(QueueKind::name).toList() + ", was: " + name));
    }

    /** A trial of one server. */
    interface Trial {
        void run(QueueKind kind, Server server) throws Exception;
    }

    /** Starts the server that {@code --server} names, or one after another, for a trial. */
    static void withEach(BenchMain.Call call, Trial trial) {
        String only = call.options().get("--server");
        for (QueueKind kind : only == null ? all() : List.of(named(only))) {
            try {
                Server server = kind.start();
                try {
                    trial.run(kind, server);
                } finally {
                    server.close();
                }
            } catch (Exception e) {
                throw new BenchFailure(kind.name() + ": " + e, e);
            }
        }
    }
}
