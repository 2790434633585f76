package io.swell.outages;

import static org.awaitility.Awaitility.await;

import io.swell.outages.Outage.Blow;
import io.swell.outages.Outage.Load;
import io.swell.testsupport.DelayingProxy;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays one {@link Outage} on real processes, 5 ms apart, with the shipped timeouts. Node 0 is the oldest. */
final class Stage implements AutoCloseable {

    static final int SENDER = 2;
    static final Duration BEFORE_FAULT = Duration.ofSeconds(8);

    private static final Duration AFTER_FAULT = Duration.ofSeconds(8);
    private static final Duration UNTIL_RESTART = Duration.ofSeconds(12);
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** What has neither run nor become a dead letter by then has vanished. */
    private static final Duration SETTLING = Duration.ofSeconds(45);

    /** After so long without any event, Swell's timeouts have passed, and no further dead letter comes. */
    private static final Duration HOPELESS = Duration.ofSeconds(25);

    /** Longer than any message. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    /** Of the group router's messages, larger ones need Artery's large connection. */
    private static final int ORDINARY_BYTES = 200_000;

    /** A line of the log that counts one lost reply or several, and names the cause and the story. The second form is Akka's. */
    private static final Pattern LOST_REPLY = Pattern.compile(
            "[Aa] reply (of \\S+ )?is lost: |Discarding oversized payload|Replies are lost: .* count=(?<count>\\d+)");

    private static final String SETTINGS = """
            akka.remote.artery { canonical.port = %d, bind.port = %d }
            akka.cluster { roles = [%s], seed-nodes = [%s] }
            akka.actor.serialization-bindings {
              "io.swell.outages.OutageNode$Parcel" = jackson-cbor
              "io.swell.outages.OutageNode$BoundReply" = jackson-cbor
            }
            swell.cluster.state-folder = "%s"
            """;

    /** What a program has that includes {@code swell-cluster.conf}. */
    private static final String OWN_CLUSTER = """
            akka { actor.provider = cluster, remote.artery.canonical.hostname = "127.0.0.1", log-dead-letters = off }
            akka.cluster { downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider", jmx.enabled = off }
            """;

    /** @param role the node of the first three whose roles it has */
    private record Node(int number, int role, int port, DelayingProxy proxy, ForkedJvm jvm) {

        long uid() {
            return Long.parseLong(jvm.awaitLine("its uid", PATIENCE, line -> line.startsWith("uid "))
                    .substring(4));
        }
    }

    private final long seed;
    private final Outage outage;
    private final Path folder;
    private final UnaryOperator<ForkedJvmCommand> options;
    private final Links links = new Links();
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Set<Integer> killed = ConcurrentHashMap.newKeySet();

    /** The killed nodes, and those whose stop has taken longer than the {@link #GRACE}. */
    private final Set<Integer> cutShort = ConcurrentHashMap.newKeySet();

    private final Map<Integer, Long> endedMillis = new ConcurrentHashMap<>();
    private final List<Event> events = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final Map<Integer, Integer> linesRead = new HashMap<>();

    /** @param options are added to each node's command */
    Stage(long seed, Outage outage, Path folder, UnaryOperator<ForkedJvmCommand> options) {
        this.seed = seed;
        this.outage = outage;
        this.folder = folder;
        this.options = options;
    }

    /** Lets one node send to itself, and end. */
    void rehearse() throws InterruptedException {
        Node only = add(0);
        awaitReady(only, "ready alone");
        only.jvm().send("send");
        Thread.sleep(QUIET.toMillis());
        only.jvm().closeInput();
        only.jvm().awaitExit(PATIENCE);
    }

    List<Result> play() throws InterruptedException, ExecutionException {
        add(0).uid();
        add(1);
        awaitReady(add(SENDER), "ready");
        nodes.get(SENDER).jvm().send("send");
        Thread.sleep(BEFORE_FAULT.toMillis());
        long sinceMillis = System.currentTimeMillis() - 1_000;
        bringAboutFaults();
        Thread.sleep(AFTER_FAULT.toMillis());
        running().forEach(node -> node.jvm().send("quiet"));
        awaitAtMost(SETTLING, () -> isQuietFor(QUIET) && (isAllExplained(sinceMillis) || isQuietFor(HOPELESS)));
        return results(sinceMillis);
    }

    private Node add(int role) {
        int port = FreePorts.one();
        return start(role, port, links.proxyFor(port));
    }

    private Node start(int role, int port, DelayingProxy proxy) {
        List<Integer> seeds = nodes.isEmpty()
                ? List.of(proxy.port())
                : running().stream().map(it -> it.proxy().port()).toList();
        String settings = SETTINGS.formatted(
                        proxy.port(),
                        port,
                        (role < outage.controllers() ? "controller, " : "")
                                + (role != SENDER || outage.senderHosts() ? "replica, " : "") + "handle",
                        seeds.stream()
                                .map("\"akka://swell@127.0.0.1:%d\""::formatted)
                                .collect(Collectors.joining(",")),
                        folder.resolve("state-" + port))
                + (outage.include() == Outage.Include.CLUSTER ? OWN_CLUSTER : "")
                + outage.remoting().get(role).settings(largeDestinations())
                + outage.loads().stream()
                        .map(load -> "swell.deployments.%s.autoscaling { max-replicas = %d, slo.wait = 500ms }%n"
                                .formatted(load.deployment(), Outage.MAX_REPLICAS))
                        .collect(Collectors.joining());
        int number = nodes.size();
        ForkedJvm jvm = options.apply(
                        ForkedJvm.of(OutageNode.class, "" + seed, "" + outage.number(), "" + number, settings))
                .jvmFlags("-Xmx512m", "-Xmn64m", "-XX:+ExitOnOutOfMemoryError")
                .start("node-" + number);
        nodes.add(new Node(number, role, port, proxy, jvm));
        return nodes.get(number);
    }

    private List<String> largeDestinations() {
        return outage.loads().stream()
                .filter(load -> load.rareBytes() > ORDINARY_BYTES)
                .flatMap(load -> IntStream.range(0, OutageNode.ROUTEES)
                        .mapToObj(i -> "/system/" + OutageNode.routeeName(load, i)))
                .toList();
    }

    private static void awaitReady(Node node, String question) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
            int position = node.jvm().output().position();
            node.jvm().send(question);
            return node.jvm()
                    .output()
                    .awaitFrom(position, "an answer", PATIENCE, line -> line.startsWith("ready "))
                    .endsWith("true");
        });
    }

    /** An actor's node is the one, beside the sender's, where most of Swell's messages have run. */
    private Node firstVictim() {
        read();
        return switch (outage.first().victim()) {
            case SENDER -> nodes.get(SENDER);
            case CONTROLLER -> nodes.get(0);
            case ACTOR ->
                Stream.of(nodes.get(0), nodes.get(1))
                        .max(Comparator.comparingLong(node -> events.stream()
                                .filter(it -> !it.isControl() && it.node() == node.number())
                                .count()))
                        .orElseThrow();
        };
    }

    private void bringAboutFaults() throws InterruptedException, ExecutionException {
        Node first = firstVictim();
        FutureTask<Boolean> second = new FutureTask<>(() -> {
            if (outage.second().isPresent()) {
                Blow blow = outage.second().get();
                Thread.sleep(1_000L * blow.afterSeconds());
                bringAbout(
                        blow, nodes.get(blow.victim() == Outage.Victim.SENDER ? SENDER : first.number() == 1 ? 0 : 1));
            }
            return true;
        });
        new Thread(second, "second-fault").start();
        try {
            bringAbout(outage.first(), first);
        } finally {
            second.get();
        }
    }

    private void bringAbout(Blow blow, Node victim) throws InterruptedException {
        switch (blow.fault()) {
            case RESET -> links.reset(Links.fromAndTo(victim.proxy(), victim.uid()));
            case SILENCE -> links.hold(Links.fromAndTo(victim.proxy(), victim.uid()), blow.seconds());
            case HANG -> {
                boolean isLarge = outage.number() % 2 == 1
                        && victim.number() != SENDER
                        && outage.remoting().get(victim.role()).hasLarge();
                links.hold(Links.to(victim.proxy(), isLarge ? Links.LARGE : Links.ORDINARY), blow.seconds());
            }
            case PAUSE -> {
                victim.jvm().freeze();
                Thread.sleep(1_000L * blow.seconds());
                victim.jvm().thaw();
            }
            case KILL -> killAndRestart(victim);
            case STOP -> stop(victim);
            case REPLACEMENT -> {
                for (Node old : List.copyOf(nodes)) {
                    replace(old);
                }
            }
        }
    }

    private void killAndRestart(Node victim) throws InterruptedException {
        victim.jvm().kill();
        killed.add(victim.number());
        cutShort.add(victim.number());
        if (victim.number() != SENDER) {
            Thread.sleep(UNTIL_RESTART.toMillis());
            start(victim.role(), victim.port(), victim.proxy());
        }
    }

    private void stop(Node victim) throws InterruptedException {
        victim.jvm().terminate();
        awaitAtMost(GRACE, () -> !victim.jvm().isAlive());
        if (victim.jvm().isAlive()) {
            cutShort.add(victim.number());
        }
        victim.jvm().kill();
        endedMillis.put(victim.number(), System.currentTimeMillis());
    }

    private void replace(Node old) throws InterruptedException {
        Node successor = add(old.role());
        awaitReady(successor, "ready");
        if (old.role() == SENDER) {
            successor.jvm().send("send");
        }
        stop(old);
    }

    private static void awaitAtMost(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long endNanos = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - endNanos < 0) {
            Thread.sleep(200);
        }
    }

    private boolean isQuietFor(Duration time) {
        read();
        long sinceMillis = System.currentTimeMillis() - time.toMillis();
        return events.stream().allMatch(it -> it.millis() < sinceMillis);
    }

    private boolean isAllExplained(long sinceMillis) {
        return results(sinceMillis).stream()
                .allMatch(it -> it.swell().messages().vanished() == 0
                        && it.swell().replies().vanished() == 0);
    }

    private List<Node> running() {
        return nodes.stream().filter(node -> node.jvm().isAlive()).toList();
    }

    /** Takes in the nodes' new output. */
    private void read() {
        for (Node node : nodes) {
            List<String> lines = node.jvm().output().all();
            for (String line : lines.subList(linesRead.getOrDefault(node.number(), 0), lines.size())) {
                Event.of(line).ifPresentOrElse(events::add, () -> logged.add(line));
            }
            linesRead.put(node.number(), lines.size());
        }
    }

    /** A backlog waits at its sender, and so dies with it, or with the node that has taken it from a sender that stops. */
    private boolean wasBacklogKilled() {
        return killed.contains(SENDER) || (endedMillis.containsKey(SENDER) && !killed.isEmpty());
    }

    private boolean hadActorAtSender(Load load, long beforeMillis) {
        return events.stream()
                .filter(it -> it.story() == load.story() && !it.isControl() && it.kind() == Event.Kind.RAN)
                .anyMatch(it -> it.node() == SENDER && it.millis() < beforeMillis);
    }

    private List<Result> results(long sinceMillis) {
        read();
        boolean ranOutOfMemory = logged.stream().anyMatch(line -> line.contains("OutOfMemoryError"));
        return outage.loads().stream()
                .map(load -> new Result(
                        outage,
                        load,
                        side(load, false, sinceMillis),
                        side(load, true, sinceMillis),
                        hadActorAtSender(load, sinceMillis),
                        wasBacklogKilled(),
                        ranOutOfMemory))
                .toList();
    }

    private Result.Side side(Load load, boolean isControl, long sinceMillis) {
        List<Event> own = events.stream()
                .filter(it -> it.story() == load.story() && it.isControl() == isControl)
                .toList();
        Pattern story = Pattern.compile(load.deployment() + "\\b");
        long lostInLog = logged.stream()
                .filter(line -> !isControl && story.matcher(line).find())
                .map(LOST_REPLY::matcher)
                .filter(Matcher::find)
                .mapToLong(line -> line.group("count") == null ? 1 : Long.parseLong(line.group("count")))
                .sum();
        return new Result.Side(
                Tally.of(own, wasBacklogKilled() ? Set.of(SENDER) : Set.of(), sinceMillis),
                load.replies().count() == 0
                        ? ReplyTally.NONE
                        : ReplyTally.of(own, new ReplyTally.Ends(cutShort, endedMillis), (int) lostInLog, sinceMillis));
    }

    /** Ends the processes, and leaves their output in the folder. */
    @Override
    public void close() throws IOException {
        nodes.forEach(node -> node.jvm().close());
        links.close();
        for (Node node : nodes) {
            Files.write(
                    folder.resolve("node-" + node.number() + ".log"),
                    node.jvm().output().all());
        }
    }
}
