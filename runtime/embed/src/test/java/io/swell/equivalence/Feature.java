package io.swell.equivalence;

import akka.actor.AbstractActor;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.PoolRouter;
import akka.actor.typed.javadsl.Routers;
import akka.pattern.Patterns;
import akka.routing.RoundRobinPool;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.equivalence.Protocol.Ask;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A small actor that uses one feature of Akka, what its caller does, and the trace that this leaves. */
final class Feature {

    interface Script {
        void play(Caller caller) throws Exception;
    }

    interface Setup {
        Behavior<Object> create(ActorContext<Object> context, Trace trace) throws Exception;
    }

    interface Reaction {
        void receive(AbstractActor actor, Object message, Trace trace) throws Exception;
    }

    /** The actor, which is typed or classic. */
    private sealed interface Subject {}

    private record Typed(Function<Trace, Behavior<Object>> behavior) implements Subject {}

    private record Classic(Function<Trace, Props> props) implements Subject {}

    private static final class Reacting extends AbstractActor {
        private final Reaction reaction;
        private final Trace trace;

        Reacting(Reaction reaction, Trace trace) {
            this.reaction = reaction;
            this.trace = trace;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals(
                            WARM_UP, _ -> reply(this, Thread.currentThread().getName()))
                    .matchAny(message -> reaction.receive(this, message, trace))
                    .build();
        }
    }

    /** The actor's own code never sees it. */
    private static final String WARM_UP = "warm-up";

    /** An actor with a dispatcher of its own never gets a thread of the default one. */
    private static final int MOST_WARM_UPS = 1_000;

    private static final class WarmingUp extends BehaviorInterceptor<Object, Object> {
        WarmingUp() {
            super(Object.class);
        }

        @Override
        public Behavior<Object> aroundReceive(
                TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            return message instanceof Ask ask && ask.is(WARM_UP)
                    ? ask.answer(Thread.currentThread().getName())
                    : target.apply(context, message);
        }
    }

    private final Subject subject;
    private final Map<Place, List<String>> traces = new EnumMap<>(Place.class);
    private @Nullable List<String> whenLent;
    private int actors = 1;
    private UnaryOperator<PoolRouter<Object>> typedPool = pool -> pool;
    private UnaryOperator<RoundRobinPool> classicPool = pool -> pool;
    private Script script = caller -> {};
    private final Set<Difference> differences = EnumSet.noneOf(Difference.class);
    private final Set<PoolDifference> localDifferences = EnumSet.noneOf(PoolDifference.class);

    private Feature(Subject subject) {
        this.subject = subject;
    }

    static Feature typed(Function<Trace, Behavior<Object>> behavior) {
        return new Feature(new Typed(behavior));
    }

    static Feature setup(Setup setup) {
        return typed(trace -> Behaviors.setup(context -> setup.create(context, trace)));
    }

    static Feature classic(Function<Trace, Props> props) {
        return new Feature(new Classic(props));
    }

    /** A classic actor without state of its own. */
    static Feature reacting(Reaction reaction) {
        return classic(trace -> props(trace, reaction));
    }

    static Props props(Trace trace, Reaction reaction) {
        return Props.create(Reacting.class, () -> new Reacting(reaction, trace));
    }

    static Behavior<Object> onAsk(akka.japi.function.Function<Ask, Behavior<Object>> handler) {
        return Behaviors.receive(Object.class).onMessage(Ask.class, handler).build();
    }

    static void reply(AbstractActor actor, Object reply) {
        actor.getSender().tell(reply, actor.getSelf());
    }

    Feature withActors(int number) {
        actors = number;
        return this;
    }

    Feature inTypedPool(UnaryOperator<PoolRouter<Object>> options) {
        typedPool = options;
        return this;
    }

    Feature inClassicPool(UnaryOperator<RoundRobinPool> options) {
        classicPool = options;
        return this;
    }

    Feature whenSent(String... texts) {
        return when(caller -> caller.send(texts));
    }

    Feature when(Script played) {
        script = played;
        return this;
    }

    /** The whole trace behind a pool, and behind Swell unless that differs. */
    Feature shows(String... lines) {
        return expect(lines, Place.values());
    }

    Feature butInLocalPool(PoolDifference row, String... lines) {
        localDifferences.add(row);
        return expect(lines, Place.LOCAL_POOL);
    }

    Feature butWithSwell(Difference row, String... lines) {
        differences.add(row);
        return expect(lines, Place.ONE_NODE, Place.WARM, Place.TWO_NODES);
    }

    /** What an actor may show instead once it has been quick. It runs on Akka's threads only while one of them is soon free. */
    Feature orOnceQuick(String... lines) {
        whenLent = Trace.byWitness(List.of(lines));
        return this;
    }

    Feature butBetweenNodes(Difference row, String... lines) {
        differences.add(row);
        return expect(lines, Place.TWO_NODES);
    }

    private Feature expect(String[] lines, Place... places) {
        for (Place place : places) {
            traces.put(place, Trace.byWitness(List.of(lines)));
        }
        return this;
    }

    List<String> expectedTrace(Place place) {
        return Objects.requireNonNull(traces.get(place), "the feature shows nothing");
    }

    /** The trace that is expected, given the one that was found. */
    List<String> expectedTrace(Place place, List<String> found) {
        return place == Place.WARM && found.equals(whenLent) ? found : expectedTrace(place);
    }

    Set<Difference> differences() {
        return differences;
    }

    Set<PoolDifference> localDifferences() {
        return localDifferences;
    }

    int actors() {
        return actors;
    }

    Script script() {
        return script;
    }

    boolean isTyped() {
        return subject instanceof Typed;
    }

    Props pool(Trace trace) {
        return subject instanceof Typed typed
                ? Adapter.props(() ->
                        typedPool.apply(Routers.pool(actors, typed.behavior().apply(trace))))
                : classicPool.apply(new RoundRobinPool(actors)).props(classicProps(trace));
    }

    Props localPool(Trace trace) {
        return subject instanceof Typed typed
                ? Adapter.props(() -> typedPool.apply(
                        Swell.pool(trace.id(), actors, typed.behavior().apply(trace))))
                : Swell.pool(trace.id(), classicPool.apply(new RoundRobinPool(actors)), classicProps(trace));
    }

    /** Returns whether the actors have run on the default dispatcher. Of classic ones, only those that are {@link #reacting} take part. */
    boolean warmUp(Caller caller) {
        if (!isTyped() && classicProps(caller.trace).actorClass() != Reacting.class) {
            return false;
        }
        int lent = 0;
        for (int sent = 0; sent < actors * MOST_WARM_UPS && lent < actors * 10; sent++) {
            CompletionStage<Object> thread = isTyped()
                    ? Patterns.askWithReplyTo(
                            caller.router, to -> new Ask(WARM_UP, Adapter.toTyped(to)), Trace.PATIENCE)
                    : Patterns.ask(caller.router, WARM_UP, Trace.PATIENCE);
            lent += thread.toCompletableFuture().join().toString().contains("default-dispatcher") ? 1 : 0;
        }
        return lent > 0;
    }

    void register(NodeBuilder node, Trace trace, Place place) {
        if (subject instanceof Typed typed) {
            Behavior<Object> behavior = typed.behavior().apply(trace);
            node.actor(
                    trace.id(),
                    Protocol.class,
                    place == Place.WARM ? Behaviors.intercept(WarmingUp::new, behavior) : behavior);
        } else {
            node.actor(trace.id(), Object.class, classicProps(trace));
        }
    }

    Props router(Swell swell, Trace trace) {
        return isTyped()
                ? Adapter.props(() -> swell.router(trace.id(), Protocol.class))
                : swell.routerProps(trace.id());
    }

    private Props classicProps(Trace trace) {
        return ((Classic) subject).props().apply(trace);
    }
}
