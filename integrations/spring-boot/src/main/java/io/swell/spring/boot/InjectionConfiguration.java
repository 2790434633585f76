package io.swell.spring.boot;

import io.swell.replica.ReplicaContext;
import io.swell.spring.beans.InjectedClients;
import io.swell.spring.beans.PlainReplica;
import io.swell.spring.beans.ReplicaScope;
import io.swell.spring.beans.StartRefused;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.ConfigurableEnvironment;

/** The beans behind {@code @SwellClient} and {@link ReplicaContext}. They also exist without a node, as in a test slice. */
@Configuration(proxyBeanMethods = false)
class InjectionConfiguration {

    @Bean
    InjectedClients swellInjectedClients(ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return new InjectedClients(beans, environment);
    }

    /** What {@link io.swell.spring.SwellClient} refers to. */
    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    InjectedClients.Injected swellInjectedClient(InjectionPoint point, InjectedClients clients) {
        return clients.at(point);
    }

    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    ReplicaContext swellReplicaContext(InjectionPoint point, ConfigurableEnvironment environment) {
        return ReplicaScope.currentReplica()
                .or(() -> PlainReplica.at(point, environment))
                .orElseThrow(() -> new StartRefused("only a bean with @SwellDeployment can inject a ReplicaContext"));
    }
}
