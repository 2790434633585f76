package io.swell.cli.command;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/**
 * {@code swell prepare}: makes later starts faster, by starting a node that answers one request and exits. The launcher makes the JVM
 * write an archive of the loaded classes, which later starts use. It is valid only for the same Java and folder of libraries.
 */
@Command(name = "prepare", description = "Prepare this installation, once: later starts take a third less time.")
final class PrepareCommand implements Callable<Integer> {

    private static final long LIMIT_SECONDS = 60;

    /** The deployment of that node. */
    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    @Override
    public Integer call() throws Exception {
        ActorSystem<Void> system = NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.coordinated-shutdown.exit-jvm = off
                swell.management { enabled = true, port = 0 }
                swell.deployments.echo { handler = "io.swell.cli.command.PrepareCommand$Echo", resources.cpu = null }
                """)));
        try {
            Swell swell = Swell.get(system);
            swell.handle("echo", String.class, String.class)
                    .call("ready")
                    .toCompletableFuture()
                    .get(LIMIT_SECONDS, TimeUnit.SECONDS);
            URI management =
                    swell.management().orElseThrow().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS);
            HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(management.resolve("/deployments"))
                                    .build(),
                            BodyHandlers.discarding());
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
        return ExitCode.OK;
    }
}
