package io.swell.spring.listeners;

import io.swell.spring.SwellDeployment;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;

/**
 * A listener method with {@link SwellDeployment}, as far as it is known before its bean exists.
 *
 * @param slots the default of its {@code max-ongoing-requests}
 */
record ListenerMethod(String deployment, Method method, int slots) {

    static final String NEEDS_A_NUMBER =
            "max-ongoing-requests must be a number and not auto, since each slot is a consumer at the broker";

    private static final String RABBIT = "org.springframework.amqp.rabbit.annotation.RabbitListener";
    private static final String KAFKA = "org.springframework.kafka.annotation.KafkaListener";
    private static final String SQS = "io.awspring.cloud.sqs.annotation.SqsListener";

    /** The attributes of a listener's annotation, with placeholders and expressions resolved. */
    record Attributes(MergedAnnotation<?> annotation, ConfigurableListableBeanFactory beans) {

        /** Of a range such as {@code 2-8}, the maximum. */
        Optional<Integer> number(String name) {
            return text(name)
                    .map(text -> Integer.valueOf(text.replaceFirst(".+-", "").strip()));
        }

        Object bean(String name, String otherwise) {
            return beans.getBean(text(name).orElse(otherwise));
        }

        private Optional<String> text(String name) {
            return Optional.ofNullable(new EmbeddedValueResolver(beans).resolveStringValue(annotation.getString(name)))
                    .filter(text -> !text.isBlank());
        }
    }

    /** @throws IllegalArgumentException if the annotations or the signature show that the method cannot be scaled */
    static ListenerMethod of(
            SwellDeployment deployment, String bean, Method method, ConfigurableListableBeanFactory beans) {
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        var listeners = annotations.stream()
                .filter(each ->
                        Set.of(RABBIT, KAFKA, SQS).contains(each.getType().getName()))
                .toList();
        require(!listeners.isEmpty(), "it needs @RabbitListener, @SqsListener or @KafkaListener, or else @Bean");
        require(
                !annotations.isPresent("org.springframework.kafka.annotation.RetryableTopic"),
                "@RetryableTopic adds listeners whose lag is no backlog; retry with a DefaultErrorHandler");
        require(
                !isAsynchronous(method),
                "it is asynchronous, so its job goes on after it has returned; let it wait for the result");
        require(
                beans.getMergedBeanDefinition(bean).isSingleton(),
                "its bean must be a singleton that has no @SwellDeployment itself");
        int given = deployment.maxOngoingRequests();
        require(given != SwellDeployment.AUTO, NEEDS_A_NUMBER);
        int slots = given == 0 ? concurrency(new Attributes(listeners.get(0), beans), method) : given;
        require(slots > 0, "its concurrency must be positive, was: " + slots);
        return new ListenerMethod(deployment.value(), method, slots);
    }

    static void require(boolean isMet, String otherwise) {
        if (!isMet) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static boolean isAsynchronous(Method method) {
        Class<?> result = method.getReturnType();
        return Future.class.isAssignableFrom(result)
                || CompletionStage.class.isAssignableFrom(result)
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null
                || KotlinDetector.isSuspendingFunction(method)
                || AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class);
    }

    /** The node needs it before Spring creates the listener's endpoint. */
    private static int concurrency(Attributes listener, Method method) {
        try {
            return switch (listener.annotation().getType().getName()) {
                case RABBIT -> RabbitAdapter.concurrencyOf(listener);
                case KAFKA -> KafkaAdapter.concurrencyOf(listener);
                default -> SqsAdapter.concurrencyOf(listener, method);
            };
        } catch (BeansException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "its concurrency cannot be read before the node starts; set maxOngoingRequests in @SwellDeployment ("
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage() + ")",
                    e);
        }
    }

    static String nameOf(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
