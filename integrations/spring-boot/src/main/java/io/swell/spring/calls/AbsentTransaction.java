package io.swell.spring.calls;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Takes the place of the caller's transaction on a replica's thread, and throws at whatever would have joined it. Transaction managers,
 * templates and the shared {@code EntityManager} all look for their thread's resource before they do any work, and Spring then asks its
 * holder whether it {@linkplain ResourceHolder#isVoid is void}. Thread-safe.
 */
final class AbsentTransaction {

    /** Refuses an event whose listener would wait for the caller's commit. Without a transaction, Spring would drop it. */
    record Events(AbstractApplicationContext context) implements ApplicationListener<ApplicationEvent>, Ordered {

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            Holder holder = CURRENT.get();
            if (holder != null
                    && context.getApplicationListeners().stream()
                            .anyMatch(listener -> listener instanceof TransactionalApplicationListener
                                    && listener instanceof GenericApplicationListener generic
                                    && generic.supportsEventType(ResolvableType.forInstance(event)))) {
                throw holder.refusal("publishes an event for a @TransactionalEventListener");
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        /** Only the publisher's thread tells whether it lacks a transaction. */
        @Override
        public boolean supportsAsyncExecution() {
            return false;
        }
    }

    private record Holder(String call) implements ResourceHolder {

        /** Spring also asks while the holder is bound and unbound, when it is not the current one. */
        @Override
        public boolean isVoid() {
            if (equals(CURRENT.get())) {
                throw refusal("uses a transactional resource");
            }
            return true;
        }

        IllegalTransactionStateException refusal(String what) {
            return new IllegalTransactionStateException(call + ", and " + what + ". A deployment cannot join that"
                    + " transaction, so it would not see the caller's changes, and would not be rolled back with them."
                    + " Call it outside the transaction, or insert a job within it. If its work is independent,"
                    + " annotate the method with @Transactional(propagation = REQUIRES_NEW)");
        }

        @Override
        public void reset() {}

        @Override
        public void unbound() {}
    }

    /** Resources that follow a transaction even if its manager belongs to another resource. */
    private static final List<String> FOLLOWERS = List.of(
            "javax.sql.DataSource",
            "jakarta.persistence.EntityManagerFactory",
            "org.springframework.amqp.rabbit.connection.ConnectionFactory",
            "org.springframework.kafka.core.ProducerFactory");

    private static final ThreadLocal<@Nullable Holder> CURRENT = new ThreadLocal<>();

    private final SingletonSupplier<List<Object>> resources;

    AbsentTransaction(ListableBeanFactory beans) {
        this.resources = SingletonSupplier.of(() -> resourcesIn(beans));
    }

    private static List<Object> resourcesIn(ListableBeanFactory beans) {
        ClassLoader classes = AbsentTransaction.class.getClassLoader();
        return Stream.<Object>concat(
                        beans.getBeanProvider(ResourceTransactionManager.class).stream()
                                .map(ResourceTransactionManager::getResourceFactory),
                        FOLLOWERS.stream()
                                .filter(type -> ClassUtils.isPresent(type, classes))
                                .map(type -> ClassUtils.resolveClassName(type, classes))
                                .flatMap(type -> beans.getBeansOfType(type, false, true).values().stream()))
                .toList();
    }

    static boolean isOnThisThread() {
        return CURRENT.get() != null;
    }

    /**
     * Holds for this thread until the result is closed.
     *
     * @param call says which method is called within which transaction
     */
    AutoCloseable enter(String call) {
        if (isOnThisThread()) {
            return () -> {};
        }
        List<Object> free = resources.obtain().stream()
                .filter(resource -> !TransactionSynchronizationManager.hasResource(resource))
                .toList();
        Holder holder = new Holder(call);
        free.forEach(resource -> TransactionSynchronizationManager.bindResource(resource, holder));
        CURRENT.set(holder);
        return () -> {
            CURRENT.remove();
            free.forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
        };
    }
}
