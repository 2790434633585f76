package io.swell.spring.listeners;

import static io.awspring.cloud.sqs.MessagingHeaders.ACKNOWLEDGMENT_CALLBACK_HEADER;
import static io.awspring.cloud.sqs.listener.SqsHeaders.SQS_QUEUE_URL_HEADER;
import static io.awspring.cloud.sqs.listener.SqsHeaders.SQS_RECEIPT_HANDLE_HEADER;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.awspring.cloud.sqs.MessageHeaderUtils;
import io.awspring.cloud.sqs.listener.acknowledgement.AcknowledgementCallback;
import io.awspring.cloud.sqs.listener.interceptor.AsyncMessageInterceptor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * Deletes the messages that a listener acknowledges after its container has stopped, which Spring would ignore. The replica waits for each
 * message until SQS would deliver it again anyway. Thread-safe.
 */
final class SqsAcknowledgements implements LateAcknowledgements, AsyncMessageInterceptor<Object> {

    private final SqsAsyncClient client;
    private final Duration visibility;
    private final BooleanSupplier isStopping;

    /** By receipt handle, when the message's method returned; empty while it runs. */
    private final Map<String, OptionalLong> open = new ConcurrentHashMap<>();

    /** @param visibility the longest timeout of the listener's queues */
    SqsAcknowledgements(SqsAsyncClient client, Duration visibility, BooleanSupplier isStopping) {
        this.client = client;
        this.visibility = visibility;
        this.isStopping = isStopping;
    }

    @Override
    public boolean areOver() {
        open.values()
                .removeIf(since -> since.isPresent() && System.nanoTime() - since.getAsLong() > visibility.toNanos());
        return open.values().stream().noneMatch(OptionalLong::isPresent);
    }

    @Override
    public CompletableFuture<Message<Object>> intercept(Message<Object> message) {
        return completedFuture(watched(message));
    }

    @Override
    public CompletableFuture<Collection<Message<Object>>> intercept(Collection<Message<Object>> messages) {
        return completedFuture(messages.stream().map(this::watched).toList());
    }

    @Override
    public CompletableFuture<Void> afterProcessing(Message<Object> message, @Nullable Throwable failure) {
        return afterProcessing(List.of(message), failure);
    }

    @Override
    public CompletableFuture<Void> afterProcessing(Collection<Message<Object>> messages, @Nullable Throwable failure) {
        OptionalLong since = failure == null ? OptionalLong.of(System.nanoTime()) : null; // null removes it
        messages.forEach(message -> open.computeIfPresent(header(message, SQS_RECEIPT_HANDLE_HEADER), (_, _) -> since));
        var _ = areOver(); // a listener may leave messages to SQS on purpose
        return completedFuture(null);
    }

    @SuppressWarnings("unchecked")
    private Message<Object> watched(Message<Object> message) {
        if (!(message.getHeaders().get(ACKNOWLEDGMENT_CALLBACK_HEADER) instanceof AcknowledgementCallback<?> springs)) {
            return message;
        }
        open.put(header(message, SQS_RECEIPT_HANDLE_HEADER), OptionalLong.empty());
        return MessageHeaderUtils.addHeaderIfAbsent(
                MessageHeaderUtils.removeHeaderIfPresent(message, ACKNOWLEDGMENT_CALLBACK_HEADER),
                ACKNOWLEDGMENT_CALLBACK_HEADER,
                new Callback((AcknowledgementCallback<Object>) springs));
    }

    private static String header(Message<?> message, String name) {
        return String.valueOf(message.getHeaders().get(name));
    }

    private final class Callback implements AcknowledgementCallback<Object> {
        private final AcknowledgementCallback<Object> springs;

        Callback(AcknowledgementCallback<Object> springs) {
            this.springs = springs;
        }

        @Override
        public CompletableFuture<Void> onAcknowledge(Message<Object> message) {
            return settle(
                    List.of(message), isStopping.getAsBoolean() ? delete(message) : springs.onAcknowledge(message));
        }

        @Override
        public CompletableFuture<Void> onAcknowledge(Collection<Message<Object>> messages) {
            return settle(
                    messages,
                    isStopping.getAsBoolean()
                            ? CompletableFuture.allOf(
                                    messages.stream().map(this::delete).toArray(CompletableFuture[]::new))
                            : springs.onAcknowledge(messages));
        }

        private CompletableFuture<Void> delete(Message<?> message) {
            return client.deleteMessage(request -> request.queueUrl(header(message, SQS_QUEUE_URL_HEADER))
                            .receiptHandle(header(message, SQS_RECEIPT_HANDLE_HEADER)))
                    .thenApply(_ -> null);
        }

        private CompletableFuture<Void> settle(Collection<Message<Object>> messages, CompletableFuture<Void> deleted) {
            return deleted.whenComplete(
                    (_, _) -> messages.forEach(message -> open.remove(header(message, SQS_RECEIPT_HANDLE_HEADER))));
        }
    }
}
