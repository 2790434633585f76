package com.example.truth;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The world outside of the shop: its callers with their clock, and its partner. Arguments: the partner's port, a protocol, and an address for
 * each node.
 *
 * <p>{@code POST /load} has a line for each request: when to send it, its page, its time and its usual time, all in milliseconds. The answer has
 * each one's delay beyond its usual time, or a job's wait.
 */
public final class Callers {

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    private Callers() {}

    public static void main(String[] arguments) throws Exception {
        System.setProperty("jdk.httpclient.allowRestrictedHeaders", "connection");
        Balancer client = new Balancer();
        for (int i = 2; i < arguments.length; i++) {
            client.add(Clients.of(arguments[1], arguments[i]));
        }
        
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])), 500);
        server.setExecutor(THREADS);
        serve(server, "/sleep", millis -> {
            Work.sleep(Long.parseLong(millis));
            return "";
        });
        serve(server, "/done", job -> {
            Clients.jobIsDone(job.split("&")[0], Long.parseLong(job.split("&")[1]));
            return "";
        });
        serve(server, "/add", address -> {
try { client.add(Clients.of(arguments[1], address)); } catch (Exception e) { throw new IllegalStateException("cannot reach " + address, e); }
return "";
});
serve(server, "/remove", none -> { client.removeNewest(); return ""; });
serve(server, "/stick", none -> { client.stick(); return ""; });
serve(server, "/load", plan -> {
            List<CompletableFuture<String>> delays =
                    plan.lines().map(line -> schedule(client, line.split(" "))).toList();
            return delays.stream().map(CompletableFuture::join).collect(Collectors.joining("\n"));
        });
        server.start();
    }

    /** @param answer gets the query, or else the body */
    private static void serve(HttpServer server, String path, UnaryOperator<String> answer) {
        server.createContext(path, exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                byte[] bytes = answer.apply(Objects.requireNonNullElse(
                                exchange.getRequestURI().getQuery(), body))
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
                if (bytes.length > 0) {
                    exchange.getResponseBody().write(bytes);
                }
            }
        });
    }

    private static CompletableFuture<String> schedule(Clients.Client client, String[] request) {
        Executor inTime = CompletableFuture.delayedExecutor(Long.parseLong(request[0]), TimeUnit.MILLISECONDS, THREADS);
        return CompletableFuture.supplyAsync(
                () -> {
                    long sent = System.currentTimeMillis();
                    try {
                        OptionalLong begun = client.send(request[1], Integer.parseInt(request[2]));
                        return Long.toString(
                                begun.orElse(System.currentTimeMillis() - Long.parseLong(request[3])) - sent);
                    } catch (Exception e) {
                        return "failed: " + e;
                    }
                },
                inTime);
    }
}
