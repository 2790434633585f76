package io.swell.worker;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Something that your program runs, such as a thread pool, and whose size Swell decides. Its methods are called in one process at a
 * time, and may block.
 *
 * <p>After a fail-over, the new controller starts from the saved size or the present size, whichever is larger.
 */
public interface ScaleTarget {

    /** The present size. While this fails, nothing is resized. */
    CompletionStage<Integer> size() throws Exception;

    /**
     * Changes the size, and completes when that is done or has failed; there is no further call before. It is repeated every 10 s
     * until {@link #size} agrees.
     */
    CompletionStage<Void> resize(int size) throws Exception;

    /** The sizes that it can have, at most 1,024 of them; empty for any. Called once. */
    default List<Integer> allowedSizes() {
        return List.of();
    }

    /** A target of two blocking methods, as in {@code ScaleTarget.of(pool::getCorePoolSize, pool::setCorePoolSize)}. */
    static ScaleTarget of(IntSupplier size, IntConsumer resize, int... allowedSizes) {
        return new ScaleTarget() {
            @Override
            public CompletionStage<Integer> size() {
                return completedFuture(size.getAsInt());
            }

            @Override
            public CompletionStage<Void> resize(int to) {
                resize.accept(to);
                return completedFuture(null);
            }

            @Override
            public List<Integer> allowedSizes() {
                return IntStream.of(allowedSizes).boxed().toList();
            }
        };
    }
}
