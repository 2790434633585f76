package io.swell.spring.listeners;

import static io.awspring.cloud.sqs.listener.SqsHeaders.SQS_QUEUE_URL_HEADER;
import static io.awspring.cloud.sqs.listener.SqsHeaders.SQS_RECEIPT_HANDLE_HEADER;
import static io.awspring.cloud.sqs.listener.SqsHeaders.SQS_VISIBILITY_TIMEOUT_HEADER;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.awspring.cloud.sqs.MessageHeaderUtils;
import io.awspring.cloud.sqs.listener.BatchVisibility;
import io.awspring.cloud.sqs.listener.QueueMessageVisibility;
import io.awspring.cloud.sqs.listener.interceptor.AsyncMessageInterceptor;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.messaging.Message;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * Renews the visibility timeout of running messages. Spring does not, so SQS would deliver a long job again while it runs. Renewal ends
 * when the application changes the visibility itself, and at the longest time of a job, so that a hung job is repeated.
 */
final class SqsVisibility implements AsyncMessageInterceptor<Object> {

    private static final Logger LOG = LoggerFactory.getLogger(SqsVisibility.class);

    /** One renewal may fail without harm. */
    private static final int RENEWALS_PER_TIMEOUT = 3;

    /** Unless the user has stated a time. SQS itself allows 12 hours from the delivery. */
    private static final Duration DEFAULT_LONGEST_JOB = Duration.ofHours(6);

    private final SqsAsyncClient client;
    private final Map<String, Duration> timeouts;
    private final Duration longestJob;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** Its thread ends while no job runs, so it needs no shutdown. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "swell-sqs-visibility");
        thread.setDaemon(true);
        return thread;
    });

    /** @param timeouts by the URL of the queue */
    SqsVisibility(SqsAsyncClient client, Map<String, Duration> timeouts, Optional<Duration> longestJob) {
        this.client = client;
        this.timeouts = timeouts;
        this.longestJob = longestJob.orElse(DEFAULT_LONGEST_JOB);
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<Message<Object>> intercept(Message<Object> message) {
        return completedFuture(withRenewal(message));
    }

    @Override
    public CompletableFuture<Collection<Message<Object>>> intercept(Collection<Message<Object>> messages) {
        return completedFuture(messages.stream().map(this::withRenewal).toList());
    }

    private Message<Object> withRenewal(Message<Object> message) {
        String queue = message.getHeaders().get(SQS_QUEUE_URL_HEADER, String.class);
        String receipt = message.getHeaders().get(SQS_RECEIPT_HANDLE_HEADER, String.class);
        return queue == null || receipt == null
                ? message
                : MessageHeaderUtils.addHeaderIfAbsent(
                        MessageHeaderUtils.removeHeaderIfPresent(message, SQS_VISIBILITY_TIMEOUT_HEADER),
                        SQS_VISIBILITY_TIMEOUT_HEADER,
                        new Renewal(queue, receipt));
    }

    private static Optional<Renewal> renewalOf(Message<?> message) {
        return message.getHeaders().get(SQS_VISIBILITY_TIMEOUT_HEADER) instanceof Renewal renewal
                ? Optional.of(renewal)
                : Optional.empty();
    }

    /** Renews until the result is run. */
    Runnable keepHidden(Message<?> message) {
        Optional<Renewal> renewal = renewalOf(message).filter(found -> !found.timeout.isZero());
        if (renewal.isEmpty()) {
            warn(
                    String.valueOf(message.getHeaders().get(SQS_QUEUE_URL_HEADER)),
                    "the message has no visibility timeout");
            return () -> {};
        }
        long beganNanos = System.nanoTime();
        long millis = renewal.get().timeout.toMillis() / RENEWALS_PER_TIMEOUT;
        Future<?> repeated = timer.scheduleWithFixedDelay(
                () -> renewal.get().renew(Duration.ofNanos(System.nanoTime() - beganNanos)),
                millis,
                millis,
                TimeUnit.MILLISECONDS);
        return () -> repeated.cancel(false);
    }

    private void warn(String queue, String cause) {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "Jobs may run twice, since their messages cannot be kept invisible. queue={} cause={}",
                    queue,
                    cause);
        }
    }

    /** The visibility of one message, as the application gets it. */
    private final class Renewal extends QueueMessageVisibility {

        private final String queue;
        private final Duration timeout;
        private CompletableFuture<?> lastRequest = completedFuture(null);
        private boolean isOver;

        Renewal(String queue, String receipt) {
            super(client, queue, receipt);
            this.queue = queue;
            this.timeout = timeouts.getOrDefault(queue, Duration.ZERO);
        }

        synchronized void renew(Duration age) {
            if (isOver) {
                return;
            }
            Duration left = longestJob.minus(age);
            if (left.isNegative() || left.isZero()) {
                if (age.compareTo(timeout) >= 0) {
                    warn(
                            queue,
                            "a job runs for more than " + longestJob.toSeconds()
                                    + " s; set swell.longest-job above its time");
                }
            } else if (longestJob.compareTo(timeout) > 0) {
                long seconds = Math.min(timeout.toSeconds(), left.toSeconds() + 1);
                lastRequest = super.changeToAsync((int) seconds).exceptionally(failure -> {
                    warn(
                            queue,
                            NestedExceptionUtils.getMostSpecificCause(failure).toString());
                    return null;
                });
            }
        }

        /** Completes after a renewal that is under way, which would otherwise undo the application's change. */
        synchronized CompletableFuture<?> end() {
            isOver = true;
            return lastRequest;
        }

        @Override
        public CompletableFuture<Void> changeToAsync(int seconds) {
            return end().thenCompose(ended -> super.changeToAsync(seconds));
        }

        @Override
        public BatchVisibility toBatchVisibility(Collection<Message<?>> messages) {
            BatchVisibility springs = super.toBatchVisibility(messages);
            return seconds -> CompletableFuture.allOf(messages.stream()
                            .flatMap(message -> renewalOf(message).stream())
                            .map(Renewal::end)
                            .toArray(CompletableFuture[]::new))
                    .thenCompose(ended -> springs.changeToAsync(seconds));
        }
    }
}
