package io.swell.outages;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.outages.Outage.Load;
import io.swell.outages.Outage.Replies;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One process of an {@link Outage}. It obeys the lines of its input, and prints an {@link Event} for each step of a message. */
public final class OutageNode {

    /** Akka's Jackson serializer carries it behind the group router. */
    public record Parcel(Tag tag, int millis, byte[] data, ActorRef<Object> replyTo) {}

    /** Names a message. */
    public record Tag(int story, boolean isControl, int sender, int number) {}

    /** Has no serializer of Akka. */
    public record Reply(Tag tag, byte[] data) {}

    /** Has Akka's Jackson serializer. */
    public record BoundReply(Tag tag, byte[] data) {}

    /** Three nodes with so many each are as many as Swell may run. */
    static final int ROUTEES = 4;

    /** Replies are printed as sums, since a line for each would cost more than the reply. */
    private static final long COUNT_MILLIS = 50;

    private record Counted(Event.Kind kind, Tag tag) {}

    private static final AtomicInteger ACTORS = new AtomicInteger();

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final int node;
    private final Outage outage;
    private final Swell swell;
    private final Map<Counted, Integer> counts = new ConcurrentHashMap<>();
    private volatile boolean printsEach;
    private volatile boolean isSending;

    /** Takes the seed, the outage's number, its own number, and its settings. */
    public static void main(String[] arguments) throws IOException {
        OutageNode node = new OutageNode(
                Outage.draw(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1])),
                Integer.parseInt(arguments[2]),
                arguments[3]);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            node.obey(line);
        }
        Runtime.getRuntime().halt(0);
    }

    private OutageNode(Outage outage, int node, String settings) {
        this.outage = outage;
        this.node = node;
        Config config = ConfigFactory.parseString(settings);
        boolean hosts = config.getStringList("akka.cluster.roles").contains("replica");
        NodeBuilder builder = outage.include() == Outage.Include.NODE
                ? Swell.node(config)
                : Swell.node(ActorSystem.create(
                        Behaviors.empty(),
                        "swell",
                        ConfigFactory.load(config.withFallback(ConfigFactory.parseResources("swell-cluster.conf")))));
        if (hosts) {
            outage.loads().forEach(load -> builder.actor(load.deployment(), Parcel.class, () -> worker(load)));
        }
        this.swell = builder.start();
        ActorSystem<?> system = swell.system();
        for (Load load : outage.loads()) {
            for (int i = 0; hosts && i < ROUTEES; i++) {
                system.receptionist()
                        .tell(Receptionist.register(
                                keyOf(load),
                                system.systemActorOf(
                                        worker(load), routeeName(load, i), DispatcherSelector.blocking())));
            }
        }
        Behavior<DeadLetter> noting = Behaviors.receiveMessage(letter -> {
            if (letter.message() instanceof Parcel parcel) {
                print(Event.Kind.DEAD, parcel.tag(), 0, 0);
            } else {
                tagOf(letter.message()).ifPresent(tag -> count(Event.Kind.DEAD_REPLY, tag));
            }
            return Behaviors.same();
        });
        system.eventStream()
                .tell(new EventStream.Subscribe<>(
                        DeadLetter.class, system.systemActorOf(noting, "letters", Props.empty())));
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceUnbind(), "load", () -> {
            isSending = false;
            return CompletableFuture.completedFuture(Done.done());
        });
        var _ = clock.scheduleWithFixedDelay(this::printCounts, COUNT_MILLIS, COUNT_MILLIS, TimeUnit.MILLISECONDS);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "counts", () -> {
            printsEach = true;
            printCounts();
            return CompletableFuture.completedFuture(Done.done());
        });
        System.out.println("uid " + Cluster.get(system).selfUniqueAddress().longUid());
    }

    static String routeeName(Load load, int index) {
        return load.deployment() + "-routee-" + index;
    }

    private static ServiceKey<Parcel> keyOf(Load load) {
        return ServiceKey.create(Parcel.class, load.deployment());
    }

    private Behavior<Parcel> worker(Load load) {
        int actor = ACTORS.incrementAndGet();
        Replies ofControl = new Replies(Math.min(1, load.replies().count()), 0, true);
        return Behaviors.receiveMessage(parcel -> {
            Tag tag = parcel.tag();
            print(Event.Kind.RAN, tag, actor, 0);
            Thread.sleep(parcel.millis());
            Replies replies = tag.isControl() ? ofControl : load.replies();
            if (replies.count() > 0) {
                print(Event.Kind.REPLIED, tag, actor, replies.count());
            }
            for (int i = 0; i < replies.count(); i++) {
                byte[] data = new byte[replies.bytes()];
                parcel.replyTo().tell(replies.hasSerializer() ? new BoundReply(tag, data) : new Reply(tag, data));
            }
            return Behaviors.same();
        });
    }

    private static Optional<Tag> tagOf(Object reply) {
        if (reply instanceof BoundReply bound) {
            return Optional.of(bound.tag());
        }
        return reply instanceof Reply plain ? Optional.of(plain.tag()) : Optional.empty();
    }

    private void count(Event.Kind kind, Tag tag) {
        counts.merge(new Counted(kind, tag), 1, Integer::sum);
        if (printsEach) {
            printCounts();
        }
    }

    private synchronized void printCounts() {
        for (Counted each : List.copyOf(counts.keySet())) {
            print(each.kind(), each.tag(), 0, Objects.requireNonNull(counts.remove(each)));
        }
    }

    private void print(Event.Kind kind, Tag tag, int actor, int replies) {
        System.out.println(new Event(
                        kind,
                        tag.story(),
                        tag.isControl(),
                        tag.sender(),
                        tag.number(),
                        node,
                        actor,
                        replies,
                        System.currentTimeMillis())
                .line());
    }

    private void obey(String line) {
        switch (line) {
            case "ready" -> System.out.println("ready " + isReady(outage.senderHosts() ? 3 : 2));
            case "ready alone" -> System.out.println("ready " + isReady(1));
            case "send" -> {
                isSending = true;
                outage.loads().forEach(load -> new Flow(load).start());
            }
            case "quiet" -> isSending = false;
            default -> throw new IllegalArgumentException(line);
        }
    }

    /** Whether both sides have had time to use the first hosts. */
    private boolean isReady(int hosts) {
        ActorSystem<?> system = swell.system();
        Duration limit = Duration.ofSeconds(2);
        CompletionStage<Boolean> isReady = swell.status(limit)
                .thenApply(status -> status.deployments().size() == Outage.STORIES
                        && status.deployments().stream().allMatch(it -> it.running() > 0));
        for (Load load : outage.loads()) {
            CompletionStage<Receptionist.Listing> routees = AskPattern.ask(
                    system.receptionist(), to -> Receptionist.find(keyOf(load), to), limit, system.scheduler());
            isReady = isReady.thenCombine(
                    routees,
                    (is, found) -> is && found.getServiceInstances(keyOf(load)).size() >= hosts * ROUTEES);
        }
        return isReady.exceptionally(silent -> false).toCompletableFuture().join();
    }

    /** The messages of one story, for both routers. */
    private final class Flow {

        private final Load load;
        private final ActorRef<Parcel> router;
        private final ActorRef<Parcel> group;
        private final ActorRef<Object> listener;
        private int sent;

        Flow(Load load) {
            this.load = load;
            this.listener = swell.system()
                    .systemActorOf(
                            Behaviors.receiveMessage(reply -> {
                                count(Event.Kind.HEARD, tagOf(reply).orElseThrow());
                                return Behaviors.same();
                            }),
                            load.deployment() + "-listener",
                            Props.empty());
            this.router = swell.system()
                    .systemActorOf(swell.router(load.deployment(), Parcel.class), load.deployment(), Props.empty());
            this.group = swell.system()
                    .systemActorOf(
                            Routers.group(keyOf(load)).withRoundRobinRouting(),
                            load.deployment() + "-group",
                            Props.empty());
        }

        void start() {
            var unused = clock.scheduleWithFixedDelay(
                    this::send, 0, Math.round(1e6 / load.perSecond()), TimeUnit.MICROSECONDS);
            if (node == Stage.SENDER) {
                unused = clock.schedule(
                        this::sendBacklog, Stage.BEFORE_FAULT.minusSeconds(2).toMillis(), TimeUnit.MILLISECONDS);
            }
        }

        private void sendBacklog() {
            for (int i = 0; i < load.backlog(); i++) {
                send();
            }
        }

        private void send() {
            if (isSending) {
                byte[] data = new byte[load.bytesOf(sent)];
                tell(router, new Parcel(new Tag(load.story(), false, node, sent), load.millis(), data, listener));
                tell(group, new Parcel(new Tag(load.story(), true, node, sent), load.millis(), data, listener));
                sent++;
            }
        }

        private void tell(ActorRef<Parcel> to, Parcel parcel) {
            print(Event.Kind.SENT, parcel.tag(), 0, 0);
            to.tell(parcel);
        }
    }
}
