package io.swell.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.controller.ControllerMain;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.sender.SenderMain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A benchmark's cluster of two JVMs: a controller, and a sender that emulates all processes that report to it. */
public final class Site implements AutoCloseable {

    public final ChildJvm controller;
    public final ChildJvm sender;

    private final List<ChildJvm> successors = new ArrayList<>();
    private int seedPort;

    /**
     * Starts both JVMs.
     *
     * @param sinkPort port of the node with the sink, which receives reports in other ways than Swell's
     */
    Site(
            String controllerName,
            String senderName,
            int controllerPort,
            int sinkPort,
            String overrides,
            int controllerHeapMebibytes,
            int senderHeapMebibytes) {
        this.seedPort = controllerPort;
        this.controller =
                controller(controllerName, controllerPort, controllerPort, overrides, controllerHeapMebibytes);
        this.sender = ChildJvm.start(
                senderName,
                SenderMain.class,
                senderHeapMebibytes,
                Integer.toString(BenchNode.freePort()),
                Integer.toString(controllerPort),
                Integer.toString(sinkPort));
    }

    /** Starts another node with the controller's role, which takes over when the one before it leaves. */
    public ChildJvm successor(String overrides, int heapMebibytes) {
        int port = BenchNode.freePort();
        ChildJvm next = controller("successor", port, seedPort, overrides, heapMebibytes);
        successors.add(next);
        seedPort = port;
        return next;
    }

    private static ChildJvm controller(String name, int port, int seedPort, String overrides, int heapMebibytes) {
        try {
            Path file = Files.createTempFile("swell-bench-", ".conf");
            try {
                Files.writeString(file, overrides);
                return ChildJvm.start(
                        name,
                        ControllerMain.class,
                        heapMebibytes,
                        Integer.toString(port),
                        Integer.toString(seedPort),
                        file.toString());
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has emulated processes with handles join, from number {@code first} on. The controller expects their reports. */
    public void admit(int first, int count) {
        admit(first, count, true, false);
    }

    /**
     * Has emulated replica hosts join, and waits until the controller knows them. Call this before {@link #admit}:
     * hosts repeat unanswered messages, so the sender's connection to the controller works afterwards.
     *
     * @param alsoReport whether they also have handles, so that the controller expects their reports
     */
    public void admitHosts(int first, int count, boolean alsoReport) {
        admit(first, count, alsoReport, true);
        long known = sender.ask("traffic").get("hostsKnown").asLong();
        sender.ask("hosts", Map.of("first", first, "count", count));
        Rig.await("hosts", () -> sender.ask("traffic").get("hostsKnown").asLong() >= known + count);
    }

    private void admit(int first, int count, boolean reports, boolean hosts) {
        controller.ask("admit", Map.of("first", first, "count", count, "reports", reports, "hosts", hosts));
    }

    /**
     * Has the sender emulate processes, from number {@code first} on.
     *
     * @param handles per process, spread evenly over the deployments
     */
    public void create(int first, int count, int handles, int deployments) {
        sender.ask("create", Map.of("first", first, "count", count, "handles", handles, "deployments", deployments));
    }

    /**
     * Has the emulated processes report. In Swell's way and at the configured interval, they follow the pusher's
     * schedule. Otherwise they report exactly once per interval.
     *
     * @param way label of a {@link io.swell.bench.sender.Way}
     * @param changing share of the handles whose load changes in each interval
     */
    public void drive(String way, double changing, long intervalMicros) {
        sender.ask("drive", Map.of("way", way, "changing", changing, "intervalMicros", intervalMicros));
    }

    /**
     * Stops all reports, and waits until the controller has acknowledged everything. Lost reports are sent again, as by
     * a pusher.
     */
    void pause() {
        sender.ask("pause");
        Rig.await("acknowledgements", this::isAllAcknowledged);
    }

    private boolean isAllAcknowledged() {
        Rig.sleep(Duration.ofMillis(300));
        if (sender.ask("look").get("untold").asInt() == 0) {
            return true;
        }
        drive("swell", 0, 1_000_000);
        Rig.sleep(Duration.ofMillis(2_500));
        sender.ask("pause");
        Rig.sleep(Duration.ofMillis(500));
        return sender.ask("look").get("untold").asInt() == 0;
    }

    /**
     * Fails unless the controller has exactly as many requests and handles as the sender, refused no entry, and no JVM
     * logged an error.
     */
    public void requireEqualTotals() {
        JsonNode sent = sender.ask("look");
        JsonNode held = controller.ask("status");
        BenchFailure.unless(held.get("refusedEntries").asLong() == 0, "the controller refused entries: " + held);
        BenchFailure.unless(
                held.get("ongoing").asLong() == sent.get("ongoing").asLong()
                        && held.get("handles").asLong() == sent.get("handles").asLong(),
                "the controller's totals are wrong. sender: " + sent + " controller: " + held);
        requireCleanLogs();
    }

    void requireCleanLogs() {
        controller.requireCleanLog();
        sender.requireCleanLog();
    }

    @Override
    public void close() {
        sender.close();
        controller.close();
        successors.forEach(ChildJvm::close);
    }
}
