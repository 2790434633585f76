package io.swell.node.faults;

import static io.swell.node.faults.FaultCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.node.faults.Line.Pulse;
import io.swell.node.faults.Line.Status;
import io.swell.node.management.access.LocalTokenFiles;
import io.swell.testsupport.ForkedJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The test's access to the process of a {@link FaultNode}. */
final class NodeProcess {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final JsonMapper JSON = new JsonMapper();

    private final String name;
    private final String address;
    private final ForkedJvm jvm;

    NodeProcess(String name, String address, ForkedJvm jvm) {
        this.name = name;
        this.address = address;
        this.jvm = jvm;
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    int port() {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    ForkedJvm jvm() {
        return jvm;
    }

    /** Sends a request to its HTTP endpoint, whose port is read from its log. */
    JsonNode ask(String method, String path, String body) {
        String line = jvm.awaitLine("management listens url=", LONG);
        URI url = URI.create(
                line.substring(line.indexOf("url=") + "url=".length()).strip());
        try {
            HttpResponse<String> response = HTTP.send(
                    HttpRequest.newBuilder(url.resolve(path))
                            .header(
                                    "Authorization",
                                    "Bearer "
                                            + LocalTokenFiles.ofUser().find(url).orElseThrow())
                            .method(method, BodyPublishers.ofString(body))
                            .timeout(LONG)
                            .build(),
                    BodyHandlers.ofString());
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while asking " + name, e);
        }
    }

    /** The position in its output after the lines printed so far. */
    int now() {
        return jvm.output().position();
    }

    void load(int lanes) {
        jvm.send("load " + lanes);
    }

    void rate(int requestsPerSecond) {
        jvm.send("rate " + requestsPerSecond);
    }

    /** Orders this number of replicas, as an operator would. */
    void scale(int replicas) {
        jvm.send("scale " + replicas);
    }

    /** Waits until its state file in this folder contains the text. */
    void awaitKept(Path folder, String text) {
        Path file = folder.resolve("node-" + port() + ".state");
        try (WatchService changes = FileSystems.getDefault().newWatchService()) {
            folder.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            while (!Files.exists(file) || !Files.readString(file).contains(text)) {
                WatchKey change = changes.poll(LONG.toSeconds(), TimeUnit.SECONDS);
                assertThat(change).as("a change of " + file).isNotNull();
                change.reset();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + file, e);
        }
    }

    /** Waits for the first pulse from this position on whose status meets the condition. */
    Pulse awaitStatus(int from, String what, Duration timeout, Predicate<Status> wanted) {
        return awaitPulse(
                from, what, timeout, pulse -> pulse.told().filter(wanted).isPresent());
    }

    /** Waits until replicas of all these nodes have answered its requests. */
    void awaitServedBy(NodeProcess... servers) {
        Set<String> names = Stream.of(servers).map(NodeProcess::name).collect(Collectors.toSet());
        awaitPulse(
                0,
                "an answer of each of " + names,
                LONG,
                pulse -> pulse.completedBy().keySet().containsAll(names));
    }

    Pulse awaitPulse(int from, String what, Duration timeout, Predicate<Pulse> wanted) {
        String text = jvm.output()
                .awaitFrom(
                        from,
                        what,
                        timeout,
                        line -> Line.parse(line)
                                .filter(Pulse.class::isInstance)
                                .filter(pulse -> wanted.test((Pulse) pulse))
                                .isPresent());
        return (Pulse) Line.parse(text).orElseThrow();
    }

    /** Stops its load and returns its totals. */
    Line.History stopLoad(Duration timeout) {
        int from = now();
        jvm.send("stop");
        String text =
                jvm.output().awaitFrom(from, "history", timeout, line -> line.startsWith("{\"event\":\"history\""));
        return (Line.History) Line.parse(text).orElseThrow();
    }

    /** The totals that it printed when it shut down. */
    Line.History lastHistory() {
        List<Line.History> all = said(Line.History.class, 0);
        return all.get(all.size() - 1);
    }

    <T extends Line> List<T> said(Class<T> kind, int from) {
        List<String> all = jvm.output().all();
        return all.subList(Math.min(from, all.size()), all.size()).stream()
                .flatMap(line -> Line.parse(line).stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    List<Status> statuses(int from) {
        return said(Pulse.class, from).stream()
                .flatMap(pulse -> pulse.told().stream())
                .toList();
    }

    /** Requests completed from this position on until this time. */
    long completed(int from, long until) {
        List<Pulse> pulses = said(Pulse.class, from).stream()
                .filter(pulse -> pulse.at() <= until)
                .toList();
        return pulses.get(pulses.size() - 1).completed() - pulses.get(0).completed();
    }

    /** Writes its output to the build directory, where the cause of a failure can be found. */
    void keepOutput(String story) {
        try {
            Path folder = Files.createDirectories(Path.of("target", "fault-nodes", story));
            Files.write(folder.resolve(name + ".log"), jvm.output().all());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasRunningReplicas() {
        return replicas().size() > said(Line.ReplicaStopped.class, 0).size();
    }

    /** All replicas that were started on this node. */
    Set<String> replicas() {
        return said(Line.ReplicaStarted.class, 0).stream()
                .map(Line.ReplicaStarted::replica)
                .collect(Collectors.toSet());
    }
}
