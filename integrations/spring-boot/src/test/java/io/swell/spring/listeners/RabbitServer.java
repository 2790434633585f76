package io.swell.spring.listeners;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.spring.SwellDeployment;
import io.swell.testsupport.RabbitBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.ContainerCustomizer;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** A {@link RabbitBroker}, and an application that listens to it. */
final class RabbitServer implements TestBroker {

    private final RabbitBroker broker;
    private final CachingConnectionFactory connection;
    private final RabbitAdmin admin;

    RabbitServer(Path home) throws IOException {
        assumeInstalled();
        broker = new RabbitBroker(home);
        connection = new CachingConnectionFactory("127.0.0.1", broker.port());
        admin = new RabbitAdmin(connection);
    }

    static void assumeInstalled() {
        assumeTrue(RabbitBroker.isInstalled(), "install rabbitmq-server");
    }

    @Override
    public List<String> properties() {
        return List.of(
                "spring.rabbitmq.host=127.0.0.1",
                "spring.rabbitmq.port=" + broker.port(),
                "spring.rabbitmq.listener.simple.default-requeue-rejected=false");
    }

    @Override
    public void create(String queue) {
        admin.declareQueue(QueueBuilder.durable(queue + "-dead").build());
        admin.declareQueue(
                queue.equals("secret")
                        ? QueueBuilder.durable(queue).build()
                        : QueueBuilder.durable(queue)
                                .deadLetterExchange("")
                                .deadLetterRoutingKey(queue + "-dead")
                                .build());
    }

    @Override
    public void delete(String queue) {
        admin.deleteQueue(queue);
    }

    @Override
    public void send(String queue, List<String> messages) {
        messages.forEach(message -> admin.getRabbitTemplate().convertAndSend(queue, message));
    }

    RabbitAdmin admin() {
        return admin;
    }

    @Override
    public void restart() throws IOException {
        broker.restart();
        connection.resetConnection();
    }

    @Override
    public void kill() {
        connection.destroy();
        broker.close();
    }

    @Override
    public Class<?> application() {
        return Application.class;
    }

    @Import(BootSupport.class)
    static class Setup {

        /** A lambda would not link with Spring AMQP 4.1, where the parameter has another type. */
        @Bean
        @SuppressWarnings("unchecked")
        ContainerCustomizer<SimpleMessageListenerContainer> containers(Work work) {
            return ProxyFactory.getProxy(ContainerCustomizer.class, (MethodInterceptor) call -> {
                var container = (SimpleMessageListenerContainer) call.getArguments()[0];
                container.setShutdownTimeout(100);
                container.setErrorHandler(work::handled);
                return null;
            });
        }
    }

    @Import(Setup.class)
    static class Application {

        private final Work work;

        Application(Work work) {
            this.work = work;
        }

        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", concurrency = "2")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }
}
