package io.swell.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

/**
 * Makes a class or the result of a {@code @Bean} method a deployment. It must implement the interface of a service, {@link
 * io.swell.replica.RequestHandler} or {@link io.swell.worker.QueueWorker}.
 *
 * <p>Each replica has its own instance, which is destroyed when the replica stops. Besides beans, it can inject its {@link
 * io.swell.replica.ReplicaContext}. Other beans cannot inject an instance: a client of the service takes its place, with its name,
 * qualifiers and order. With {@code swell.enabled=false}, and in a test slice, it is a plain bean.
 *
 * <p>It can also stand beside {@code @RabbitListener}, {@code @SqsListener} or {@code @KafkaListener}, on a method of a plain singleton.
 * If the listener is a class, it stands on that class, its {@code @Bean} method or a handler, and the bean stays a singleton. Each replica is
 * then one listener container, and the listener's concurrency is the default of {@link #maxOngoingRequests}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Component
public @interface SwellDeployment {

    /** For {@link #maxOngoingRequests}: Swell measures how many calls a replica can take, up to {@code max-auto-requests}. */
    int AUTO = Integer.MIN_VALUE;

    /** The name of the deployment. On a class it is also the name of the bean. */
    @AliasFor(annotation = Component.class)
    String value();

    /**
     * How many calls or jobs each replica works on concurrently, or {@link #AUTO}; further ones wait. 0 leaves it to
     * {@code swell.deployment-defaults}, which has 5. The deployment's own {@code max-ongoing-requests} takes precedence.
     */
    int maxOngoingRequests() default 0;

    /**
     * Whether the bean's {@code @Scheduled} methods, runners and event listeners are meant to run in each replica, for example to fill its
     * cache. For a Kafka listener, whether its callback for assigned partitions may run at each change of the number of replicas. If false,
     * an application with such a callback does not start.
     */
    boolean perReplicaCallbacks() default false;
}
