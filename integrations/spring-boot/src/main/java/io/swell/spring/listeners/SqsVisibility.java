package io.swell.spring.listeners;

import io.awspring.cloud.sqs.listener.SqsHeaders;
import io.awspring.cloud.sqs.listener.Visibility;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.messaging.Message;

/** Renews the visibility timeout of running messages. Spring does not, so SQS would deliver a long job again while it runs. */
final class SqsVisibility {

    private static final Logger LOG = LoggerFactory.getLogger(SqsVisibility.class);

    /** One renewal may fail without harm. */
    private static final int RENEWALS_PER_TIMEOUT = 3;

    private final Map<String, Duration> timeouts;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Its thread ends while no job runs, so it needs no shutdown. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "swell-sqs-visibility");
        thread.setDaemon(true);
        return thread;
    });

    /** @param timeouts by the URL of the queue */
    SqsVisibility(Map<String, Duration> timeouts) {
        this.timeouts = timeouts;
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Renews until the result is cancelled. */
    Future<?> keepHidden(Message<?> message) {
        String queue = message.getHeaders().get(SqsHeaders.SQS_QUEUE_URL_HEADER, String.class);
        Visibility visibility = message.getHeaders().get(SqsHeaders.SQS_VISIBILITY_TIMEOUT_HEADER, Visibility.class);
        Duration timeout = timeouts.getOrDefault(queue, Duration.ZERO);
        if (visibility == null || timeout.isZero()) {
            warn(queue, "the message has no visibility timeout");
            return CompletableFuture.completedFuture(null);
        }
        long millis = timeout.toMillis() / RENEWALS_PER_TIMEOUT;
        return timer.scheduleWithFixedDelay(
                () -> renew(queue, visibility, timeout), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void renew(@Nullable String queue, Visibility visibility, Duration timeout) {
        CompletionStage<Void> renewed = visibility.changeToAsync((int) timeout.toSeconds());
        renewed.exceptionally(failure -> {
            warn(queue, NestedExceptionUtils.getMostSpecificCause(failure).toString());
            return null;
        });
    }

    private void warn(@Nullable String queue, String cause) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "Jobs may run twice, since their messages cannot be kept invisible. queue={} cause={}",
                    queue,
                    cause);
        }
    }
}
