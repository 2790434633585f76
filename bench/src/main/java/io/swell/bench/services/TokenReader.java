package io.swell.bench.services;

import io.swell.bench.services.ServiceNode.Search.Token;
import io.swell.handle.RequestFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads one token of a stream, and more when it is told to. */
final class TokenReader implements Flow.Subscriber<Token> {

    static final String COMPLETE = "complete";

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final AtomicInteger inOrder = new AtomicInteger();
    private volatile String end = "";

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
        given.request(1);
    }

    @Override
    public void onNext(Token token) {
        if (!inOrder.compareAndSet(token.number(), token.number() + 1)) {
            end = "token " + token.number() + " in place of " + inOrder;
            subscription().cancel();
        }
    }

    @Override
    public void onError(Throwable error) {
        end = error instanceof RequestFailure failure ? failure.kind() + ": " + failure.getMessage() : error.toString();
    }

    @Override
    public void onComplete() {
        end = COMPLETE;
    }

    Flow.Subscription subscription() {
        return subscription.join();
    }

    int tokens() {
        return inOrder.get();
    }

    /** How the stream has ended; empty while it goes on. */
    String end() {
        return end;
    }
}
