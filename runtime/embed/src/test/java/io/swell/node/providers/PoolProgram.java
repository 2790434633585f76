package io.swell.node.providers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.RequestHandler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A service with a handler in code, which answers with the id of its process. The controller's node calls it for each line of input. */
public final class PoolProgram {

    private PoolProgram() {}

    public static void main(String[] arguments) throws IOException {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "acme");
        RequestHandler<String, String> handler = (text, request) -> CompletableFuture.completedFuture(
                text + " answered by " + ProcessHandle.current().pid());
        Swell swell = Swell.node(system).handler("echo", replica -> handler).start();
        if (Cluster.get(system).selfMember().hasRole("controller")) {
            DeploymentHandle<String, String> echo = swell.handle("echo", String.class, String.class);
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                echo.call(line, Duration.ofMinutes(2))
                        .whenComplete((answer, failure) -> System.out.println(failure == null ? answer : failure));
            }
            System.exit(0);
        }
    }
}
