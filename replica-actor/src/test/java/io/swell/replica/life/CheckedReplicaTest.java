package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.serving.Fitness;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Health checks of handlers that implement {@link RequestHandler#check}. */
final class CheckedReplicaTest {

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final AtomicInteger checks = new AtomicInteger();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void aReplicaWhoseCheckBlocksItsThreadNeedsReplacing() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        fixture.running(new RequestHandler<Object, Object>() {
            @Override
            public CompletionStage<Object> handle(Object request, RequestContext context) {
                return CompletableFuture.completedFuture(request);
            }

            @Override
            public CompletionStage<Void> check() throws Exception {
                begun.countDown();
                release.await();
                return CompletableFuture.completedFuture(null);
            }
        });
        fixture.time.timePasses(Fitness.CHECK_INTERVAL);
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
        fixture.time.timePasses(Fitness.CHECK_INTERVAL.multipliedBy(3));

        assertThat(fixture.host
                        .expectMessageClass(ReplicaNews.NeedsReplacing.class)
                        .why())
                .contains("its check failed 3 times", "blocks");
        release.countDown();
        fixture.host.expectMessage(new ReplicaNews.NeedsReplacing(ReplicaFixture.REPLICA, ""));
    }

    @Test
    void aReplicaWhoseCheckFailsThreeTimesNeedsReplacing() {
        var replica = fixture.running(new RequestHandler<Object, Object>() {
            @Override
            public CompletionStage<Object> handle(Object request, RequestContext context) {
                return CompletableFuture.completedFuture(request);
            }

            @Override
            public CompletionStage<Void> check() {
                return CompletableFuture.failedFuture(
                        new IllegalStateException("device lost " + checks.incrementAndGet()));
            }
        });
        for (int i = 0; i < 3; i++) {
            fixture.time.timePasses(Fitness.CHECK_INTERVAL);
            fixture.expectNothingMore(replica);
        }

        assertThat(fixture.host
                        .expectMessageClass(ReplicaNews.NeedsReplacing.class)
                        .why())
                .contains("its check failed 3 times in a row", "device lost 3");
    }
}
