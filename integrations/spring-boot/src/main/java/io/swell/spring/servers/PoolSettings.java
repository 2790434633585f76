package io.swell.spring.servers;

import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Finds what sets the size of a pool, so that advice can name it. A key counts only if it reaches that pool: Spring Boot's keys have no
 * effect on an application's own beans, a prefix none on a pool behind a proxy, and code may overrule either. Otherwise a description stands
 * for the key.
 */
record PoolSettings(ConfigurableListableBeanFactory beans) {

    private static final int HIKARI_DEFAULT = 10;
    private static final int EXECUTOR_DEFAULT = 8;

    /** The keys of an executor's size and of its maximum. */
    record OfExecutor(String core, String maximum) {}

    /** @param bean empty if the pool is none */
    String hikari(String bean, Object pool, String poolName, int size) {
        return prefixOf(bean, pool)
                .map(prefix -> prefix + "maximum-pool-size")
                .filter(explains(size, !isOfSpringBoot(bean) || size == HIKARI_DEFAULT))
                .orElse("maximumPoolSize of " + poolName);
    }

    /** Spring Boot refuses its own keys for the pool beside a URL that asks for one. The properties override that URL's options. */
    String r2dbc(int number, int pools) {
        if (pools > 1 || !isOfSpringBoot("connectionFactory")) {
            return "maxSize of R2DBC pool " + number;
        }
        return environment().getProperty("spring.r2dbc.url", "").contains(":pool:")
                ? "spring.r2dbc.properties.maxSize"
                : "spring.r2dbc.pool.max-size";
    }

    /** A maximum that code has set must be raised there: Spring binds the core size first, which a started executor would refuse. */
    OfExecutor executor(String bean, ThreadPoolTaskExecutor executor) {
        boolean isOfBoot = isOfSpringBoot(bean);
        int coreSize = executor.getCorePoolSize();
        Optional<OfExecutor> keys = isOfBoot
                ? Optional.of(
                        new OfExecutor("spring.task.execution.pool.core-size", "spring.task.execution.pool.max-size"))
                : prefixOf(bean, executor)
                        .map(prefix -> new OfExecutor(prefix + "core-pool-size", prefix + "max-pool-size"));
        return new OfExecutor(
                keys.map(OfExecutor::core)
                        .filter(explains(coreSize, !isOfBoot || coreSize == EXECUTOR_DEFAULT))
                        .orElse("corePoolSize of the bean " + bean),
                keys.map(OfExecutor::maximum)
                        .filter(explains(executor.getMaxPoolSize(), false))
                        .orElse("maxPoolSize of the bean " + bean));
    }

    /** With its dot. Spring binds the object that the bean's method has returned, before any post-processor wraps it. */
    private Optional<String> prefixOf(String bean, Object pool) {
        if (!beans.containsBeanDefinition(bean)) {
            return Optional.empty();
        }
        Object singleton = beans.getSingleton(bean);
        Class<?> declared =
                beans.getMergedBeanDefinition(bean).getResolvableType().toClass();
        boolean isPool = pool.equals(singleton)
                || (singleton != null && pool.equals(AopProxyUtils.getSingletonTarget(singleton)))
                || pool.getClass().isAssignableFrom(declared);
        return Optional.ofNullable(beans.findAnnotationOnBean(bean, ConfigurationProperties.class))
                .filter(_ -> isPool)
                .map(bound -> bound.prefix().isEmpty() ? "" : bound.prefix() + ".");
    }

    /** Whether a key that is set has given the pool its size. */
    private Predicate<String> explains(int size, boolean ifUnset) {
        return key -> {
            try {
                return Binder.get(environment())
                        .bind(key, Integer.class)
                        .map(set -> set == size)
                        .orElse(ifUnset);
            } catch (BindException _) {
                return false; // a value that the pool has got would have stopped the start
            }
        };
    }

    private Environment environment() {
        return beans.getBean("environment", Environment.class);
    }

    private boolean isOfSpringBoot(String bean) {
        return beans.containsBeanDefinition(bean)
                && beans.getBeanDefinition(bean) instanceof AnnotatedBeanDefinition definition
                && definition.getMetadata().getClassName().startsWith("org.springframework.boot.");
    }
}
