package io.swell.controller.nodes.providers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.machines.ProviderAnswer.Method;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.input.DurationText;
import io.swell.shared.text.Failures;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the provider of one pool: one method at a time, on a thread of its own, each within {@code call-timeout}. Every request
 * gets an answer, even if the provider never returns. It outlives a restart of the controller, whose calls thus stay in order.
 */
public final class ProviderActor extends AbstractBehavior<ProviderActor.Command> {

    /** Everything it accepts. */
    public sealed interface Command {}

    /**
     * Makes the calls, and then lists the pool.
     *
     * @param pool its present settings
     */
    public record Request(Call call, NodePoolConfig pool, Consumer<ProviderAnswer> then) implements Command {}

    private record Returned(Step step, @Nullable NodeListing listing) implements Command {}

    private record Failed(Step step, String cause) implements Command {}

    private record TimedOut(Step step) implements Command {}

    private interface Change {
        void make() throws Exception;
    }

    /** @param change null for the listing */
    private record Step(
            long number, Method method, @Nullable Change change) {}

    private final TimerScheduler<Command> timers;
    private final NodeProvider provider;
    private final ExecutorService thread;
    private final Queue<Request> requests = new ArrayDeque<>();
    /** Of the first request; the first one runs. */
    private final Queue<Step> steps = new ArrayDeque<>();

    private final Map<Method, String> failures = new EnumMap<>(Method.class);
    private @Nullable Future<?> running;
    private long numbered;
    private NodePoolConfig pool;

    /** The size of nodes that the provider knows. Only its thread uses it. */
    private ResourceAmounts told;

    /** Closes the provider when it ends. */
    public static Behavior<Command> create(NodePoolConfig pool, NodeProvider provider) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ProviderActor(context, timers, pool, provider)));
    }

    private ProviderActor(
            ActorContext<Command> context, TimerScheduler<Command> timers, NodePoolConfig pool, NodeProvider provider) {
        super(context);
        this.timers = timers;
        this.pool = pool;
        this.told = pool.resources();
        this.provider = provider;
        this.thread = Executors.newSingleThreadExecutor(task -> {
            Thread calling = new Thread(task, "swell-pool-" + pool.name());
            calling.setDaemon(true);
            return calling;
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Request.class, this::onRequest)
                .onMessage(Returned.class, ended -> isRunning(ended.step()), ended -> next(ended.listing()))
                .onMessage(Failed.class, ended -> isRunning(ended.step()), this::onFailed)
                .onMessage(TimedOut.class, ended -> isRunning(ended.step()), this::onTimedOut)
                .onMessage(Command.class, late -> this)
                .onSignal(PostStop.class, stopped -> onStop())
                .build();
    }

    private boolean isRunning(Step step) {
        return step.equals(steps.peek());
    }

    private Behavior<Command> onRequest(Request request) {
        requests.add(request);
        if (requests.size() == 1) {
            begin(request);
        }
        return this;
    }

    private void begin(Request request) {
        Call call = request.call();
        pool = request.pool();
        ResourceAmounts size = pool.resources();
        call.growTo().ifPresent(count -> add(Method.GROW, () -> grow(count, size)));
        call.cancelTo().ifPresent(count -> add(Method.CANCEL, () -> provider.cancelOrders(count)));
        call.remove().forEach(id -> add(Method.REMOVE, () -> provider.remove(id)));
        call.protect().forEach((id, busy) -> add(Method.PROTECT, () -> provider.protect(id, busy)));
        add(Method.LIST, null);
        run(steps.element());
    }

    private void add(Method method, @Nullable Change change) {
        steps.add(new Step(numbered++, method, change));
    }

    private void run(Step step) {
        ActorRef<Command> self = getContext().getSelf();
        timers.startSingleTimer(TimedOut.class, new TimedOut(step), pool.callTimeout());
        running = thread.submit(() -> self.tell(call(step)));
    }

    /** Runs on the provider's thread. */
    private void grow(int count, ResourceAmounts size) throws Exception {
        if (!size.equals(told)) {
            provider.resourcesChanged(size);
            told = size;
        }
        provider.growTo(count);
    }

    /** Runs on the provider's thread. */
    private Command call(Step step) {
        try {
            Change change = step.change();
            if (change == null) {
                return new Returned(step, Objects.requireNonNull(provider.list(), "list() returned null"));
            }
            change.make();
            return new Returned(step, null);
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            return new Failed(step, Failures.rootCause(e));
        }
    }

    private Behavior<Command> onFailed(Failed failed) {
        failures.putIfAbsent(failed.step().method(), failed.cause());
        return next(null);
    }

    /** Further calls of that method are left for the next request: each might take as long. */
    private Behavior<Command> onTimedOut(TimedOut late) {
        Step step = late.step();
        Objects.requireNonNull(running).cancel(true);
        failures.putIfAbsent(step.method(), "no answer within call-timeout, " + DurationText.of(pool.callTimeout()));
        steps.removeIf(other -> other.method() == step.method() && !other.equals(step));
        return next(null);
    }

    private Behavior<Command> next(@Nullable NodeListing listing) {
        timers.cancel(TimedOut.class);
        steps.remove();
        if (!steps.isEmpty()) {
            run(steps.element());
            return this;
        }
        requests.remove()
                .then()
                .accept(new ProviderAnswer(pool.name(), Optional.ofNullable(listing), Map.copyOf(failures)));
        failures.clear();
        if (!requests.isEmpty()) {
            begin(requests.element());
        }
        return this;
    }

    private Behavior<Command> onStop() {
        thread.shutdownNow();
        provider.close();
        return this;
    }
}
