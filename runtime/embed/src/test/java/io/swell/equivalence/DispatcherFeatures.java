package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.onAsk;
import static io.swell.equivalence.Feature.props;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Feature.setup;

import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Akka's chapters on dispatchers. */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class DispatcherFeatures {

    static final String SETTINGS = """
            files-dispatcher { type = Dispatcher, executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 2 }
            pinned-dispatcher { type = PinnedDispatcher, executor = thread-pool-executor, thread-pool-executor.allow-core-timeout = off }
            """;

    private DispatcherFeatures() {}

    /** A thread has the name of its dispatcher. */
    private static String dispatcher() {
        return Stream.of("files-dispatcher", "pinned-dispatcher", "default-dispatcher", "default-blocking-io", "swell")
                .filter(Thread.currentThread().getName()::contains)
                .findFirst()
                .orElseGet(Thread.currentThread()::getName);
    }

    private static Props namingClassic(Trace trace) {
        return props(trace, (actor, message, same) -> reply(actor, dispatcher()));
    }

    private static Behavior<Object> namingTyped() {
        return onAsk(ask -> ask.answer(dispatcher()));
    }

    static Feature runsOnTheDispatcherOfItsProps() {
        return classic(trace -> namingClassic(trace).withDispatcher("files-dispatcher"))
                .whenSent("a", "b")
                .shows("caller: files-dispatcher", "caller: files-dispatcher");
    }

    static Feature runsFuturesOnItsDispatcher() {
        return classic(trace -> props(
                                trace,
                                (actor, message, same) -> actor.getContext()
                                        .getDispatcher()
                                        .execute(() -> trace.note("future", dispatcher())))
                        .withDispatcher("files-dispatcher"))
                .whenSent("a")
                .shows("future: files-dispatcher");
    }

    static Feature isPinnedToOneThread() {
        return classic(trace -> {
                    Set<Thread> threads = ConcurrentHashMap.newKeySet();
                    return props(trace, (actor, message, same) -> {
                                threads.add(Thread.currentThread());
                                reply(actor, threads.size() + " of " + dispatcher());
                            })
                            .withDispatcher("pinned-dispatcher");
                })
                .when(caller -> {
                    for (int i = 0; i < 10; i++) {
                        caller.ask("a");
                    }
                    caller.send("b");
                })
                .shows("caller: 1 of pinned-dispatcher");
    }

    static Feature runsOnTheDefaultDispatcher() {
        return classic(DispatcherFeatures::namingClassic)
                .whenSent("a")
                .shows("caller: default-dispatcher")
                .butInLocalPool(PoolDifference.DISPATCHER, "caller: swell")
                .butWithSwell(Difference.DISPATCHER, "caller: swell")
                .orOnceQuick("caller: default-dispatcher");
    }

    static Feature runsOnTheDispatcherOfATypedPoolsRoutees() {
        return Feature.typed(trace -> namingTyped())
                .inTypedPool(pool -> pool.withRouteeProps(DispatcherSelector.fromConfig("files-dispatcher")))
                .whenSent("a")
                .shows("caller: files-dispatcher")
                .butWithSwell(Difference.DISPATCHER, "caller: swell")
                .orOnceQuick("caller: default-dispatcher");
    }

    static Feature leavesAClassicChildOnTheDefaultDispatcher() {
        return reacting((actor, message, trace) ->
                        actor.getContext().actorOf(namingClassic(trace)).forward(message, actor.getContext()))
                .whenSent("a")
                .shows("caller: default-dispatcher");
    }

    static Feature choosesTheDispatchersOfTypedChildren() {
        return setup((context, trace) -> onAsk(ask -> {
                    context.spawnAnonymous(
                                    namingTyped(),
                                    ask.is("blocking")
                                            ? DispatcherSelector.blocking()
                                            : DispatcherSelector.defaultDispatcher())
                            .tell(ask);
                    return Behaviors.same();
                }))
                .when(caller -> {
                    caller.note(caller.ask("blocking"));
                    caller.note(caller.ask("default"));
                })
                .shows("script: default-blocking-io", "script: default-dispatcher");
    }

    static Feature hasTheClassLoaderOfItsSystem() {
        return reacting((actor, message, trace) -> reply(
                        actor,
                        Thread.currentThread().getContextClassLoader()
                                == ((ExtendedActorSystem) actor.getContext().getSystem())
                                        .dynamicAccess()
                                        .classLoader()))
                .whenSent("a")
                .shows("caller: true");
    }
}
