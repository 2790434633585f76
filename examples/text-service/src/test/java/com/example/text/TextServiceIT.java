package com.example.text;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The packaged service, run as an operator runs it. */
class TextServiceIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String WRONG = "We beleive that teh wave is wierd. ".repeat(2_000);
    private static final String RIGHT = "We believe that the wave is weird. ".repeat(2_000);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Process> processes = new ArrayList<>();
    private final int seedPort = freePort();
    private final int httpPort = freePort();
    private final int managementPort = freePort();

    @AfterEach
    void stop() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void answersAsASingleProcess() throws Exception {
        start("alone", "akka.remote.artery.canonical.port=0", "text-service.port=" + httpPort);

        await().atMost(LIMIT).ignoreExceptions().until(() -> correct().equals(RIGHT));
    }

    /** One process runs the controller, one serves HTTP, and one has the replicas. */
    @Test
    void scalesWithTheLoadAndFailsNoRequestWhileWorkersAreReplaced() throws Exception {
        startMember(
                "controller",
                "akka.remote.artery.canonical.port=" + seedPort,
                "swell.management.enabled=true",
                "swell.management.port=" + managementPort);
        startMember("front", "akka.cluster.roles.1=handle", "text-service.port=" + httpPort);
        Process first = startMember("replica");
        await().atMost(LIMIT).ignoreExceptions().until(() -> correct().equals(RIGHT));

        AtomicBoolean underLoad = new AtomicBoolean(true);
        AtomicInteger answers = new AtomicInteger();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        List<Thread> callers = Stream.generate(() -> new Thread(() -> {
                    while (underLoad.get()) {
                        try {
                            String answer = correct();
                            if (answer.equals(RIGHT)) {
                                answers.incrementAndGet();
                            } else {
                                failures.add(answer.substring(0, Math.min(200, answer.length())));
                            }
                        } catch (IOException | InterruptedException e) {
                            failures.add(e.toString());
                        }
                    }
                }))
                .limit(12)
                .toList();
        callers.forEach(Thread::start);
        awaitStatus(it -> it.at("/observed/running").asInt() >= 3);

        // A rolling replacement: the next worker first, then the end of the one before.
        startMember("replica");
        Path log = Path.of("target", "replica-3.log");
        await().atMost(LIMIT).until(() -> Files.readString(log).contains("Node has a new controller"));
        first.toHandle().destroy();
        assertTrue(first.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "the first worker leaves");
        awaitStatus(
                it -> it.at("/observed/running").asInt() >= 3 && it.at("/hosts").size() == 1);
        int before = answers.get();
        await().atMost(LIMIT).until(() -> answers.get() > before + 100);

        underLoad.set(false);
        for (Thread caller : callers) {
            caller.join();
        }
        System.out.println(answers + " answers, " + failures.size() + " failures while workers were replaced");
        assertEquals(List.of(), List.copyOf(failures));
        awaitStatus(it -> it.at("/observed/running").asInt() == 1);
    }

    private String correct() throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/correct"))
                        .POST(BodyPublishers.ofString(WRONG))
                        .build(),
                BodyHandlers.ofString());
        return response.body();
    }

    private void awaitStatus(Predicate<JsonNode> reached) {
        HttpRequest status = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + managementPort + "/deployments/corrector"))
                .build();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> reached.test(JSON.readTree(
                        client.send(status, BodyHandlers.ofString()).body())));
    }

    /** Starts a process that joins the controller's cluster. Short delays let it scale within seconds, not minutes. */
    private Process startMember(String role, String... settings) throws IOException {
        return start(
                role,
                Stream.concat(
                                Stream.of(
                                        "akka.cluster.roles.0=" + role,
                                        "akka.cluster.seed-nodes.0=akka://text-service@127.0.0.1:" + seedPort,
                                        "akka.remote.artery.canonical.port=0",
                                        // The policy for slo.wait keeps replicas for minutes.
                                        "swell.deployments.corrector.autoscaling.policy=ongoing-requests",
                                        "swell.deployments.corrector.autoscaling.look-back-period=2s",
                                        "swell.deployments.corrector.autoscaling.upscale-delay=1s",
                                        "swell.deployments.corrector.autoscaling.downscale-delay=4s"),
                                Stream.of(settings))
                        .toArray(String[]::new));
    }

    private Process start(String name, String... settings) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
        Stream.of(settings).map(setting -> "-D" + setting).forEach(command::add);
        command.addAll(List.of("-jar", "target/text-service.jar"));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(new File("target", name + "-" + processes.size() + ".log"))
                .start();
        processes.add(process);
        return process;
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
