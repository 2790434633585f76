package io.swell.spring.beans;

import io.swell.Swell;
import io.swell.spring.OutsidePools;
import io.swell.spring.settings.NodeSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/** Removes the beans with {@link OutsidePools} from a node of a pool. It is no condition, which AOT processing would decide for all nodes. */
public record PoolBeans(ConfigurableEnvironment environment) implements BeanDefinitionRegistryPostProcessor {

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) registry;
        List<String> marked = Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> isMarked(name, beans))
                .toList();
        if (!marked.isEmpty() && !DeploymentBeans.isAotProcessing() && isInPool()) {
            marked.forEach(beans::removeBeanDefinition);
        }
    }

    /** The beans of a marked configuration class cannot exist without it. */
    public static boolean isMarked(String name, ConfigurableListableBeanFactory beans) {
        BeanDefinition definition = beans.getBeanDefinition(name);
        String factory = definition.getFactoryBeanName();
        return !definition.isAbstract()
                && (beans.findAnnotationOnBean(name, OutsidePools.class, false) != null
                        || (factory != null && beans.containsBeanDefinition(factory) && isMarked(factory, beans)));
    }

    private boolean isInPool() {
        return Swell.isPoolProcess()
                || NodeSettings.read(environment, Map.of(), Optional.empty()).isInPool();
    }
}
