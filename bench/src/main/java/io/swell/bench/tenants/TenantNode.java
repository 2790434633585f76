package io.swell.bench.tenants;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.sun.management.OperatingSystemMXBean;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** A JVM of {@link Tenants}. Arguments: its port, the port of the first node, and the number of deployments. */
public final class TenantNode {

    /** The README's settings. */
    static final String SETTINGS = "handler = \"" + Words.class.getName()
            + "\", max-ongoing-requests = auto, autoscaling { max-replicas = 10, slo.wait = 500ms }";

    private static final String AT_ZERO = ", autoscaling { min-replicas = 0, initial-replicas = 0 }";
    private static final AtomicInteger STARTS = new AtomicInteger();
    private static final AtomicInteger FORCED_COLLECTIONS = new AtomicInteger();

    /** An actor that answers at once. */
    public static final class Words implements RequestHandlerFactory {
        private record Count(String text, ActorRef<Integer> replyTo) {}

        @Override
        public RequestHandler<String, Integer> create(ReplicaContext context) {
            STARTS.incrementAndGet();
            Behavior<Count> counter = Behaviors.receiveMessage(count -> {
                count.replyTo().tell(count.text().split(" ", -1).length);
                return Behaviors.same();
            });
            return RequestHandler.ofBehavior(String.class, Integer.class, counter, Count::new);
        }
    }

    private TenantNode() {}

    public static void main(String[] arguments) {
        int port = Integer.parseInt(arguments[0]);
        int first = Integer.parseInt(arguments[1]);
        int deployments = Integer.parseInt(arguments[2]);
        ChildCommands commands = new ChildCommands();
        System.setOut(System.err);
        countForcedCollections();
        Swell swell = Swell.node(BenchNode.config(
                        port, first, port == first ? "controller, handle" : "replica", configuration(deployments)))
                .start();
        if (port == first) {
            new TenantCallers(swell, deployments).addTo(commands);
        }
        commands.on("use", none -> use())
                .on("heap", none -> Map.of("bytes", ChildCommands.liveHeap(1)))
                .on("scrape", none -> scrape(swell))
                .serve();
    }

    /** One in five has no replica until it is called. */
    static boolean beginsAtZero(int deployment) {
        return deployment % 5 == 0;
    }

    private static String configuration(int deployments) {
        return IntStream.range(0, deployments)
                .mapToObj(each ->
                        BenchNode.deployment(each) + " { " + SETTINGS + (beginsAtZero(each) ? AT_ZERO : "") + " }\n")
                .collect(Collectors.joining("", """
                        akka.cluster.min-nr-of-members = 3
                        swell.management { enabled = true, port = 0 }
                        swell.deployments {
                        """, "}"));
    }

    private static void countForcedCollections() {
        ManagementFactory.getGarbageCollectorMXBeans()
                .forEach(collector -> ((NotificationEmitter) collector)
                        .addNotificationListener(
                                (collection, none) -> FORCED_COLLECTIONS.incrementAndGet(),
                                collection -> collection.getUserData() instanceof CompositeData data
                                        && data.get("gcCause").equals("System.gc()"),
                                null));
    }

    /** The CPU time is that of the process, which includes threads that have ended. */
    private static Map<String, ?> use() {
        return Map.of(
                "cpuNanos",
                        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                                .getProcessCpuTime(),
                "threads", ManagementFactory.getThreadMXBean().getThreadCount(),
                "mostThreads", ManagementFactory.getThreadMXBean().getPeakThreadCount(),
                "starts", STARTS.get(),
                "forcedCollections", FORCED_COLLECTIONS.get());
    }

    private static Map<String, ?> scrape(Swell swell) {
        URI endpoint = swell.management().orElseThrow().toCompletableFuture().join();
        try (InputStream metrics = endpoint.resolve("/metrics").toURL().openStream()) {
            return Map.of("bytes", metrics.transferTo(OutputStream.nullOutputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
