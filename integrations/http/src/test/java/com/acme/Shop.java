package com.acme;

import io.swell.replica.RequestContext;
import io.swell.replica.TryAgain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.ParentRequest;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;

/** The service that the tests call. */
public interface Shop {

    record Order(String item, int count) {}

    /** What the handler knows of its call. */
    record Seen(String requestId, String traceId, int priority, long millisLeft, String replica) {}

    class SoldOut extends Exception {
        private static final long serialVersionUID = 1L;
        final String item;

        SoldOut(String item) {
            super("no " + item + " left");
            this.item = item;
        }
    }

    String echo(String text);

    int length(String text);

    String text(int length);

    Order buy(Order order) throws SoldOut;

    Seen seen();

    /** Answers when the test lets it. */
    CompletableFuture<String> hold(String name);

    /** Numbers from 0, each followed by some dots. */
    Flow.Publisher<String> count(String name, int elements, int dots, boolean fails) throws SoldOut;

    /** One call of {@link #hold} or {@link #count}. */
    final class Probe {
        public final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        public final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        public final CompletableFuture<String> answer = new CompletableFuture<>();
        public final AtomicLong sent = new AtomicLong();
    }

    final class Local implements Shop {

        private static final Map<String, Probe> PROBES = new ConcurrentHashMap<>();

        public static Probe probe(String name) {
            return PROBES.computeIfAbsent(name, it -> new Probe());
        }

        @Override
        public String echo(String text) {
            return text;
        }

        @Override
        public int length(String text) {
            return text.length();
        }

        @Override
        public String text(int length) {
            return "x".repeat(length);
        }

        @Override
        public Order buy(Order order) throws SoldOut {
            return switch (order.item()) {
                case "gold" -> throw new SoldOut("gold");
                case "later" -> throw new TryAgain("the till is busy");
                case "defect" -> throw new IllegalStateException("password=secret");
                default -> order;
            };
        }

        @Override
        public Seen seen() {
            RequestContext request = RequestContext.current().orElseThrow();
            return new Seen(
                    request.requestId(),
                    CallContext.ofCall().traceId(),
                    Objects.requireNonNull(ParentRequest.current())
                            .chainTo(request.replica().deployment())
                            .priority(),
                    request.remaining().toMillis(),
                    request.replica().toString());
        }

        @Override
        public CompletableFuture<String> hold(String name) {
            Probe probe = probe(name);
            RequestContext.current().orElseThrow().onAbandoned(() -> {
                probe.cancelled.complete(true);
                probe.answer.complete("");
            });
            probe.begun.complete(true);
            return probe.answer;
        }

        @Override
        public Flow.Publisher<String> count(String name, int elements, int dots, boolean fails) throws SoldOut {
            if (elements < 0) {
                throw new SoldOut("numbers");
            }
            Probe probe = probe(name);
            return reader -> reader.onSubscribe(new Flow.Subscription() {
                private long wanted;
                private boolean isBusy;

                @Override
                public synchronized void request(long more) {
                    wanted += more;
                    if (isBusy) {
                        return;
                    }
                    isBusy = true;
                    for (; wanted > 0 && probe.sent.get() < elements; wanted--) {
                        reader.onNext(probe.sent.getAndIncrement() + ".".repeat(dots));
                    }
                    isBusy = probe.sent.get() == elements;
                    if (isBusy && fails) {
                        reader.onError(new SoldOut("numbers"));
                    } else if (isBusy) {
                        reader.onComplete();
                    }
                }

                @Override
                public void cancel() {
                    probe.cancelled.complete(true);
                }
            });
        }
    }
}
