package io.swell.spring.listeners;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;

/**
 * Tracks the running {@code @Async} methods, by an advice that follows Spring's own onto the executor's thread. Executors cannot be
 * asked instead: some are no beans, and that for virtual threads does not count its tasks. Thread-safe.
 */
final class AsyncMethods implements BeanPostProcessor {

    private final Set<MethodInvocation> running = ConcurrentHashMap.newKeySet();
    private final AtomicLong ended = new AtomicLong();

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof AsyncAnnotationAdvisor async) {
                    proxy.addAdvisor(
                            proxy.indexOf(async) + 1,
                            new DefaultPointcutAdvisor(async.getPointcut(), (MethodInterceptor) this::track));
                }
            }
        }
        return bean;
    }

    private @Nullable Object track(MethodInvocation call) throws Throwable {
        running.add(call);
        try {
            return call.proceed();
        } finally {
            ended.incrementAndGet();
            running.remove(call);
        }
    }

    Stream<String> running() {
        return running.stream().map(call -> ClassUtils.getQualifiedMethodName(call.getMethod()));
    }

    /** How many calls have ended so far. */
    long ended() {
        return ended.get();
    }
}
