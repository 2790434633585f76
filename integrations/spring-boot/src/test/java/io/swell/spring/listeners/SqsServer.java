package io.swell.spring.listeners;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.config.SqsBootstrapConfiguration;
import io.awspring.cloud.sqs.config.SqsMessageListenerContainerFactory;
import io.awspring.cloud.sqs.listener.QueueNotFoundStrategy;
import io.awspring.cloud.sqs.listener.SqsHeaders;
import io.awspring.cloud.sqs.listener.Visibility;
import io.awspring.cloud.sqs.listener.errorhandler.AsyncErrorHandler;
import io.swell.spring.SwellDeployment;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.Message;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;

/** ElasticMQ, which has the API of SQS. A message is dead after two deliveries. */
final class SqsServer implements TestBroker {

    private final int port = FreePorts.one();
    private final ForkedJvm server;
    private final SqsAsyncClient client;

    SqsServer() throws IOException {
        server = ForkedJvm.of("org.elasticmq.server.Main")
                .classPath(TestBroker.classPath("elasticmq"))
                .jvmFlags(
                        "-Drest-sqs.bind-hostname=127.0.0.1",
                        "-Drest-sqs.bind-port=" + port,
                        "-Dnode-address.host=127.0.0.1",
                        "-Dnode-address.port=" + port,
                        "-Drest-stats.enabled=false")
                .start("elasticmq");
        server.awaitLine("started in", PATIENCE);
        client = client(port);
    }

    /** Without each of these settings, the client would look for it on the machine and at AWS's metadata address. */
    private static SqsAsyncClient client(int port) {
        return SqsAsyncClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.US_EAST_1)
                .defaultsMode(DefaultsMode.LEGACY)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")))
                .build();
    }

    @Override
    public List<String> properties() {
        return List.of("sqs.port=" + port);
    }

    @Override
    public void create(String queue) {
        create(queue + "-dead", Map.of());
        create(queue, Map.of("RedrivePolicy", """
{"deadLetterTargetArn": "arn:aws:sqs:elasticmq:000000000000:%s-dead", "maxReceiveCount": "2"}""".formatted(queue)));
    }

    void create(String queue, Map<String, String> attributes) {
        client.createQueue(request -> request.queueName(queue).attributesWithStrings(attributes))
                .join();
    }

    private String url(String queue) {
        return client.getQueueUrl(request -> request.queueName(queue)).join().queueUrl();
    }

    @Override
    public void delete(String queue) {
        client.deleteQueue(request -> request.queueUrl(url(queue))).join();
    }

    @Override
    public void send(String queue, List<String> messages) {
        String url = url(queue);
        for (int first = 0; first < messages.size(); first += 10) {
            var batch = IntStream.range(first, Math.min(first + 10, messages.size()))
                    .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                            .id("" + i)
                            .messageBody(messages.get(i))
                            .messageGroupId(queue.endsWith(".fifo") ? "all" : null)
                            .build())
                    .toList();
            assertThat(client.sendMessageBatch(request -> request.queueUrl(url).entries(batch))
                            .join()
                            .failed())
                    .isEmpty();
        }
    }

    @Override
    public void kill() {
        client.close();
        server.close();
    }

    @Override
    public Class<?> application() {
        return Application.class;
    }

    @Import(SqsBootstrapConfiguration.class)
    static class Setup {

        @Bean
        SqsAsyncClient sqs(@Value("${sqs.port}") int port) {
            return client(port);
        }

        @Bean
        SqsMessageListenerContainerFactory<Object> defaultSqsListenerContainerFactory(SqsAsyncClient sqs, Work work) {
            return SqsMessageListenerContainerFactory.builder()
                    .sqsAsyncClient(sqs)
                    .configure(options -> options.maxConcurrentMessages(2)
                            .maxMessagesPerPoll(2)
                            .pollTimeout(Duration.ofSeconds(1))
                            .maxDelayBetweenPolls(Duration.ofMillis(200))
                            .listenerShutdownTimeout(Duration.ofMillis(100))
                            .queueNotFoundStrategy(QueueNotFoundStrategy.FAIL))
                    .errorHandler(new AsyncErrorHandler<Object>() {
                        @Override
                        public CompletableFuture<Void> handle(Message<Object> message, Throwable failure) {
                            work.handled(failure);
                            return requireNonNull(message.getHeaders()
                                            .get(SqsHeaders.SQS_VISIBILITY_TIMEOUT_HEADER, Visibility.class))
                                    .changeToAsync(0)
                                    .thenCompose(visible -> CompletableFuture.failedFuture(failure));
                        }
                    })
                    .build();
        }
    }

    @Import(Setup.class)
    static class Application {

        private final Work work;

        Application(Work work) {
            this.work = work;
        }

        @SwellDeployment("invoices")
        @SqsListener("${queue}")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }
}
