package io.swell.stories;

import static org.awaitility.Awaitility.await;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Routers;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.pattern.StatusReply;
import akka.routing.RoundRobinGroup;
import io.micrometer.core.instrument.MeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.replica.RequestHandler;
import io.swell.replica.Routee;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.stories.Message.Ask;
import io.swell.stories.Message.Job;
import io.swell.stories.Message.Note;
import io.swell.stories.Message.Question;
import io.swell.stories.Story.Api;
import io.swell.stories.Story.Caller;
import io.swell.stories.Story.Replies;
import io.swell.stories.Story.Trouble;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** One story, played twice at once: behind Swell, and behind a group router as the control. */
final class Play {

    /** Longer than a back-off. */
    private static final double QUIET_SECONDS = 4;

    /** Even a busy machine gets some message done in this time. */
    private static final double STALLED_SECONDS = 30;

    private final Story story;
    private final Side swell;
    private final Side control;
    private final ServiceKey<Message> key;
    private final List<Sender> senders = new ArrayList<>();
    private final List<Outcome.Seen> statuses = new ArrayList<>();
    private final Queue<Double> delays = new ConcurrentLinkedQueue<>();
    private volatile boolean hasStarted;

    Play(Story story) {
        this.story = story;
        this.swell = new Side(story);
        this.control = new Side(story);
        this.key = ServiceKey.create(Message.class, story.deployment());
    }

    /** With one replica at least, these are the README's. */
    String settings() {
        int minimum = story.load().minReplicas();
        return """
                swell.deployments.%s {
                  max-ongoing-requests = auto
                  autoscaling { %smax-replicas = %d, slo.wait = 500ms }
                }
                """.formatted(
                        story.deployment(), minimum == 1 ? "" : "min-replicas = " + minimum + ", ", Story.MAX_REPLICAS);
    }

    void register(NodeBuilder node) {
        String name = story.deployment();
        if (story.caller() == Caller.HANDLE) {
            node.handler(
                    name,
                    replica -> isTyped()
                            ? RequestHandler.ofBehavior(
                                    Integer.class, Integer.class, TypedClerk.create(swell), Ask::new)
                            : RequestHandler.ofRoutee(
                                    Integer.class,
                                    Integer.class,
                                    Routee.ofClassic(ClassicClerk.props(swell)),
                                    Ask::new));
        } else if (isTyped()) {
            node.actor(name, Job.class, () -> TypedClerk.create(swell));
        } else {
            node.actor(name, Job.class, ClassicClerk.props(swell));
        }
    }

    /** The first node sends. */
    void prepare(List<Swell> nodes, ScheduledExecutorService clock) {
        Swell home = nodes.get(0);
        ActorSystem<?> system = home.system();
        String name = story.deployment();
        if (story.caller() == Caller.HANDLE) {
            var handle = home.handle(name, Integer.class, Integer.class);
            Duration timeout = Duration.ofMinutes(10); // a router has none, and some jobs outlast a call's default
            senders.add(
                    new Sender(swell, number -> handle.call(number, timeout).thenAccept(swell.ledger::done), clock));
        } else {
            ActorRef<Job> router = system.systemActorOf(home.router(name, Job.class), name, Props.empty());
            senders.add(new Sender(swell, telling(swell, router, system), clock));
        }
        senders.add(new Sender(control, telling(control, groupRouter(nodes).narrow(), system), clock));
        if (story.trouble() == Trouble.DOWNSCALE) {
            await().atMost(Stage.PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> home.orders()
                            .scale(name, firstReplicas(), Optional.empty())
                            .toCompletableFuture()
                            .join());
        }
    }

    private ActorRef<Message> groupRouter(List<Swell> nodes) {
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < story.load().routees(); i++) {
            ActorSystem<?> node = nodes.get(i % nodes.size()).system();
            String name = story.deployment() + "-routee-" + i;
            ActorRef<Message> routee = isTyped()
                    ? node.systemActorOf(TypedClerk.routee(control), name, DispatcherSelector.blocking())
                    : spawnClassic(node, ClassicClerk.routee(control), name);
            node.receptionist().tell(Receptionist.register(key, routee));
            paths.add(routee.path().toStringWithAddress(node.address()));
        }
        ActorSystem<?> home = nodes.get(0).system();
        String name = story.deployment() + "-group";
        // The typed router would drop a classic sender.
        return isTyped()
                ? home.systemActorOf(Routers.group(key).withRoundRobinRouting(), name, Props.empty())
                : spawnClassic(home, new RoundRobinGroup(paths).props(), name);
    }

    private static ActorRef<Message> spawnClassic(ActorSystem<?> node, akka.actor.Props props, String name) {
        return Adapter.toTyped(((ExtendedActorSystem) node.classicSystem()).systemActorOf(props, name));
    }

    private IntConsumer telling(Side side, ActorRef<Job> router, ActorSystem<?> home) {
        Behavior<Object> noting = Behaviors.receiveMessage(reply -> {
            if (reply instanceof StatusReply<?> error) {
                side.ledger.reject(Integer.parseInt(error.getError().getMessage()));
            } else {
                side.ledger.done((Integer) reply);
            }
            return Behaviors.same();
        });
        ActorRef<Integer> replyTo = home.systemActorOf(noting, router.path().name() + "-replies", Props.empty())
                .narrow();
        return number -> {
            if (!side.arrivals.get(number).isAnswered() && story.kind().replies() != Replies.SOME) {
                router.tell(new Note(number));
            } else if (isTyped()) {
                router.tell(new Ask(number, replyTo));
            } else {
                Adapter.toClassic(router).tell(new Question(number), Adapter.toClassic(replyTo));
            }
        };
    }

    boolean isReady(List<DeploymentStatus> all, ActorSystem<?> home) {
        CompletionStage<Receptionist.Listing> routees =
                AskPattern.ask(home.receptionist(), to -> Receptionist.find(key, to), Stage.PATIENCE, home.scheduler());
        return own(all).anyMatch(status -> status.running() >= firstReplicas())
                && routees.toCompletableFuture().join().getServiceInstances(key).size()
                        == story.load().routees();
    }

    void start(ScheduledExecutorService clock, Swell home) {
        senders.forEach(Sender::start);
        hasStarted = true;
        if (story.trouble() == Trouble.DOWNSCALE) {
            Duration lasting = Duration.ofSeconds(
                    (long) Math.max(Story.TROUBLE_SECONDS, story.load().meanWork()));
            at(
                    clock,
                    story.troubleAt(),
                    () -> home.orders().scale(story.deployment(), firstReplicas() / 2, Optional.of(lasting)));
        }
    }

    private static void at(ScheduledExecutorService clock, double time, Runnable step) {
        var _ = clock.schedule(step, (long) (time * 1e9), TimeUnit.NANOSECONDS);
    }

    void note(List<DeploymentStatus> all, MeterRegistry meters) {
        boolean isDegraded =
                meters.find("swell.deployment.degraded").tag("deployment", story.deployment()).gauges().stream()
                        .anyMatch(gauge -> gauge.value() == 1);
        own(all).forEach(status -> statuses.add(new Outcome.Seen(swell.ledger.now(), status, isDegraded)));
    }

    /** Of a probe that has just returned. It counts if it was due during the load. */
    void noteDelay(double seconds) {
        if (hasStarted && swell.ledger.now() - seconds < story.load().seconds()) {
            delays.add(seconds);
        }
    }

    /** What is not done within {@code grace} of the time when all could have been is lost. */
    boolean isOver(Duration grace) {
        double overtime = swell.ledger.now() - Math.max(swell.dueAt(), control.dueAt());
        boolean isSettled = swell.ledger.isQuietFor(QUIET_SECONDS)
                && control.ledger.isQuietFor(QUIET_SECONDS)
                && !Outcome.losesMore(swell, control);
        boolean isStalled = overtime > STALLED_SECONDS && swell.ledger.isQuietFor(STALLED_SECONDS);
        double limit = isSettled || isStalled ? QUIET_SECONDS : (double) grace.toSeconds();
        return senders.stream().allMatch(Sender::hasEnded) && overtime > limit;
    }

    Outcome outcome(MeterRegistry meters) {
        return new Outcome(
                swell,
                control,
                Outcome.Counts.of(meters, story.deployment()),
                statuses,
                new Delays(List.copyOf(delays)));
    }

    /** Ends the timing. Without trouble, the story goes on until it {@link #isFinal}. */
    void windUp() {
        for (Side side : List.of(swell, control)) {
            if (story.trouble() == Trouble.NONE) {
                side.hurry();
            } else {
                side.end();
            }
        }
    }

    boolean isFinal() {
        return story.trouble() != Trouble.NONE || (swell.ledger.isFinal() && control.ledger.isFinal());
    }

    void end() {
        swell.end();
        control.end();
    }

    private Stream<DeploymentStatus> own(List<DeploymentStatus> all) {
        return all.stream().filter(it -> it.deployment().name().equals(story.deployment()));
    }

    private int firstReplicas() {
        return story.trouble() == Trouble.DOWNSCALE
                ? story.load().routees()
                : story.load().minReplicas();
    }

    private boolean isTyped() {
        return story.kind().api() == Api.TYPED;
    }
}
