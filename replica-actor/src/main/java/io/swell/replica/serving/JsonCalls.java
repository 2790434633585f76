package io.swell.replica.serving;

import akka.Done;
import akka.actor.typed.ActorSystem;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.InterceptedRequest;
import io.swell.replica.factory.HandlerTypes;
import io.swell.replica.replies.ReplyFields;
import io.swell.replica.routees.RouteeHandler;
import io.swell.replica.streams.StreamTypes;
import io.swell.shared.json.JsonParameters;
import io.swell.shared.json.JsonResults;
import io.swell.shared.json.PayloadJson;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.GenericTypes;
import io.swell.shared.protocol.service.JsonRouting;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.timer.SameThread;
import java.io.NotSerializableException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Answers {@link JsonCall}s with a handler, which gets and returns its own types as in any other call. */
public final class JsonCalls {

    private final ActorSystem<?> system;
    private final Function<RequestHandler<?, ?>, Optional<HandlerTypes>> typesOf;

    private record Typed(HandlerTypes types, JsonParameters parameters, JsonResults results) {}

    /** Found once, since it takes reflection. */
    private volatile @Nullable Typed known;

    public JsonCalls(ActorSystem<?> system, Function<RequestHandler<?, ?>, Optional<HandlerTypes>> typesOf) {
        this.system = system;
        this.typesOf = typesOf;
    }

    ActorSystem<?> system() {
        return system;
    }

    /** Passes on a stage or response that is null, so that it fails as in other calls. */
    @Nullable
    CompletionStage<?> answer(JsonCall call, RequestHandler<Object, Object> handler, RequestContext context)
            throws Exception {
        Typed typed = typesOf(handler);
        if (typed == null) {
            // No guess: a request of the wrong class would end a handler's actor, and the replica with it.
            return refuse(
                    "the handler does not declare the type of its requests; write it as a class that implements"
                            + " RequestHandler<MyRequest, MyResponse>, or declare that as the result of create in a factory class");
        }
        RouteeHandler<?> routee = (Object) handler instanceof RouteeHandler<?> it ? it : null;
        if (call.equals(JsonCall.DESCRIPTION)) {
            return CompletableFuture.completedFuture(
                    typed.types().describe(PayloadJson.get(system)).asReply());
        } else if (call.equals(JsonCall.EXAMPLES)) {
            JsonResults results = routee == null
                    ? typed.results()
                    : repliesTo(GenericTypes.rawClass(typed.types().request()));
            return CompletableFuture.completedFuture(results.examples(typed.parameters()));
        } else if (typed.types().isStream() && !call.readsStreams()) {
            return refuse("the handler answers with a stream, " + JsonCall.NO_STREAMS);
        }
        JsonParameters.Read read = typed.parameters().read(call, null);
        if (read.refusal() != null) {
            return CompletableFuture.completedFuture(read.refusal());
        }
        Object request = Objects.requireNonNull(read.arguments()[0]);
        boolean isAsk = routee != null
                && !ReplyFields.of(request).emptyReplyTos(request).isEmpty();
        JsonResults results = isAsk ? repliesTo(request.getClass()) : typed.results();
        CompletionStage<Object> answer =
                InterceptedRequest.handle(routee == null ? handler : routee::ask, request, context);
        return answer == null
                ? null
                : answer.thenApplyAsync(
                        response -> response == null ? null : reply(call, response, results), SameThread.INSTANCE);
    }

    private JsonResults repliesTo(Class<?> message) {
        return new JsonResults(system, ReplyFields.replyTypeOf(message), JsonRouting.PLAIN);
    }

    private @Nullable Typed typesOf(RequestHandler<?, ?> handler) {
        Typed typed = known;
        if (typed == null) {
            typed = typesOf.apply(handler)
                    .map(types -> new Typed(
                            types,
                            JsonParameters.ofHandler(PayloadJson.get(system), types.request()),
                            new JsonResults(system, types.result(), JsonRouting.PLAIN)))
                    .orElse(null);
            known = typed;
        }
        return typed;
    }

    private Object reply(JsonCall call, Object response, JsonResults results) {
        if (call.readsStreams() && StreamTypes.isStream(response.getClass())) {
            return results.stream(StreamTypes.publisherOf(response, system), call, Thrown::of);
        }
        try {
            return results.reply(response instanceof Done ? null : response, call);
        } catch (NotSerializableException e) {
            throw new CompletionException(e);
        }
    }

    /** An answer and not a failure: an operator's typing error must not count against a canary. */
    private static CompletionStage<JsonCall.Reply> refuse(String why) {
        return CompletableFuture.completedFuture(JsonCall.Reply.refused(400, why));
    }
}
