package io.swell.bench.nodes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A node of {@link SharedPool}. It has one CPU, and the same code for all deployments. */
public final class SharedNode {

    /** The service. */
    public interface Work {
        void run(long waitsBeforeNanos, long computesNanos, long waitsAfterNanos) throws InterruptedException;
    }

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private SharedNode() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Config config = ConfigFactory.load();
        ThumbnailNode.takeNextCpu(Path.of(config.getString("bench.last-cpu")));
        NodeBuilder node = Swell.node();
        for (String name : config.getObject("swell.deployments").keySet()) {
            node = node.service(name, Work.class, replica -> SharedNode::run);
        }
        node.start();
    }

    private static void run(long waitsBeforeNanos, long computesNanos, long waitsAfterNanos)
            throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(waitsBeforeNanos);
        long until = THREADS.getCurrentThreadCpuTime() + computesNanos;
        while (THREADS.getCurrentThreadCpuTime() < until) {
            Thread.onSpinWait();
        }
        TimeUnit.NANOSECONDS.sleep(waitsAfterNanos);
    }
}
