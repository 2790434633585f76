package io.swell.spring.beans;

import io.swell.spring.SwellDeployment;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;

/**
 * Finds the beans with {@link SwellDeployment}, and puts a client in the place of each service. It creates no bean.
 *
 * <p>The original definition becomes an abstract one. Spring skips those in every search, so no instance is created by accident, for
 * instance for each event. {@link ReplicaInstances} creates the instances from it.
 *
 * <p>AOT processing sees the plain beans. The exchange happens at run time, with or without generated code.
 */
public final class DeploymentBeans implements BeanDefinitionRegistryPostProcessor, EnvironmentAware {

    /** The key that turns the node off. */
    public static final String ENABLED = "swell.enabled";

    /** The attribute of a definition that names the deployment which its bean stands for. */
    static final String DEPLOYMENT = DeploymentBeans.class.getName() + ".deployment";

    private final Map<String, DeploymentBean> byDeployment = new TreeMap<>();
    private final List<Class<?>> calledServices = new ArrayList<>();
    private boolean isEnabled = true;

    public static boolean isAotProcessing() {
        return Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
    }

    @Override
    public void setEnvironment(Environment environment) {
        isEnabled = environment.getProperty(ENABLED, Boolean.class, true);
    }

    /** In the order of their deployments' names; empty if Swell is disabled. */
    public Collection<DeploymentBean> all() {
        return byDeployment.values();
    }

    /** The interfaces that beans inject with {@code @SwellClient}. */
    public List<Class<?>> calledServices() {
        return calledServices;
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (isAotProcessing()) {
            return;
        }
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) registry;
        List<String> problems = new ArrayList<>();
        for (String name : beans.getBeanDefinitionNames()) {
            SwellDeployment annotation = beans.getBeanDefinition(name).isAbstract()
                    ? null
                    : beans.findAnnotationOnBean(name, SwellDeployment.class, false);
            if (annotation != null && !DeploymentBean.isListener(beans.getType(name, false))) {
                try {
                    adopt(name, annotation, beans);
                } catch (IllegalArgumentException e) {
                    problems.add("@SwellDeployment(\"" + annotation.value() + "\"): " + e.getMessage());
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new StartRefused(String.join("\n", problems));
        }
        if (isEnabled) {
            calledServices.addAll(ClientBeans.registerInjected(beans));
        }
        beans.clearMetadataCache();
    }

    private void adopt(String name, SwellDeployment annotation, DefaultListableBeanFactory beans) {
        if (isEnabled) {
            DeploymentBean bean = describe(name, annotation, beans);
            RootBeanDefinition original = (RootBeanDefinition) beans.getMergedBeanDefinition(name);
            beans.registerBeanDefinition(bean.template(), template(bean, original));
            replace(bean, original, beans);
        }
        if (beans.containsBeanDefinition(name)) {
            ClientBeans.standFor(annotation.value(), name, beans);
        }
    }

    private DeploymentBean describe(String name, SwellDeployment annotation, DefaultListableBeanFactory beans) {
        Class<?> type = beans.getType(name, false);
        if (type == null) {
            throw new IllegalArgumentException("the type of the bean " + name + " is not known before it is created");
        } else if (annotation.maxOngoingRequests() < 0 && annotation.maxOngoingRequests() != SwellDeployment.AUTO) {
            throw new IllegalArgumentException(
                    "maxOngoingRequests must not be negative, was: " + annotation.maxOngoingRequests());
        }
        Method method = ((RootBeanDefinition) beans.getMergedBeanDefinition(name)).getResolvedFactoryMethod();
        DeploymentBean bean = new DeploymentBean(
                annotation,
                name,
                type,
                method == null ? type : method,
                DeploymentBean.serviceOf(type, beans.getBeanClassLoader()));
        DeploymentBean other = byDeployment.putIfAbsent(bean.deployment(), bean);
        if (other != null) {
            throw new IllegalArgumentException("the beans " + other.name() + " and " + name
                    + " both have @SwellDeployment(\"" + bean.deployment() + "\"); a deployment has one");
        }
        return bean;
    }

    private static RootBeanDefinition template(DeploymentBean bean, RootBeanDefinition original) {
        RootBeanDefinition template = original.cloneBeanDefinition();
        template.setAbstract(true);
        template.setScope(ReplicaScope.NAME);
        // Pointcuts such as bean(orders) match qualifiers too.
        template.addQualifier(new AutowireCandidateQualifier(Qualifier.class, bean.name()));
        if (bean.service().isEmpty() && !bean.type().isInterface()) {
            // A proxy of the interface would lose the types of requests and responses.
            template.setAttribute(AutoProxyUtils.PRESERVE_TARGET_CLASS_ATTRIBUTE, true);
        }
        return template;
    }

    /** Overriding keeps the bean's position among the others, which decides the order of an injected list. */
    private static void replace(DeploymentBean bean, RootBeanDefinition original, DefaultListableBeanFactory beans) {
        if (bean.service().isEmpty()) {
            beans.removeBeanDefinition(bean.name());
            return;
        }
        boolean mayOverride = beans.isAllowBeanDefinitionOverriding();
        beans.setAllowBeanDefinitionOverriding(true);
        beans.registerBeanDefinition(bean.name(), ClientBeans.inPlaceOf(bean, original, beans));
        beans.setAllowBeanDefinitionOverriding(mayOverride);
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        beans.registerScope(ReplicaScope.NAME, new ReplicaScope());
        beans.addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object instance, String name) {
                if (instance instanceof BeanNameAware aware) {
                    all().stream()
                            .filter(bean -> bean.template().equals(name))
                            .forEach(bean -> aware.setBeanName(bean.name()));
                }
                return instance;
            }
        });
    }
}
