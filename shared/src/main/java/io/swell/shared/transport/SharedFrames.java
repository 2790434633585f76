package io.swell.shared.transport;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Knows which {@link Frames} can be sent to one other process. It asks again after a restart, which may change the settings. Thread-safe. */
final class SharedFrames {

    private final LongSupplier incarnation;
    private final Supplier<CompletionStage<Frames>> question;
    private long askedIncarnation;
    private CompletableFuture<Frames> answer;

    /** @param question fails if the process does not answer, or Swell has not started there */
    SharedFrames(LongSupplier incarnation, Supplier<CompletionStage<Frames>> question) {
        this.incarnation = incarnation;
        this.question = question;
        this.askedIncarnation = incarnation.getAsLong();
        this.answer = question.get().toCompletableFuture();
    }

    /** The smallest frames until the process has answered. */
    Frames known() {
        return answer().exceptionally(silence -> Frames.SMALLEST).getNow(Frames.SMALLEST);
    }

    /** Fails as the question does. */
    synchronized CompletableFuture<Frames> answer() {
        long present = incarnation.getAsLong();
        if (present != askedIncarnation || answer.isCompletedExceptionally()) {
            askedIncarnation = present;
            answer = question.get().toCompletableFuture();
        }
        return answer;
    }
}
