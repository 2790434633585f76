package io.swell.spring.listeners;

import io.swell.spring.SwellDeployment;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * A listener with {@link SwellDeployment}, as far as it is known before its bean exists.
 *
 * @param name of its method or class, for messages
 * @param isOfClass whether the listener's annotation is on the class, so that several methods handle its messages
 * @param slots the default of its {@code max-ongoing-requests}
 */
record AnnotatedListener(
        String deployment,
        String name,
        String bean,
        Library library,
        boolean isOfClass,
        int slots,
        boolean perReplicaCallbacks) {

    static final String NEEDS_A_NUMBER =
            "max-ongoing-requests must be a number and not auto, since each slot is a consumer at the broker";

    static final String HAS_RETRY_TOPICS = " adds listeners whose lag is no backlog; retry with a DefaultErrorHandler";

    private static final Set<String> HANDLERS = Set.of("RabbitHandler", "KafkaHandler", "SqsHandler");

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

    /**
     * @param source the method or class with the listener's annotation
     * @throws IllegalArgumentException if the annotations or the signatures show that it cannot be scaled
     */
    static AnnotatedListener of(
            SwellDeployment deployment, String bean, AnnotatedElement source, ConfigurableListableBeanFactory beans) {
        MergedAnnotations annotations = annotationsOf(source);
        MergedAnnotation<?> listener = annotations.stream()
                .filter(each -> Library.of(each).isPresent())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "it needs @RabbitListener, @SqsListener or @KafkaListener, or else @Bean"));
        Library library = Library.of(listener).orElseThrow();
        List<SpringField> missing = SpringField.missingIn(library, beans.getBeanClassLoader());
        require(
                missing.isEmpty(),
                "this version of " + library + " is not supported, since it lacks the fields " + missing);
        require(
                !annotations.isPresent("org.springframework.kafka.annotation.RetryableTopic"),
                "@RetryableTopic" + HAS_RETRY_TOPICS);
        Set<Method> methods = source instanceof Class<?> type
                ? MethodIntrospector.selectMethods(type, (MethodFilter) AnnotatedListener::isHandler)
                : Set.of((Method) source);
        require(
                methods.stream().noneMatch(AnnotatedListener::isAsynchronous),
                "it is asynchronous, so its job goes on after it has returned; let it wait for the result");
        require(
                beans.getMergedBeanDefinition(bean).isSingleton(),
                "its bean must be a singleton that has no @SwellDeployment itself");
        int given = deployment.maxOngoingRequests();
        require(given != SwellDeployment.AUTO, NEEDS_A_NUMBER);
        int slots = given == 0 ? concurrency(library, new Attributes(listener, beans), methods) : given;
        require(slots > 0, "its concurrency must be positive, was: " + slots);
        return new AnnotatedListener(
                deployment.value(),
                nameOf(source),
                bean,
                library,
                source instanceof Class,
                slots,
                deployment.perReplicaCallbacks());
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement source) {
        return MergedAnnotations.from(source, SearchStrategy.TYPE_HIERARCHY);
    }

    /** Whether it handles messages for a listener on its class. */
    static boolean isHandler(Method method) {
        return annotationsOf(method).stream()
                .anyMatch(each -> HANDLERS.contains(each.getType().getSimpleName()));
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
    private static int concurrency(Library library, Attributes listener, Set<Method> methods) {
        try {
            return switch (library) {
                case RABBIT -> RabbitAdapter.concurrencyOf(listener);
                case KAFKA -> KafkaAdapter.concurrencyOf(listener);
                case SQS -> SqsAdapter.concurrencyOf(listener, methods);
            };
        } catch (BeansException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "its concurrency cannot be read before the node starts; set maxOngoingRequests in @SwellDeployment ("
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage() + ")",
                    e);
        }
    }

    static String nameOf(AnnotatedElement source) {
        return source instanceof Method method
                ? method.getDeclaringClass().getSimpleName() + "." + method.getName()
                : ((Class<?>) source).getSimpleName();
    }
}
