package io.swell.spring.checks;

import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.DeploymentBeans;
import io.swell.spring.beans.InjectionPoints;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.util.StringUtils;

/** Warns of beans that inject the class of a deployment bean. Spring alone would only say that it finds no such bean. */
public final class ClassInjections implements BeanFactoryPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(ClassInjections.class);

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        Collection<DeploymentBean> deployments =
                beans.getBean(DeploymentBeans.class).all();
        if (deployments.isEmpty()) {
            return;
        }
        for (String name : beans.getBeanDefinitionNames()) {
            for (DependencyDescriptor point : InjectionPoints.of(name, beans)) {
                Class<?> wanted = InjectionPoints.typeOf(point).toClass();
                deployments.stream()
                        .filter(bean -> !wanted.isInterface() && wanted == bean.type())
                        .filter(bean -> beans.getBeanNamesForType(wanted, true, false).length == 0)
                        .forEach(bean -> {
                            warn(point, bean);
                            startNodeFirst(beans.getBeanDefinition(name));
                        });
            }
        }
    }

    private static void warn(DependencyDescriptor point, DeploymentBean bean) {
        LOG.warn(
                "{} injects the class {}, whose instances belong to replicas; inject {} instead. deployment={}",
                InjectionPoints.nameOf(point),
                bean.type().getSimpleName(),
                bean.service().map(it -> "the interface " + it.getSimpleName()).orElse("a @SwellClient"),
                bean.deployment());
    }

    /** The injection will fail the start. Before that, the node names what else must change. */
    private static void startNodeFirst(BeanDefinition definition) {
        definition.setDependsOn(StringUtils.addStringToArray(definition.getDependsOn(), "swellNode"));
    }
}
