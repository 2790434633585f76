package io.swell.spring.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.swell.spring.SwellDeployment;
import io.swell.spring.beans.DeploymentBeans;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import net.bytebuddy.ByteBuddy;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.tutorials.Receiver;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;

/** What is read from the annotations, before there is a node or a broker. */
final class ScaledListenersTest {

    static class Listeners {

        @Bean
        static SimpleRabbitListenerContainerFactory wide() {
            SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
            factory.setConcurrentConsumers(7);
            return factory;
        }

        @SwellDeployment("range")
        @RabbitListener(queues = "a", concurrency = "${unset:2-8}")
        void range(String message) {}

        @SwellDeployment("factory")
        @RabbitListener(queues = "a", containerFactory = "wide")
        void factory(String message) {}

        @SwellDeployment("expression")
        @KafkaListener(topics = "a", concurrency = "#{1 + 2}")
        void expression(String message) {}

        @SwellDeployment("batches")
        @SqsListener(value = "a", maxConcurrentMessages = "20", maxMessagesPerPoll = "10")
        void batches(List<String> messages) {}

        @SwellDeployment(value = "own", maxOngoingRequests = 5)
        @KafkaListener(topics = "a", concurrency = "1")
        void own(String message) {}
    }

    static class Wrong {

        @SwellDeployment("a")
        @JmsListener(destination = "a")
        void jms(String message) {}

        @SwellDeployment("b")
        @RabbitListener(queues = "a")
        CompletableFuture<String> later(String message) {
            return new CompletableFuture<>();
        }

        @SwellDeployment("c")
        @RetryableTopic
        @KafkaListener(topics = "a")
        void retried(String message) {}

        @SwellDeployment(value = "d", maxOngoingRequests = SwellDeployment.AUTO)
        @KafkaListener(topics = "a")
        void measured(String message) {}
    }

    private static ScaledListeners of(Class<?> bean) {
        try (var context = new AnnotationConfigApplicationContext(bean)) {
            return new ScaledListeners(context.getBeanFactory());
        }
    }

    @Test
    void theConcurrencyGivesTheSlots() {
        assertThat(of(Listeners.class).slotsWith(Map.of()))
                .isEqualTo(Map.of("range", 8, "factory", 7, "expression", 3, "batches", 2, "own", 5));
    }

    @Test
    void namesEachMethodThatCannotBeScaled() {
        assertThatThrownBy(() -> of(Wrong.class))
                .hasMessageContainingAll(
                        "Wrong.jms: it needs @RabbitListener",
                        "Wrong.later: it is asynchronous",
                        "Wrong.measured: max-ongoing-requests must be a number",
                        "Wrong.retried: @RetryableTopic");
    }

    @Test
    void refusesTheNameOfAnotherDeployment() {
        assertThatThrownBy(() -> of(Listeners.class).slotsWith(Map.of("own", 0)))
                .hasMessageContaining("Listeners.own: a bean is the deployment own");
    }

    @Test
    void refusesAListenerThatSpringHasNotCreated() {
        assertThatThrownBy(() -> of(Listeners.class).start(List.of(), false, false))
                .hasMessageContaining("Listeners.range: Spring has created no listener");
    }

    @Test
    void findsAListenerOnAClassInAnyPackage() {
        assertThat(of(Receiver.class).slotsWith(Map.of())).isEqualTo(Map.of("hello", 3));
    }

    @RabbitListener(queues = "a")
    static class Divided {

        @RabbitHandler
        @SwellDeployment("texts")
        void text(String message) {}

        @RabbitHandler
        @SwellDeployment("numbers")
        void number(Integer message) {}
    }

    @Test
    void refusesHandlersOfOneListenerAsTwoDeployments() {
        assertThatThrownBy(() -> of(Divided.class)).hasMessageContaining("Divided: its handlers share one listener");
    }

    @Test
    void checksThePrivateFieldsOfSpring() {
        assertThat(Library.values())
                .allSatisfy(library -> assertThat(
                                SpringField.missingIn(library, getClass().getClassLoader()))
                        .isEmpty());
        try (var context = new AnnotationConfigApplicationContext(Receiver.class)) {
            context.getBeanFactory().setBeanClassLoader(new FilteredClassLoader(DirectMessageListenerContainer.class));
            assertThatThrownBy(() -> new ScaledListeners(context.getBeanFactory()))
                    .hasMessageContainingAll("this version of Spring AMQP", "DirectMessageListenerContainer.started");
        }
    }

    static class Functions {

        @Bean
        @SwellDeployment("orders")
        Consumer<String> orders() {
            return order -> {};
        }
    }

    /** Swell looks only for the name of this class. */
    @Test
    void namesCloudStreamAsTheReason() {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.setClassLoader(new ByteBuddy()
                    .subclass(Object.class)
                    .name("org.springframework.cloud.stream.function.StreamBridge")
                    .make()
                    .load(getClass().getClassLoader())
                    .getLoaded()
                    .getClassLoader());
            context.register(Functions.class, DeploymentBeans.class);
            assertThatThrownBy(context::refresh).hasMessageContaining("a function of Spring Cloud Stream");
        }
    }
}
