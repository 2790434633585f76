package io.swell.spring.boot;

import io.swell.replica.ReplicaContext;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Creates and destroys the instances of deployment beans. Thread-safe. */
final class ReplicaInstances {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaInstances.class);
    private static final int HINT_DELAY_SECONDS = 10;
    private static final ThreadLocal<ReplicaContext> CREATING = new ThreadLocal<>();

    private final ConfigurableListableBeanFactory beans;

    /** Whether the context has started. Until then, singletons such as a database's migration may still be at work. */
    private final CompletableFuture<Boolean> hasStarted = new CompletableFuture<>();

    /** The name of each instance's bean. */
    private final Map<Object, String> living = Collections.synchronizedMap(new IdentityHashMap<>());

    ReplicaInstances(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** The replica whose instance this thread creates. */
    static ReplicaContext currentReplica() {
        ReplicaContext replica = CREATING.get();
        if (replica == null) {
            throw new StartRefused("only a bean with @SwellDeployment can inject a ReplicaContext");
        }
        return replica;
    }

    /** Lets replicas start, or fail if the context could not start. Only the first call counts. */
    void contextStarted(boolean hasSucceeded) {
        hasStarted.complete(hasSucceeded);
    }

    /** Waits until the context has started. */
    Object create(String bean, ReplicaContext replica) {
        awaitContext(replica);
        CREATING.set(replica);
        try {
            Object instance = beans.getBean(bean);
            living.put(instance, bean);
            return instance;
        } finally {
            CREATING.remove();
        }
    }

    private void awaitContext(ReplicaContext replica) {
        if (!hasStarted
                        .copy()
                        .completeOnTimeout(false, HINT_DELAY_SECONDS, TimeUnit.SECONDS)
                        .join()
                && !hasStarted.isDone()) {
            LOG.info(
                    "Replica waits until all singletons exist; a bean that calls it while it is created gets no answer. replica={}",
                    replica.replica());
        }
        if (!hasStarted.join()) {
            throw new IllegalStateException("the application has failed to start");
        }
    }

    void destroy(Object instance) {
        String bean = living.remove(instance);
        if (bean != null) {
            beans.destroyBean(bean, behindProxies(instance));
        }
    }

    /** For instances whose replicas had not stopped when the node's time was over. */
    void destroyRest() {
        List.of(living.keySet().toArray()).forEach(this::destroy);
    }

    /** A private destroy method would run on the proxy, whose fields are empty. */
    private static Object behindProxies(Object instance) {
        Object target = AopProxyUtils.getSingletonTarget(instance);
        return target == null ? instance : behindProxies(target);
    }
}
