package io.swell.handle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.HandleLink;
import io.swell.handle.actor.HandleThreads;
import io.swell.handle.calls.Answer;
import io.swell.handle.calls.InterceptedCall;
import io.swell.handle.calls.SentCall;
import io.swell.handle.calls.StreamFormat;
import io.swell.handle.intake.Intake;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.MethodCall;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.trace.Baggage;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.CallOrigin;
import io.swell.shared.trace.Interceptors;
import io.swell.shared.trace.NestedCall;
import io.swell.shared.trace.ParentRequest;
import io.swell.shared.trace.ThreadContext;
import io.swell.shared.trace.Tracing;
import io.swell.shared.transport.StreamReader;
import java.io.NotSerializableException;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a deployment. Thread-safe.
 *
 * <p>Every call completes, exceptionally with a {@link RequestFailure} if user code did not answer. Code that callers
 * chain to it runs on the system's default dispatcher.
 *
 * <p>A caller that no longer needs the response cancels the request by completing the future itself: {@code
 * call(…).toCompletableFuture()} and then {@code cancel}, {@code orTimeout}, {@code completeOnTimeout} or the like, on
 * that future and not on one that depends on it. A request that has not begun never begins; the handler of a running
 * one is told, see {@code RequestContext.isAbandoned}.
 *
 * <p>A call that a handler makes has the deadline and the priority of its request, and is cancelled with it, unless it is
 * {@linkplain CallOptions#detached detached}.
 *
 * <p>A handle uses some memory until it is closed.
 *
 * @param <Req> type of the requests
 * @param <Res> type of the responses
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class DeploymentHandle<Req, Res> implements AutoCloseable {

    /** Longest timeout, since Akka refuses timers of years. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(30);

    private static final Tracing TRACING = Tracing.ofProcess();

    private final DeploymentId deployment;
    private final HandleLink link;
    private final Intake intake;
    private final AtomicInteger open = new AtomicInteger();
    private final Class<Res> responseType;
    private final Duration defaultTimeout;
    private final List<CallInterceptor> interceptors;

    /**
     * A handle.
     *
     * @param handle a {@link HandleActor} of the deployment
     * @param defaultTimeout for calls without a timeout; positive
     * @hidden
     */
    public DeploymentHandle(
            DeploymentId deployment,
            ActorRef<HandleCommand> handle,
            ActorSystem<?> system,
            Class<Res> responseType,
            Duration defaultTimeout) {
        this(deployment, () -> handle, system, responseType, defaultTimeout);
    }

    /**
     * A handle that can release its memory while it is idle.
     *
     * @param newActor spawns a {@link HandleActor} of the deployment; called now, and by the first call after each
     *     release
     * @param defaultTimeout for calls without a timeout; positive
     * @hidden
     */
    public DeploymentHandle(
            DeploymentId deployment,
            Supplier<ActorRef<HandleCommand>> newActor,
            ActorSystem<?> system,
            Class<Res> responseType,
            Duration defaultTimeout) {
        this(deployment, new HandleLink(null, system, newActor), responseType, defaultTimeout);
    }

    /**
     * A handle that stays valid when its node replaces its actor system.
     *
     * @param newActor spawns a {@link HandleActor} in the node's current system
     * @hidden
     */
    public DeploymentHandle(
            DeploymentId deployment,
            Supplier<ActorRef<HandleCommand>> newActor,
            LastingNode node,
            Class<Res> responseType,
            Duration defaultTimeout) {
        this(deployment, new HandleLink(node, node.system(), newActor), responseType, defaultTimeout);
    }

    private DeploymentHandle(
            DeploymentId deployment, HandleLink link, Class<Res> responseType, Duration defaultTimeout) {
        this.deployment = deployment;
        this.link = link;
        this.intake = new Intake(deployment, link, Intake::ofHandles);
        this.responseType = boxed(responseType);
        PayloadFormat.get(link.system()).declare(responseType);
        this.defaultTimeout = checked(defaultTimeout);
        this.interceptors = Interceptors.get(link.system()).of(CallInterceptor.class);
    }

    public DeploymentId deployment() {
        return deployment;
    }

    /**
     * Its way to its actor.
     *
     * @hidden
     */
    public HandleLink link() {
        return link;
    }

    /** Calls the deployment with the configured timeout. */
    public CompletionStage<Res> call(Req request) {
        return call(request, defaultTimeout);
    }

    /**
     * Calls the deployment.
     *
     * @param timeout positive; at most 30 days
     */
    public CompletionStage<Res> call(Req request, Duration timeout) {
        return call(request, timeout, CallContext.ofCall(), CallOptions.defaults(), responseType);
    }

    /**
     * Calls the deployment, with a name for the request that appears in failures and that the handler gets and passes on.
     *
     * @param timeout as above
     * @param requestId 1 to 128 visible ASCII characters without spaces; need not be unique
     */
    public CompletionStage<Res> call(Req request, Duration timeout, String requestId) {
        return call(request, timeout, CallContext.ofCall(requestId), CallOptions.defaults(), responseType);
    }

    /** Calls the deployment with options, such as a priority. */
    public CompletionStage<Res> call(CallOptions options, Req request) {
        return call(request, timeoutOf(options), contextOf(options), options, responseType);
    }

    /**
     * Calls a handler that answers with a {@code Stream}, a publisher or a {@code Source} of this handle's responses. Each subscriber
     * makes a call of its own, which keeps its slot until the stream ends. Timeout and retries apply until the handler has
     * answered. Errors are {@link RequestFailure}s. Subscribers run on the system's default dispatcher.
     */
    public Flow.Publisher<Res> stream(Req request) {
        return stream(CallOptions.defaults(), request);
    }

    /** The same with options. */
    public Flow.Publisher<Res> stream(CallOptions options, Req request) {
        DeclaredType any = PayloadFormat.get(link.system()).any();
        StreamCall call = new StreamCall(any.of(Objects.requireNonNull(request, "a request must not be null")));
        return stream(options, call, new StreamFormat.Content<Res>() {
            @Override
            public Res element(TypedValue element) throws NotSerializableException {
                return typed(Objects.requireNonNull(element.as(any)), "", responseType);
            }

            @Override
            public Throwable error(@Nullable Object response, @Nullable Throwable failure) {
                return failure != null ? failure : new IllegalStateException("not a part of a stream: " + response);
            }
        });
    }

    /**
     * Sends a request whose response opens a stream.
     *
     * @hidden
     */
    public <T> Flow.Publisher<T> stream(CallOptions options, Object request, StreamFormat.Content<T> content) {
        Supplier<CompletableFuture<Object>> calls = prepare(options, request);
        return subscriber -> {
            Objects.requireNonNull(subscriber, "a subscriber must not be null");
            read(calls.get(), content, subscriber);
        };
    }

    /**
     * A call that is made later, each time it is asked for. Its context and its interceptors are those of this thread, since libraries
     * subscribe on threads of their own.
     *
     * @hidden
     */
    public Supplier<CompletableFuture<Object>> prepare(CallOptions options, Object request) {
        Duration timeout = checked(timeoutOf(options));
        CallOrigin origin = CallOrigin.ofThread();
        Function<CallContext, CompletableFuture<Object>> sender = context -> send(
                request,
                timeout,
                context,
                options,
                Object.class,
                ParentRequest.current() == null ? origin : CallOrigin.ofThread());
        CallContext context = contextOf(options);
        if (interceptors.isEmpty()) {
            return () -> sender.apply(context);
        }
        InterceptedCall call = intercept(request, context);
        return () -> call.send(sender);
    }

    /**
     * Reads the stream that a call of this handle opens.
     *
     * @hidden
     */
    public <T> void read(
            CompletableFuture<?> call, StreamFormat.Content<T> content, Flow.Subscriber<? super T> subscriber) {
        StreamFormat<T> format = call instanceof Answer<?> answer
                ? new StreamFormat<>(deployment, answer.requestId(), content, answer.intercepted())
                : new StreamFormat<>(deployment, "", content, null);
        if (link.isPaused()) {
            ThreadContext thread = ThreadContext.current();
            var _ = link.resumed()
                    .thenRun(() -> thread.run(() -> StreamReader.start(link.system(), call, format, subscriber)));
        } else {
            StreamReader.start(link.system(), call, format, subscriber);
        }
    }

    /**
     * Cancels a call of this handle, or the stream that it has opened and that has no reader.
     *
     * @hidden
     */
    public void discard(CompletableFuture<?> call) {
        if (!call.cancel(false) && !call.isCompletedExceptionally() && call.join() instanceof StreamCall.Opened) {
            StreamReader.discard(call.join(), link.system());
            InterceptedCall intercepted = call instanceof Answer<?> answer ? answer.intercepted() : null;
            if (intercepted != null) {
                intercepted.endStream(false);
            }
        }
    }

    /**
     * Counts a request as load before it can be sent, such as an upload that waits for memory.
     *
     * @return ends the counting; to be run once
     * @hidden
     */
    public Runnable countAsWaiting() {
        ActorRef<HandleCommand> handle = link.actor();
        handle.tell(HandleActor.Outside.BEGINS);
        return () -> handle.tell(HandleActor.Outside.ENDS);
    }

    private Duration timeoutOf(CallOptions options) {
        return Objects.requireNonNullElse(options.timeout, defaultTimeout);
    }

    private static CallContext contextOf(CallOptions options) {
        CallContext context = options.requestId == null ? CallContext.ofCall() : CallContext.ofCall(options.requestId);
        return options.baggage.isEmpty()
                ? context
                : context.withBaggage(Baggage.merged(context.baggage(), options.baggage));
    }

    private <T> CompletionStage<T> call(
            Object request, Duration timeout, CallContext context, CallOptions options, Class<T> expected) {
        Objects.requireNonNull(request, "a request must not be null");
        Duration longest = checked(timeout);
        CallOrigin origin = options.origin == null ? CallOrigin.ofThread() : options.origin;
        return interceptors.isEmpty()
                ? send(request, longest, context, options, expected, origin)
                : intercept(request, context)
                        .send(changed -> send(request, longest, changed, options, expected, origin));
    }

    private InterceptedCall intercept(Object request, CallContext context) {
        return InterceptedCall.run(interceptors, deployment, context.withMethod(MethodCall.methodOf(request)));
    }

    /** @param origin of the user code that makes the call; null if that is not known */
    private <T> CompletableFuture<T> send(
            Object request,
            Duration timeout,
            CallContext context,
            CallOptions options,
            Class<T> expected,
            @Nullable CallOrigin origin) {
        ParentRequest parent = options.isDetached ? null : ParentRequest.of(origin);
        Duration wait = parent == null ? timeout : Collections.min(List.of(timeout, parent.remaining()));
        if (link.isClosed()) {
            return failed(new RequestOutcome.NotRunning(deployment, "its handle was closed"), context);
        }
        if (parent != null && parent.isAbandoned()) {
            return failed(new RequestOutcome.Cancelled(deployment, false), context);
        }
        Runnable release = intake.isDue() ? intake.measure(request) : Intake.UNCOUNTED;
        if (release == null) {
            return failed(intake.refusal(), context);
        }
        NestedCall nested = link.nest(origin, deployment, options.isDetached);
        CallChain inherited = nested == null ? CallChain.NONE : nested.chain();
        CallChain chain = options.priority == null ? inherited : inherited.withPriority(options.priority.level());
        Tracing.Step step = TRACING.call(deployment, context.withMethod(MethodCall.methodOf(request)));
        SentCall.Message message = (left, replyTo, ticket) -> {
            HandleCommand.Call call = new HandleCommand.Call(
                    request,
                    Optional.of(left),
                    replyTo,
                    ticket,
                    step.context(),
                    chain,
                    options.isIdempotent,
                    options.key);
            return nested == null ? call : new HandleActor.Nested(call, nested);
        };
        SentCall sent;
        // Many calls cost less if the handle's actor takes them together. A large request may take long to encode.
        boolean isAlone = open.getAndIncrement() == 0 && !intake.hasMetLarge();
        try {
            sent = new SentCall(deployment, link, message, options.isIdempotent, wait, isAlone);
        } catch (RuntimeException noSystem) {
            open.decrementAndGet();
            release.run();
            throw noSystem;
        }
        CompletionStage<RequestOutcome> outcome = sent.outcome();
        Runnable cancel = sent::cancel;
        Answer<T> answer = new Answer<>(context.requestId(), cancel);
        if (parent != null) {
            parent.adopt(answer, cancel);
        }
        step.endsWith(outcome, DeploymentHandle::problem);
        outcome.whenCompleteAsync(
                (arrived, error) -> {
                    open.decrementAndGet();
                    release.run();
                    step.context()
                            .thread()
                            .run(() -> StreamReader.discard(
                                    answer.arrive(() -> response(arrived, error, context.requestId(), expected)),
                                    link.system()));
                },
                code -> HandleThreads.runAfterTurn(code, HandleThreads.threadsOf(link.system())));
        return answer;
    }

    private <T> CompletableFuture<T> failed(RequestOutcome.Failure why, CallContext context) {
        return CompletableFuture.failedFuture(new RequestFailure(why, context.requestId()));
    }

    /** Accepts no more calls. Those under way are answered. */
    @Override
    public void close() {
        link.close();
    }

    /** Releases the handle's memory until the next call. Calls under way are answered. */
    public void rest() {
        link.rest();
    }

    /**
     * Releases the handle's memory when this actor of the same process has ended. If others use the handle too, their
     * next call starts it again.
     *
     * @hidden
     */
    public void restWith(ActorRef<?> owner) {
        if (!link.isPaused()) {
            link.belongTo(owner);
            link.actor().tell(new HandleActor.EndWith(owner, link::disown));
        }
    }

    private static @Nullable String problem(RequestOutcome outcome) {
        return outcome instanceof RequestOutcome.Failure failure ? failure.message() : null;
    }

    private <T> T response(
            @Nullable RequestOutcome outcome, @Nullable Throwable error, String requestId, Class<T> expected) {
        if (outcome instanceof RequestOutcome.Completed completed) {
            return typed(completed.response(), requestId, expected);
        }
        if (outcome instanceof RequestOutcome.Failure failure) {
            throw new RequestFailure(failure, requestId);
        }
        throw new RequestFailure(
                new RequestOutcome.NotRunning(
                        deployment,
                        error instanceof TimeoutException
                                ? "its handle has stopped or does not answer"
                                : "its handle cannot be asked: " + error),
                requestId);
    }

    private <T> T typed(Object response, String requestId, Class<T> expected) {
        if (!expected.isInstance(response)) {
            throw new RequestFailure(
                    new RequestOutcome.HandlerFailed(
                            deployment,
                            ClassCastException.class.getName(),
                            "it answered with " + response.getClass().getName() + ", its caller expects "
                                    + expected.getName()),
                    requestId);
        }
        return expected.cast(response);
    }

    /** {@code Integer.class} for {@code int.class}, since responses are objects. */
    @SuppressWarnings("unchecked") // both have the type Class<Integer>
    private static <T> Class<T> boxed(Class<T> type) {
        return (Class<T>) MethodType.methodType(type).wrap().returnType();
    }

    private static Duration checked(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout must be positive, was: " + timeout);
        }
        return timeout.compareTo(LONGEST_TIMEOUT) > 0 ? LONGEST_TIMEOUT : timeout;
    }
}
