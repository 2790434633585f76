package io.swell.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.CoordinatedShutdown.Reason;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.swell.node.membership.SwellDowningProvider;
import io.swell.node.shutdown.SystemEnd;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.lasting.LastingNode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a node that the cluster has removed a new actor system, in its running JVM. The JVM exits instead if the program may have
 * something in the old system, which would silently stop, or if that system does not end. Thread-safe.
 */
@InternalApi
public final class Rejoining {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoining.class);

    /** For the actors to stop. It is over only if code blocks an actor's thread, and ignores interrupts. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    /** Akka does not wait until its ports are closed, and gives a new one only 3 s to open. */
    private static final int START_ATTEMPTS = 10;

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(1);

    private record Recipe(Config config, Consumer<ActorSystem<?>> startSwell, ClassLoader classes) {}

    private final LastingNode node;

    /** Empty if the node would rejoin. */
    private volatile Optional<String> obstacle = Optional.of("the program owns the actor system");

    private volatile boolean isLeaving;

    /** The thread that starts the next system, while it runs. An ended thread still refers to its task, and so to the old system. */
    private final AtomicReference<@Nullable Thread> successor = new AtomicReference<>();

    private Rejoining(LastingNode node) {
        this.node = node;
    }

    public static Rejoining get(ActorSystem<?> system) {
        LastingNode node = LastingNode.get(system);
        return node.keep(Rejoining.class, () -> new Rejoining(node));
    }

    /**
     * Creates the first system of a node that rejoins. The caller starts Swell in it.
     *
     * @param startSwell starts Swell in each later system
     */
    public static ActorSystem<Void> createSystem(String name, Config config, Consumer<ActorSystem<?>> startSwell) {
        ActorSystem<Void> system = NodeMain.createSystem(name, RemovalExit.turnedOff(config));
        Rejoining rejoining = get(system);
        rejoining.obstacle = Optional.empty();
        rejoining.watch(
                system, new Recipe(config, startSwell, system.dynamicAccess().classLoader()));
        return system;
    }

    /** From now on a removal ends the JVM. */
    public synchronized void forbid(String why) {
        obstacle = obstacle.or(() -> Optional.of(why));
    }

    /** The node ends on purpose. It starts no further system, unless it is doing so already. */
    public synchronized void leave() {
        isLeaving = true;
    }

    /** Whether the node goes on after a removal, and is not ending for another reason. */
    public boolean isPossible() {
        ActorSystem<?> system = node.system();
        return node.replaces(system)
                || (obstacleIn(system).isEmpty()
                        && reasonOf(system).map(RemovalExit::isRemoval).orElse(true));
    }

    /** Whether the program may have actors, streams or shutdown tasks in the node's system. */
    public boolean programUsesSystem() {
        return obstacle.isPresent()
                || SwellDowningProvider.singletonsOf(node.system()).isPresent();
    }

    /** Blocks until the node's last system has ended. It does not return if the JVM exits for a removal. */
    public void awaitEnd() throws InterruptedException {
        node.ended().toCompletableFuture().join();
        Thread last = successor.get();
        if (last != null) {
            last.join();
        }
    }

    private Optional<String> obstacleIn(ActorSystem<?> system) {
        return obstacle.or(() -> SwellDowningProvider.singletonsOf(system).map(found -> "the program has " + found))
                .or(() -> Optional.of("it was leaving").filter(_ -> isLeaving));
    }

    private static Optional<Reason> reasonOf(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).getShutdownReason();
    }

    private void watch(ActorSystem<?> system, Recipe recipe) {
        CompletableFuture<Done> began = reaching(system, CoordinatedShutdown.PhaseBeforeServiceUnbind());
        CompletableFuture<Done> stopping = reaching(system, CoordinatedShutdown.PhaseActorSystemTerminate());
        if (reasonOf(system).isPresent()) { // Akka does not run a task that comes too late
            began.complete(Done.getInstance());
            stopping.complete(Done.getInstance());
        }
        var _ = began.thenRun(() -> reasonOf(system)
                .filter(RemovalExit::isRemoval)
                .ifPresent(reason -> removed(system, reason, stopping, recipe)));
    }

    private static CompletableFuture<Done> reaching(ActorSystem<?> system, String phase) {
        CompletableFuture<Done> reached = new CompletableFuture<>();
        CoordinatedShutdown.get(system).addTask(phase, "swell-rejoin", () -> {
            reached.complete(Done.getInstance());
            return reached;
        });
        return reached;
    }

    private synchronized void removed(
            ActorSystem<?> old, Reason reason, CompletionStage<Done> stopping, Recipe recipe) {
        Optional<String> whyNot = obstacleIn(old);
        if (whyNot.isEmpty()) {
            LOG.warn("This node is no longer a member of the cluster. It starts a new actor system, and joins again.");
            node.pause();
        }
        Thread thread = new Thread(
                () -> {
                    Optional<String> failure = awaitStop(old, stopping);
                    whyNot.or(() -> failure)
                            .or(() -> startNext(old.name(), recipe))
                            .ifPresent(why -> giveUp(why, reason, recipe));
                    successor.compareAndSet(Thread.currentThread(), null);
                },
                "swell-rejoin");
        thread.setDaemon(false); // between two systems, no other thread may keep the JVM alive
        thread.setContextClassLoader(recipe.classes());
        successor.set(thread);
        thread.start();
    }

    /** Returns why it failed; empty if the system has ended. */
    private static Optional<String> awaitStop(ActorSystem<?> old, CompletionStage<Done> stopping) {
        await(
                stopping,
                Duration.ofNanos(CoordinatedShutdown.get(old).totalTimeout().toNanos()));
        await(old.getWhenTerminated(), STOP_LIMIT);
        return SystemEnd.hasCome(old)
                ? Optional.empty()
                : Optional.of("its actor system has not ended within " + STOP_LIMIT.toSeconds() + " s");
    }

    /** Returns why it failed; empty if the node runs again, or was told to end. */
    private Optional<String> startNext(String name, Recipe recipe) {
        for (int attempt = 1; !isLeaving && !RemovalExit.isJvmExiting(); attempt++) {
            try {
                start(name, recipe);
                return Optional.empty();
            } catch (Throwable e) { // Akka throws checked exceptions, too
                if (attempt == START_ATTEMPTS) {
                    return Optional.of("a new actor system cannot start: " + e);
                }
                LOG.warn("A new actor system cannot start; trying again. cause={}", e.toString());
                await(new CompletableFuture<>(), BETWEEN_ATTEMPTS);
            }
        }
        node.end();
        return Optional.empty();
    }

    private void start(String name, Recipe recipe) {
        ActorSystemSetup setup = NodeMain.setupOf(RemovalExit.turnedOff(recipe.config()));
        ActorSystem<Void> next = ActorSystem.create(Behaviors.empty(), name, setup.withSetup(node));
        try {
            recipe.startSwell().accept(next);
        } catch (Throwable e) {
            SystemEnd.terminate(next);
            throw e;
        }
        node.resumeIn(next);
        watch(next, recipe);
    }

    private void giveUp(String why, Reason reason, Recipe recipe) {
        LOG.warn("This node is no longer a member of the cluster, and must be restarted to join again, since {}.", why);
        forbid(why);
        node.end();
        RemovalExit.exitAsConfigured(recipe.config(), reason);
    }

    private static void await(CompletionStage<?> stage, Duration limit) {
        stage.toCompletableFuture()
                .copy()
                .completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }
}
