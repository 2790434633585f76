package io.swell.spring.servers;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Finds what sets the size of a pool, so that advice can name it. Spring Boot's keys have no effect on an application's own beans. */
record PoolSettings(ConfigurableListableBeanFactory beans) {

    /** @param bean empty if the pool is none */
    String hikari(String bean, String poolName) {
        ConfigurationProperties bound = beans.containsBeanDefinition(bean)
                ? beans.findAnnotationOnBean(bean, ConfigurationProperties.class)
                : null;
        return bound == null ? "maximumPoolSize of " + poolName : bound.prefix() + ".maximum-pool-size";
    }

    String r2dbc(int number, int pools) {
        return pools == 1 && isOfSpringBoot("connectionFactory")
                ? "spring.r2dbc.pool.max-size"
                : "maxSize of R2DBC pool " + number;
    }

    String executor(String bean) {
        return isOfSpringBoot(bean) ? "spring.task.execution.pool.core-size" : "corePoolSize of the bean " + bean;
    }

    private boolean isOfSpringBoot(String bean) {
        return beans.containsBeanDefinition(bean)
                && beans.getBeanDefinition(bean) instanceof AnnotatedBeanDefinition definition
                && definition.getMetadata().getClassName().startsWith("org.springframework.boot.");
    }
}
