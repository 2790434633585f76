package io.swell.spring.boot;

import io.swell.spring.settings.NodeSettings;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Makes the node of a test's context a cluster of its own on free ports, so that cached contexts run side by side. These settings
 * override the application's files, and a test's own properties override them.
 */
record TestNode() implements ContextCustomizer {

    static final class Factory implements ContextCustomizerFactory {
        @Override
        public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> given) {
            return new TestNode();
        }
    }

    private static final Map<String, Object> SETTINGS = Map.ofEntries(
            Map.entry("akka.remote.artery.canonical.hostname", "127.0.0.1"),
            // A node at any free port writes no state folder.
            Map.entry("akka.remote.artery.canonical.port", 0),
            Map.entry("akka.remote.artery.bind.hostname", ""),
            Map.entry("akka.remote.artery.bind.port", ""),
            Map.entry("akka.cluster.seed-nodes", ""),
            Map.entry("akka.cluster.roles", "controller,handle,replica"),
            // A single node need not wait for others.
            Map.entry("akka.cluster.gossip-interval", "100ms"),
            Map.entry("akka.cluster.leader-actions-interval", "100ms"),
            Map.entry("akka.cluster.periodic-tasks-initial-delay", "10ms"),
            Map.entry("akka.coordinated-shutdown.exit-jvm", "off"),
            Map.entry("swell.cluster.join-itself", true),
            Map.entry("swell.values.copy-local", true),
            Map.entry("swell.http.port", 0),
            Map.entry("swell.management.port", 0),
            // With `auto`, the machine would decide how many replicas run.
            Map.entry("swell.replica-host.resources.cpu", 10_000),
            Map.entry("swell.replica-host.resources.memory", "1TiB"));

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration test) {
        context.getEnvironment()
                .getPropertySources()
                .addBefore(
                        StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME,
                        new MapPropertySource(NodeSettings.TEST_SOURCE, SETTINGS));
        // A slice has no auto-configuration of Swell, but its beans may inject a @SwellClient that the test mocks.
        if (context.getBeanFactory() instanceof BeanDefinitionRegistry registry) {
            registry.registerBeanDefinition(
                    InjectionConfiguration.class.getName(), new RootBeanDefinition(InjectionConfiguration.class));
        }
    }
}
