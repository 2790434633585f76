package io.swell.spring.boot;

import static java.util.Objects.requireNonNull;

import io.swell.Swell;
import io.swell.spring.SwellDeployment;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/** Finds the beans with {@link SwellDeployment}, and puts a client in the place of each service. It creates no bean. */
final class DeploymentBeans implements BeanDefinitionRegistryPostProcessor {

    private final Map<String, DeploymentBean> byDeployment = new TreeMap<>();

    Set<String> names() {
        return byDeployment.keySet();
    }

    Collection<DeploymentBean> all() {
        return byDeployment.values();
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
        for (String name : registry.getBeanDefinitionNames()) {
            BeanDefinition definition = registry.getBeanDefinition(name);
            SwellDeployment annotation =
                    definition.isAbstract() ? null : beans.findAnnotationOnBean(name, SwellDeployment.class, false);
            if (annotation != null) {
                DeploymentBean bean =
                        DeploymentBean.of(annotation.value(), name, requireNonNull(beans.getType(name, false)));
                add(bean);
                reserveForReplicas(definition, bean);
                bean.service()
                        .ifPresent(service -> registry.registerBeanDefinition(
                                "swellClient." + bean.deployment(), client(bean.deployment(), service, beans)));
            }
        }
        beans.clearMetadataCache();
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

    private void add(DeploymentBean bean) {
        DeploymentBean other = byDeployment.putIfAbsent(bean.deployment(), bean);
        if (other != null) {
            throw new StartRefused("the beans " + other.bean() + " and " + bean.bean()
                    + " both have @SwellDeployment(\"" + bean.deployment() + "\"); a deployment has one");
        }
    }

    private static void reserveForReplicas(BeanDefinition definition, DeploymentBean bean) {
        definition.setScope(BeanDefinition.SCOPE_PROTOTYPE);
        // A bean that injected an instance would call it directly, past all replicas.
        definition.setAutowireCandidate(false);
        if (bean.service().isEmpty() && !bean.type().isInterface()) {
            // A proxy of the interface would lose the types of requests and responses.
            definition.setAttribute(AutoProxyUtils.PRESERVE_TARGET_CLASS_ATTRIBUTE, true);
        }
    }

    private static <S> BeanDefinition client(
            String deployment, Class<S> service, ConfigurableListableBeanFactory beans) {
        RootBeanDefinition client =
                new RootBeanDefinition(service, () -> beans.getBean(Swell.class).client(deployment, service));
        client.addQualifier(new AutowireCandidateQualifier(Qualifier.class, deployment));
        // Not post-processed: advice on the interface, such as a transaction, belongs to the replica alone.
        client.setSynthetic(true);
        return client;
    }
}
