package io.swell.service.running;

import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.TryAgain;
import io.swell.replica.context.InterceptedRequest;
import io.swell.replica.context.WorkContext;
import io.swell.replica.processors.CallWaits;
import io.swell.replica.serving.MethodHandler;
import io.swell.replica.streams.StreamTypes;
import io.swell.service.HealthCheck;
import io.swell.service.ServiceMethod;
import io.swell.service.returns.ReturnAdapter;
import io.swell.shared.json.JsonParameters;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.UnreadableRequest;
import io.swell.shared.protocol.service.JsonMethodCall;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import io.swell.shared.text.ShortText;
import io.swell.shared.transport.OutgoingStream;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** The handler of a service's replica: calls the method that a request names. */
final class ServiceHandler implements MethodHandler {

    /** Makes the response to one call, in the form that its caller used. */
    interface Responses {
        Object returned(@Nullable Object value) throws NotSerializableException;

        OutgoingStream stream(Flow.Publisher<?> publisher);

        Object threw(Throwable thrown, ExceptionRules.Answered answer) throws NotSerializableException;

        /** For an exception that is no answer. */
        Thrown failed(Throwable failure);
    }

    private record ToClient(MethodFormat method, ArgumentCopies copies) implements Responses {
        @Override
        public Object returned(@Nullable Object value) throws NotSerializableException {
            return method.returned(value, copies);
        }

        @Override
        public OutgoingStream stream(Flow.Publisher<?> publisher) {
            return method.stream(publisher);
        }

        @Override
        public Object threw(Throwable thrown, ExceptionRules.Answered answer) throws NotSerializableException {
            return method.threw(thrown, copies);
        }

        @Override
        public Thrown failed(Throwable failure) {
            return method.failed(failure);
        }
    }

    private static final int LONGEST_NAME = 128;

    private final ServiceFormat format;
    private final Object service;
    private final AutoCloseable closing;
    private final ReplicaContext replica;
    private final MethodThreads threads;
    private final Map<MethodFormat, MethodJson> inJson = new ConcurrentHashMap<>();

    ServiceHandler(ServiceFormat format, Object service, AutoCloseable closing, ReplicaContext replica) {
        this.format = format;
        this.service = service;
        this.closing = closing;
        this.replica = replica;
        this.threads = new MethodThreads(replica);
    }

    @Override
    public Object service() {
        return service;
    }

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) throws UnreadableRequest {
        if (request instanceof ServiceCall call) {
            return fromClient(call, context);
        } else if (request instanceof JsonMethodCall named) {
            MethodFormat method = format.method(named.method());
            return method == null ? unknown(hasNo(named.method())) : fromJson(method, named.call(), context);
        } else if (request.equals(JsonCall.DESCRIPTION)) {
            List<ServiceMethod> methods =
                    format.methods().stream().map(MethodFormat::method).toList();
            return CompletableFuture.completedFuture(ServiceSchemas.of(methods, PayloadJson.get(replica.system()))
                    .asReply());
        } else if (request instanceof JsonCall call) {
            return format.methods().size() == 1
                    ? fromJson(format.methods().iterator().next(), call, context)
                    : unknown("it is a service; name one of its methods: " + format.names());
        }
        throw new UnreadableRequest(
                "it is a service with the methods " + format.names() + "; call it through Swell.client, not a handle");
    }

    /** A method that this version lacks is declined: during an upgrade another replica may have it. */
    private CompletionStage<Object> fromClient(ServiceCall call, RequestContext context) throws UnreadableRequest {
        MethodFormat method = format.method(call.method());
        if (method == null) {
            throw new TryAgain(hasNo(call.method()));
        }
        int expected = method.method().parameters().size();
        if (call.arguments().size() != expected) {
            throw new TryAgain("its method %s takes %d arguments, not %d"
                    .formatted(call.method(), expected, call.arguments().size()));
        }
        try {
            @Nullable Object[] arguments = method.arguments(call);
            return run(method, arguments, new ToClient(method, method.copiesIn(call, arguments)), context);
        } catch (NotSerializableException e) {
            throw new UnreadableRequest(e);
        }
    }

    private CompletionStage<Object> fromJson(MethodFormat method, JsonCall call, RequestContext context) {
        MethodJson json = inJson.computeIfAbsent(method, it -> new MethodJson(it, replica.system()));
        if (call.equals(JsonCall.EXAMPLES)) {
            return CompletableFuture.completedFuture(json.examples());
        } else if (method.method().kind() == ServiceMethod.Kind.STREAM && !call.readsStreams()) {
            return CompletableFuture.completedFuture(
                    JsonCall.Reply.refused(400, method.method() + " returns a stream, " + JsonCall.NO_STREAMS));
        }
        JsonParameters.Read read = json.read(call, service);
        return read.refusal() != null
                ? CompletableFuture.completedFuture(read.refusal())
                : run(method, read.arguments(), json.responsesTo(call), context);
    }

    /** The caller's handle tries other replicas, and keeps this answer if all give it. */
    private static CompletionStage<Object> unknown(String why) {
        return CompletableFuture.completedFuture(JsonCall.Reply.unknownMethod(why));
    }

    private String hasNo(String method) {
        return "it has no method " + ShortText.of(method, LONGEST_NAME) + "; its methods are " + format.names();
    }

    private CompletionStage<Object> run(
            MethodFormat method, @Nullable Object[] arguments, Responses responses, RequestContext context) {
        Invocation invocation = new Invocation(method, arguments, responses, context);
        if (method.method().kind() != ServiceMethod.Kind.ASYNC) {
            invocation.awaitsThread();
            long handedNanos = System.nanoTime();
            threads.execute(() -> {
                invocation.gotThreadAfter(System.nanoTime() - handedNanos);
                context.within(() -> invocation.runUnless(context.isAbandoned()));
            });
        } else {
            invocation.run();
        }
        return invocation.response;
    }

    /** One call of a method. */
    private final class Invocation implements ReturnAdapter.Answering {

        private final CompletableFuture<Object> response = new CompletableFuture<>();
        private final MethodFormat method;
        private final @Nullable Object[] arguments;
        private final Responses responses;
        private final RequestContext request;

        /** Null unless the method has a thread of its own. */
        private @Nullable CallWaits waits;

        Invocation(MethodFormat method, @Nullable Object[] arguments, Responses responses, RequestContext request) {
            this.request = request;
            this.method = method;
            this.arguments = arguments;
            this.responses = responses;
        }

        void awaitsThread() {
            waits = request instanceof WorkContext work ? work.waits() : null;
            if (waits != null) {
                waits.handOn();
            }
        }

        void gotThreadAfter(long nanos) {
            if (waits != null) {
                waits.handedOver(nanos);
            }
        }

        /** Returns whether the method ran. */
        boolean runUnless(boolean isAbandoned) {
            if (isAbandoned) {
                end(null, new TryAgain("its caller gave up while it waited for a thread"));
            } else {
                run();
            }
            return !isAbandoned;
        }

        void run() {
            try {
                InterceptedRequest intercepted = InterceptedRequest.of(request);
                if (intercepted == null) {
                    invoke();
                } else {
                    intercepted.run(method.method().name(), arguments, this::invoke);
                }
            } catch (Throwable e) {
                end(null, e);
            }
        }

        private Invocation invoke() throws ReflectiveOperationException {
            ServiceMethod called = method.method();
            CallWaits wait = waits;
            if (wait != null) {
                wait.enter(System.nanoTime());
            }
            Object result;
            try {
                result = called.method().invoke(service, arguments);
            } finally {
                if (wait != null) {
                    wait.leave(true, System.nanoTime());
                }
            }
            called.returns().atReplica().answer(this, result);
            return this;
        }

        @Override
        public RequestContext request() {
            return request;
        }

        @Override
        public void stream(@Nullable Object stream) {
            response.complete(responses.stream(StreamTypes.publisherOf(stream, replica.system())));
        }

        @Override
        public void end(@Nullable Object result, @Nullable Throwable failure) {
            try {
                if (failure == null) {
                    response.complete(responses.returned(result));
                } else {
                    endWith(Failures.unwrap(failure));
                }
            } catch (Throwable e) {
                response.completeExceptionally(e);
            }
        }

        private void endWith(Throwable thrown) throws NotSerializableException {
            Optional<ExceptionRules.Answered> answer = method.asAnswer(thrown);
            if (answer.isPresent()) {
                response.complete(responses.threw(thrown, answer.get()));
            } else {
                response.completeExceptionally(new Thrown.Described(thrown, responses.failed(thrown)));
            }
        }
    }

    @Override
    public Executor streamThreads() {
        return threads::executeForStream;
    }

    @Override
    public boolean hasCheck() {
        return service instanceof HealthCheck;
    }

    @Override
    public CompletionStage<Void> check() {
        CompletableFuture<Void> checked = new CompletableFuture<>();
        threads.executeCheck(() -> {
            try {
                if (service instanceof HealthCheck health) {
                    health.check();
                }
                checked.complete(null);
            } catch (Throwable e) {
                checked.completeExceptionally(e);
            }
        });
        return checked;
    }

    @Override
    public CompletionStage<Void> stop() throws Exception {
        threads.interruptAll();
        closing.close();
        return CompletableFuture.completedFuture(null);
    }
}
