package io.swell.node.routers;

import static java.util.Objects.requireNonNull;

import akka.actor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.DeadLetterSuppression;
import akka.actor.Kill;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.PoisonPill;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.handle.actor.LocalPoolListener;
import io.swell.handle.router.LocalPoolLink;
import io.swell.replica.heap.HeapGauge;
import io.swell.replica.host.LocalPoolReplicas;
import io.swell.replica.routees.PoolRoutee;
import io.swell.replica.routees.RouteeFamily;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.routes.LocalPoolLimits;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A pool whose actors and messages stay in the JVM that has created it. Its actors are its children, so Akka itself supervises, names and
 * stops them as it does routees. Swell takes over two things only: messages wait in the queue of the pool's own handle until an actor is
 * free, and a {@link LocalPoolSize} adds actors when they wait too long.
 *
 * <p>Runs on the thread of the pool's actor, which passes on all {@link Event}s.
 */
final class LocalPool {

    /**
     * What the program has written.
     *
     * @param orderKey null unless it has asked for an order by key
     * @param spawn starts an actor as a child of the pool
     */
    record Plan(
            DeploymentConfig deployment,
            int size,
            boolean hasResizer,
            boolean isClassic,
            @Nullable Function<Object, ?> orderKey,
            Function<RouteeFamily, PoolRoutee> spawn) {}

    /** News from the pool's handle and from its replicas. */
    sealed interface Event extends NoSerializationVerificationNeeded, DeadLetterSuppression {}

    private record Started(ReplicaId replica) implements Event {}

    private record Drained(ReplicaId replica) implements Event {}

    private record LimitsChanged(RoutingLimits limits) implements Event {}

    private record MessagesWait(int actors) implements Event {}

    private record UnseenWorkWaits(int actors) implements Event {}

    private record LastMessageEnded() implements Event {}

    private enum Kind {
        MESSAGE,
        /** It goes to the actor of its hash key. */
        HASHED,
        BROADCAST,

        /** A broadcast after which the pool ends. */
        LAST
    }

    private record Letter(Kind kind, Object message, ActorRef sender) {}

    private enum Phase {
        OPEN,

        /** It works off the messages before its last one. */
        ENDING,
        ENDED
    }

    private final ActorContext context;
    private final Plan plan;
    private final akka.actor.typed.ActorRef<HostCommand> host;
    private final boolean declaresNumber;
    private final LocalPoolSize size;
    private final LocalPoolLink link;
    private final RouteeFamily family;

    /** Those that start or run, the oldest first. */
    private final SequencedMap<ActorRef, PoolRoutee> actors = new LinkedHashMap<>();

    /** Those that get no more messages, and are stopped once they are finished. */
    private final Map<ActorRef, PoolRoutee> retiring = new HashMap<>();

    /** The replicas that the handle does not know yet. */
    private final Set<ReplicaId> starting = new HashSet<>();

    /** A broadcast that waits for those, and what has followed it. */
    private final Queue<Letter> behindStarts = new ArrayDeque<>(0);

    /** The actors that the waiting messages of unseen work still ask for. */
    private int forUnseenWork;

    private boolean hasStatelessBroadcasts;
    private boolean isAtMaximum;
    private Phase phase = Phase.OPEN;

    /** Starts the first actors. The node must have a replica host. */
    LocalPool(ActorContext context, Plan plan, LocalPoolHost node) {
        DeploymentConfig config = plan.deployment();
        this.context = context;
        this.plan = plan;
        this.host = node.replicaHost().orElseThrow();
        this.declaresNumber = node.declaresNumber(config.id());
        this.size = new LocalPoolSize(
                plan.size(), plan.hasResizer(), asMeant(LocalPoolLimits.atFirst(config.autoscaling())));
        this.hasStatelessBroadcasts = config.routing().statelessBroadcasts();
        ActorRef self = context.self();
        this.link = new LocalPoolLink(
                context,
                config.id(),
                new RoutingLimits(
                                config.maxOngoingRequests(),
                                config.maxQueuedRequests(),
                                config.autoscaling().sloWait(),
                                config.routing())
                        .withPoolSize(
                                config.autoscaling().hasWrittenMaximum()
                                        ? config.autoscaling().maxReplicas()
                                        : 0),
                plan.isClassic(),
                plan.orderKey(),
                new OfHandle(self),
                node.node(),
                node.newHandle());
        this.family =
                new RouteeFamily(config.id(), DeployedSpecs.spec(config), plan.size(), new OfReplicas(self, link));
        resize(0);
        host.tell(new LocalPoolReplicas.Recount(config.id()));
    }

    private LocalPoolLimits asMeant(LocalPoolLimits limits) {
        return declaresNumber ? limits : limits.withoutDefaultOfOne();
    }

    private record OfHandle(ActorRef pool) implements LocalPoolListener {
        @Override
        public void limitsChanged(RoutingLimits limits) {
            pool.tell(new LimitsChanged(limits), ActorRef.noSender());
        }

        @Override
        public void messagesWait(int actors) {
            pool.tell(new MessagesWait(actors), ActorRef.noSender());
        }

        @Override
        public void unseenWorkWaits(int actors) {
            pool.tell(new UnseenWorkWaits(actors), ActorRef.noSender());
        }
    }

    /** The handle is told first, so that it knows a replica before the pool counts on that. */
    private record OfReplicas(ActorRef pool, LocalPoolLink link) implements RouteeFamily.Listener {
        @Override
        public void started(ReplicaId replica, akka.actor.typed.ActorRef<ReplicaCommand> ref) {
            link.started(replica, ref);
            pool.tell(new Started(replica), ActorRef.noSender());
        }

        @Override
        public void drained(ReplicaId replica) {
            pool.tell(new Drained(replica), ActorRef.noSender());
        }

        @Override
        public void ended(ReplicaId replica) {
            link.ended(replica);
        }
    }

    void send(Object message, ActorRef sender) {
        take(new Letter(link.hasHashKey(message) ? Kind.HASHED : Kind.MESSAGE, message, sender));
    }

    void broadcast(Object message, ActorRef sender) {
        boolean isLast = message instanceof PoisonPill && !plan.hasResizer();
        take(new Letter(isLast ? Kind.LAST : Kind.BROADCAST, message, sender));
    }

    /** Stops the actors behind the messages so far, and then the pool. */
    void end(ActorRef sender) {
        take(new Letter(Kind.LAST, PoisonPill.getInstance(), sender));
    }

    void refuse(Object message, ActorRef sender, String why) {
        link.refuse(message, sender, why);
    }

    private void take(Letter letter) {
        if (phase != Phase.OPEN) {
            refuse(letter.message(), letter.sender(), "its pool was told to stop before it");
        } else if (letter.kind() == Kind.MESSAGE && behindStarts.isEmpty()) {
            link.send(letter.message(), letter.sender());
        } else {
            behindStarts.add(letter);
            passOn();
        }
    }

    private void passOn() {
        while (!behindStarts.isEmpty() && isReadyFor(behindStarts.element())) {
            Letter next = behindStarts.remove();
            if (phase != Phase.OPEN) {
                take(next);
            } else if (next.kind() == Kind.MESSAGE || next.kind() == Kind.HASHED) {
                link.send(next.message(), next.sender());
            } else {
                link.broadcast(next.message(), next.sender());
                if (next.kind() == Kind.LAST) {
                    phase = Phase.ENDING;
                    ActorRef self = context.self();
                    link.afterLastMessage(() -> self.tell(new LastMessageEnded(), ActorRef.noSender()));
                }
            }
        }
    }

    /** A broadcast, or a message with a hash key, waits only for the replicas, which start at once. An actor that is slow to start gets it when it is ready. */
    private boolean isReadyFor(Letter letter) {
        if (letter.kind() == Kind.MESSAGE || phase != Phase.OPEN) {
            return true;
        }
        boolean carriesState = letter.kind() == Kind.HASHED
                || (!hasStatelessBroadcasts
                        && !(letter.message() instanceof PoisonPill || letter.message() instanceof Kill));
        if (carriesState && size.hold() != LocalPoolHold.BROADCAST) {
            size.holdForBroadcast(actors.size());
            resize(0);
        }
        if (letter.kind() != Kind.HASHED || !starting.isEmpty()) {
            actors.values().forEach(PoolRoutee::takeMessagesNow);
        }
        return starting.isEmpty();
    }

    void onEvent(Event event) {
        switch (event) {
            case Started(ReplicaId replica) -> {
                starting.remove(replica);
                passOn();
                resize(0);
            }
            case Drained(ReplicaId replica) ->
                retiring.forEach((actor, routee) -> {
                    if (routee.replica().equals(replica)) {
                        actor.tell(PoisonPill.getInstance(), ActorRef.noSender());
                    }
                });
            case LimitsChanged(RoutingLimits limits) -> {
                hasStatelessBroadcasts = limits.routing().statelessBroadcasts();
                size.setLimits(asMeant(limits.localPools().orElseThrow()));
                resize(0);
            }
            case MessagesWait(int wanted) -> resize(wanted);
            case UnseenWorkWaits(int wanted) -> {
                forUnseenWork = wanted;
                resize(wanted);
            }
            case LastMessageEnded _ -> {
                endPhase(); // an actor that has started behind the last broadcast has missed it
                actors.keySet().forEach(actor -> actor.tell(PoisonPill.getInstance(), ActorRef.noSender()));
            }
        }
    }

    void actorHasEnded(ActorRef actor) {
        PoolRoutee routee = actors.remove(actor);
        retiring.remove(actor);
        if (routee == null) {
            return;
        }
        starting.remove(routee.replica());
        size.actorHasEnded();
        if (actors.isEmpty() && !plan.hasResizer()) {
            endPhase();
        }
        passOn();
        resize(0);
    }

    /** Whether the pool's actor must stop. */
    boolean hasEnded() {
        return phase == Phase.ENDED && actors.isEmpty() && retiring.isEmpty();
    }

    void hasThrown(ActorRef actor, Throwable cause) {
        PoolRoutee routee = actors.getOrDefault(actor, retiring.get(actor));
        if (routee != null) {
            routee.hasThrown(cause);
        }
    }

    List<ActorRef> actors() {
        return List.copyOf(actors.keySet());
    }

    /** For Akka's {@code AdjustPoolSize}. */
    void adjust(int change) {
        actors().reversed().stream().limit(Math.max(0, -change)).forEach(this::dismiss);
        size.adjust(change);
        resize(0);
    }

    /** For Akka's {@code RemoveRoutee}. */
    void remove(ActorRef actor) {
        if (actors.containsKey(actor)) {
            dismiss(actor);
            size.actorHasEnded();
            if (actors.isEmpty() && !plan.hasResizer()) {
                endPhase();
            }
        }
    }

    /** @param wanted actors with which no message would wait; 0 if none is known to wait */
    private void resize(int wanted) {
        if (forUnseenWork > 0 && starting.isEmpty()) {
            int step = hasHeapToDouble() ? Math.min(forUnseenWork, 2 * actors.size()) : 0;
            size.spreadOver(step);
            forUnseenWork = step > 0 && step < forUnseenWork ? forUnseenWork : 0;
        }
        if (phase == Phase.OPEN || (phase == Phase.ENDING && wanted > 0)) {
            IntStream.range(0, size.toStart(actors.size(), wanted)).forEach(_ -> start());
        }
        if (phase == Phase.OPEN && starting.isEmpty()) {
            actors().reversed().stream().limit(size.toStop(actors.size())).forEach(this::retire);
        }
        if (starting.isEmpty() && isAtMaximum != size.isAtMaximum(actors.size())) {
            isAtMaximum = !isAtMaximum;
            link.setAtMaximum(isAtMaximum);
        }
        if (family.hold() != size.hold()) {
            family.setHold(size.hold());
            host.tell(new LocalPoolReplicas.Recount(plan.deployment().id()));
        }
    }

    /** No load has shown that the actors are needed, and each may be large. So they must not fill the heap. */
    private static boolean hasHeapToDouble() {
        return Math.min(
                        HeapGauge.used(),
                        HeapGauge.ofThisJvm().map(it -> it.latest().bytes()).orElse(Long.MAX_VALUE))
                < Runtime.getRuntime().maxMemory() / 3;
    }

    private void start() {
        PoolRoutee routee = plan.spawn().apply(family);
        actors.put(context.watch(routee.actor()), routee);
        starting.add(routee.replica());
        host.tell(new LocalPoolReplicas.Adopt(routee));
    }

    private void retire(ActorRef actor) {
        PoolRoutee routee = requireNonNull(actors.remove(actor));
        retiring.put(actor, routee);
        starting.remove(routee.replica());
        link.drains(routee.replica());
        host.tell(
                new LocalPoolReplicas.Drain(routee.replica(), !plan.deployment().drainAwaitsCalls()));
    }

    /** Stops an actor behind its messages, as Akka does for the program. */
    private void dismiss(ActorRef actor) {
        host.tell(
                new LocalPoolReplicas.Dismiss(requireNonNull(actors.get(actor)).replica()));
        retire(actor);
    }

    /** No timer of an actor that was retired before may hold up the pool's end. */
    private void endPhase() {
        phase = Phase.ENDED;
        retiring.values().forEach(routee -> host.tell(new LocalPoolReplicas.Dismiss(routee.replica())));
    }

    /** The pool's actor has stopped, after its children. */
    void close() {
        behindStarts.forEach(letter -> refuse(letter.message(), letter.sender(), "its pool has stopped"));
        link.close();
    }
}
