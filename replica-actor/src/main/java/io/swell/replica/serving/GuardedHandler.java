package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CallingThread;
import io.swell.replica.context.CurrentReplica;
import io.swell.replica.context.InterceptedRequest;
import io.swell.replica.context.SpawningContext;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.routees.AskingHandler;
import io.swell.replica.routees.HostedActor;
import io.swell.replica.routees.RouteeHandler;
import io.swell.replica.streams.StreamTypes;
import io.swell.replica.threads.SpareThreads;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.MethodCall;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.timer.SameThread;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls user code safely: everything it throws, including errors, becomes an outcome, and it is stopped at most once.
 * The returned stages never fail.
 */
public final class GuardedHandler {

    /** The outcome of a call: a value, a failure, or neither if user code answered null. */
    public record Outcome(@Nullable Object value, @Nullable Throwable failure) {}

    private static final String NO_SERVICE =
            "it has a handler and no methods; call it through a handle, or without a method";

    private static final Outcome NOTHING = new Outcome(null, null);

    private final ActorRef<?> replica;
    private final RequestHandler<Object, Object> handler;
    private final Optional<RequestHandlerFactory> factory;
    private final CallingThread thread;
    private final JsonCalls jsonCalls;
    private final Consumer<Config> reconfigured;
    private final ActorSystem<?> system;
    private boolean stopCalled;

    /** A request of the wrong class fails with a {@code ClassCastException}. */
    @SuppressWarnings("unchecked")
    public GuardedHandler(
            ActorRef<?> replica,
            RequestHandler<?, ?> handler,
            Optional<RequestHandlerFactory> factory,
            CallingThread thread,
            JsonCalls jsonCalls,
            Consumer<Config> reconfigured) {
        this.replica = replica;
        this.handler = (RequestHandler<Object, Object>) handler;
        this.factory = factory;
        this.thread = thread;
        this.jsonCalls = jsonCalls;
        this.system = jsonCalls.system();
        this.reconfigured = reconfigured;
    }

    /** Runs the handler's constructor or factory on this thread. */
    public static GuardedHandler create(
            String name, HandlerFactories factories, SpawningContext context, ActorRef<?> replica, CallingThread thread)
            throws Exception {
        Optional<RequestHandlerFactory> registered =
                factories.registered(context.replica().deployment());
        return new GuardedHandler(
                replica,
                thread.call(() -> CurrentReplica.call(replica, () -> factories.create(name, context))),
                registered,
                thread,
                new JsonCalls(
                        context.system(),
                        created -> factories.typesOf(context.replica().deployment(), name, created)),
                context.latestConfig()::set);
    }

    /** Name of the handler's class. The JVM gives lambdas a name that says no more than which class contains them. */
    String className() {
        String name = userObject().getClass().getName();
        int lambda = name.indexOf("$$Lambda");
        return lambda < 0 ? name : name.substring(0, lambda) + " (lambda)";
    }

    private Object userObject() {
        return handler instanceof MethodHandler service ? service.service() : handler;
    }

    public CompletionStage<Outcome> start(ReplicaContext context) {
        return guard("start", () -> handler.start(context));
    }

    CompletableFuture<Outcome> handle(Callable<Object> request, ActiveRequest context) {
        CompletableFuture<Outcome> outcome = guard("handle", () -> context.run(() -> answer(request.call(), context)));
        context.step().endsWith(outcome, GuardedHandler::problem);
        return outcome;
    }

    private @Nullable CompletionStage<?> answer(Object request, ActiveRequest context) throws Exception {
        if (handler instanceof MethodHandler || (isRoutee() && !context.isCall())) {
            // Both run the interceptors themselves.
            return handler.handle(request, context);
        } else if (request instanceof StreamCall call) {
            return stream(call, context);
        } else if (request instanceof JsonMethodCall) {
            return CompletableFuture.completedFuture(JsonCall.Reply.unknownMethod(NO_SERVICE));
        } else if (request instanceof MethodCall) {
            throw new UnreadableRequest(NO_SERVICE);
        }
        return request instanceof JsonCall call
                ? jsonCalls.answer(call, handler, context)
                : InterceptedRequest.handle(handler, request, context);
    }

    private @Nullable CompletionStage<?> stream(StreamCall call, RequestContext context) throws Exception {
        DeclaredType any = PayloadFormat.get(system).any();
        Object request;
        try {
            request = Objects.requireNonNull(call.request().as(any));
        } catch (NotSerializableException e) {
            throw new UnreadableRequest(e);
        }
        CompletionStage<Object> answer = InterceptedRequest.handle(handler, request, context);
        return answer == null
                ? null
                : answer.thenApplyAsync(
                        it -> new OutgoingStream(StreamTypes.publisherOf(it, system), any, Thrown::of),
                        SameThread.INSTANCE);
    }

    private static @Nullable String problem(Outcome outcome) {
        return outcome.failure() == null ? null : Failures.rootCause(outcome.failure());
    }

    /** Runs the code of streams. To be asked for on the replica's thread. */
    Executor streamThreads() {
        return CurrentReplica.executor(
                replica,
                handler instanceof MethodHandler methods ? methods.streamThreads() : SpareThreads.ofThisThread());
    }

    /** The work of a handler that brings its own. */
    public Optional<Work> ownWork(Work.Site site) {
        return handler instanceof Work.Source source ? Optional.of(source.work(site)) : Optional.empty();
    }

    /** Null if the handler is no actor. */
    public @Nullable HostedActor<?> asActor() {
        return handler instanceof AskingHandler asking ? asking.actor() : null;
    }

    /** Whether it takes the messages of routers. */
    void noteStaying(Class<?> message) {
        if ((Object) handler instanceof RouteeHandler<?> routee) {
            routee.noteStaying(message);
        }
    }

    void noteBroadcast() {
        if ((Object) handler instanceof RouteeHandler<?> routee) {
            routee.noteBroadcast();
        }
    }

    public CompletionStage<Void> leaveGroups() {
        return (Object) handler instanceof RouteeHandler<?> routee
                ? routee.leaveGroups()
                : CompletableFuture.completedFuture(null);
    }

    public boolean isRoutee() {
        return (Object) handler instanceof RouteeHandler<?>;
    }

    public boolean isOfLocalPool() {
        return (Object) handler instanceof RouteeHandler<?> routee
                && routee.actor().isOfLocalPool();
    }

    public RouteeTraits routeeTraits() {
        return (Object) handler instanceof RouteeHandler<?> routee ? routee.traits() : RouteeTraits.PLAIN;
    }

    /** Whether the handler has a health check. */
    public boolean hasCheck() {
        if (handler instanceof MethodHandler methods) {
            return methods.hasCheck();
        }
        try {
            return handler.getClass().getMethod("check").getDeclaringClass() != RequestHandler.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    public boolean isReconfigurable() {
        return userObject() instanceof Reconfigurable;
    }

    /** Has ended when it returns. */
    public Outcome reconfigure(String handlerConfig) {
        return guard("reconfigure", () -> {
                    Config config = ConfigFactory.parseString(handlerConfig).resolve();
                    ((Reconfigurable) userObject()).reconfigure(config);
                    reconfigured.accept(config);
                    return CompletableFuture.completedFuture(null);
                })
                .join();
    }

    public CompletionStage<Outcome> check() {
        return guard("check", handler::check);
    }

    /** Completes at once if it was called before. */
    public CompletionStage<Outcome> stop() {
        if (stopCalled) {
            return CompletableFuture.completedFuture(NOTHING);
        }
        stopCalled = true;
        return guard("stop", handler::stop).thenApply(this::close);
    }

    /** A failure of the handler's own {@code stop} comes first. */
    private Outcome close(Outcome stopped) {
        try {
            if (factory.isPresent()) {
                factory.get().close(handler);
            }
            return stopped;
        } catch (Throwable e) {
            return stopped.failure() == null ? new Outcome(null, e) : stopped;
        }
    }

    /**
     * A custom stage may break its contract: it may complete twice or refuse listeners. {@code whenComplete} is not
     * used because it wraps a failure and calls its {@code getMessage}, which may throw.
     */
    private CompletableFuture<Outcome> guard(String method, Callable<? extends @Nullable CompletionStage<?>> call) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        try {
            thread.call(() -> {
                CompletionStage<?> stage = CurrentReplica.call(replica, call);
                if (stage == null) {
                    throw new NullPointerException("the handler's " + method + " returned null instead of a stage");
                }
                return stage.handleAsync(
                        (value, failure) -> outcome.complete(new Outcome(value, failure)), SameThread.INSTANCE);
            });
        } catch (Throwable e) {
            outcome.complete(new Outcome(null, e));
        }
        return outcome;
    }
}
