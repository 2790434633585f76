package io.swell.node;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.node.health.NodeHealth;
import io.swell.shared.annotation.InternalApi;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a stopping node of a pool open for callers until another node of the pool can take their calls. Each such node is registered
 * with the receptionist while it is ready. The last one goes on passing its readiness probe, since Kubernetes sends connections to a
 * terminating pod that does so if a Service has no other.
 *
 * <p>A server's node does not wait while something else sizes its pool, such as an HPA. Its successor may then run without Swell.
 */
@InternalApi
public final class HandOverActor extends AbstractBehavior<HandOverActor.Command> {

    /**
     * Only sent within the process. The receptionist sends this type's name to other nodes as part of the key, so nodes of different
     * versions find each other only while it keeps its name and package.
     */
    public sealed interface Command {}

    /**
     * The node is told to end. The answer comes when it may close its port, at the latest after the limit.
     *
     * @param isGuest whether it runs a server in a pool that Swell does not size; it may never complete
     */
    public record Begin(Duration limit, CompletionStage<Boolean> isGuest, ActorRef<Done> replyTo) implements Command {}

    private record Listed(Receptionist.Listing listing) implements Command {}

    private enum Tick implements Command {
        CHECK_READINESS,
        CALLERS_HAVE_MOVED,
        LIMIT_PASSED,
        POOL_IS_NOT_OWN
    }

    /** For a load balancer to follow a change, and for the news that the other node ends too. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(HandOverActor.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private final TimerScheduler<Command> timers;
    private final ServiceKey<Command> key;
    private final NodeHealth health;
    private boolean isRegistered;
    private boolean hasSuccessor;
    private @Nullable ActorRef<Done> waiting;

    public static Behavior<Command> create(String pool) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new HandOverActor(context, timers, pool)));
    }

    private HandOverActor(ActorContext<Command> context, TimerScheduler<Command> timers, String pool) {
        super(context);
        this.timers = timers;
        this.key = ServiceKey.create(Command.class, "swell-ready-in-" + pool);
        this.health = NodeHealth.get(context.getSystem());
        context.getSystem()
                .receptionist()
                .tell(Receptionist.subscribe(key, context.messageAdapter(Receptionist.Listing.class, Listed::new)));
        timers.startTimerWithFixedDelay(Tick.CHECK_READINESS, CHECK_INTERVAL);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Begin.class, this::onBegin)
                .onMessage(Listed.class, this::onListed)
                .onMessageEquals(Tick.CHECK_READINESS, this::onCheckReadiness)
                .onMessageEquals(Tick.CALLERS_HAVE_MOVED, this::finish)
                .onMessageEquals(Tick.LIMIT_PASSED, this::finish)
                .onMessageEquals(Tick.POOL_IS_NOT_OWN, this::finish)
                .build();
    }

    private Behavior<Command> onCheckReadiness() {
        register(waiting == null && health.whyNotReady().isEmpty());
        return this;
    }

    private void register(boolean registers) {
        if (registers == isRegistered) {
            return;
        }
        isRegistered = registers;
        ActorRef<Command> self = getContext().getSelf();
        getContext()
                .getSystem()
                .receptionist()
                .tell(registers ? Receptionist.register(key, self) : Receptionist.deregister(key, self));
    }

    private Behavior<Command> onListed(Listed listed) {
        boolean hasOther = listed.listing().getServiceInstances(key).stream()
                .anyMatch(node -> !node.equals(getContext().getSelf()));
        if (hasOther != hasSuccessor) {
            hasSuccessor = hasOther;
            if (waiting != null) {
                awaitSuccessor();
            }
        }
        return this;
    }

    private Behavior<Command> onBegin(Begin begin) {
        waiting = begin.replyTo();
        if (health.whyUnfit().isPresent()) {
            return finish(); // it was not ready, so it gets no calls
        }
        register(false);
        timers.startSingleTimer(Tick.LIMIT_PASSED, begin.limit());
        ActorRef<Command> self = getContext().getSelf();
        begin.isGuest().thenAccept(isGuest -> {
            if (isGuest) {
                self.tell(Tick.POOL_IS_NOT_OWN);
            }
        });
        awaitSuccessor();
        return this;
    }

    private void awaitSuccessor() {
        if (hasSuccessor) {
            timers.startSingleTimer(Tick.CALLERS_HAVE_MOVED, SETTLING);
        } else {
            timers.cancel(Tick.CALLERS_HAVE_MOVED);
            health.awaitsSuccessor(true);
            LOG.info("This is the last node of its pool that takes calls; it does so until another is ready.");
        }
    }

    private Behavior<Command> finish() {
        health.awaitsSuccessor(false);
        if (waiting != null) {
            waiting.tell(Done.getInstance());
        }
        return Behaviors.stopped();
    }
}
