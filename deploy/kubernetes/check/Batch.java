import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import com.sun.net.httpserver.HttpServer;
import io.swell.Swell;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program of batch.js. {@code POST /JOBS/MILLIS} sends jobs to a router, and answers with the pod that did each, or {@code lost}. */
public final class Batch {

    public record Job(int cpuMillis, ActorRef<String> replyTo) {}

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private Batch() {}

    private static Behavior<Job> worker() {
        return Behaviors.receiveMessage(job -> {
            long end = THREADS.getCurrentThreadCpuTime() + job.cpuMillis() * 1_000_000L;
            while (THREADS.getCurrentThreadCpuTime() < end) {
                Thread.onSpinWait();
            }
            job.replyTo().tell(System.getenv("SWELL_NODE_ID"));
            return Behaviors.same();
        });
    }

    public static void main(String[] args) throws IOException {
        Swell swell = Swell.node().actor("workers", Job.class, Batch::worker).start();
        var system = swell.system();
        var router = system.systemActorOf(swell.router("workers", Job.class), "router", Props.empty());
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("POD_IP"), 8080), 0);
        server.createContext("/", call -> {
            String[] path = call.getRequestURI().getPath().split("/", -1);
            int millis = Integer.parseInt(path[2]);
            List<CompletableFuture<String>> answers = Stream.generate(() -> AskPattern.<Job, String>ask(
                                    router, to -> new Job(millis, to), Duration.ofMinutes(4), system.scheduler())
                            .toCompletableFuture()
                            .exceptionally(failure -> "lost"))
                    .limit(Integer.parseInt(path[1]))
                    .toList();
            String pods = answers.stream().map(CompletableFuture::join).collect(Collectors.joining("\n"));
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().write(pods.getBytes(StandardCharsets.UTF_8));
            call.close();
        });
        server.start();
    }
}
