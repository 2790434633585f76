package io.swell.spring.boot;

import akka.actor.ClassicActorSystemProvider;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.spring.beans.DeploymentBean;
import io.swell.spring.beans.DeploymentBeans;
import io.swell.spring.beans.InstanceEvents;
import io.swell.spring.beans.PoolBeans;
import io.swell.spring.checks.ClassInjections;
import io.swell.spring.health.ApplicationHealth;
import io.swell.spring.health.ProbesWithoutNode;
import io.swell.spring.listeners.ListenersConfiguration;
import io.swell.spring.listeners.ScaledListeners;
import io.swell.spring.servers.ServersConfiguration;
import io.swell.spring.settings.NodeSettings;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** The beans of the starter. {@link DeploymentBeans} adds a client for each service, and {@link ActuatorHealth} the indicators. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Import(InjectionConfiguration.class)
public class SwellAutoConfiguration {

    @Bean
    static DeploymentBeans swellDeploymentBeans() {
        return new DeploymentBeans();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = DeploymentBeans.ENABLED, matchIfMissing = true)
    @Import({ListenersConfiguration.class, ServersConfiguration.class})
    static class WithNode {

        @Bean
        static ActuatorHealth swellActuatorHealth() {
            return new ActuatorHealth();
        }

        @Bean
        static PoolBeans swellPoolBeans(ConfigurableEnvironment environment) {
            return new PoolBeans(environment);
        }

        @Bean
        static ClassInjections swellClassInjections() {
            return new ClassInjections();
        }

        @Bean
        NodeSettings swellConfig(
                ConfigurableApplicationContext context,
                DeploymentBeans deployments,
                ScaledListeners listeners,
                ObjectProvider<Launch> launch) {
            // Tomcat asks for filters with its own class loader, and each change of it has all files of defaults parsed
            // again.
            ClassLoader before = ClassUtils.overrideThreadContextClassLoader(context.getClassLoader());
            try {
                return Swell.isPoolProcess()
                        ? NodeSettings.ofPoolProcess()
                        : NodeSettings.read(
                                context.getEnvironment(),
                                listeners.slotsWith(deployments.all().stream()
                                        .collect(Collectors.toMap(
                                                DeploymentBean::deployment,
                                                bean -> bean.annotation().maxOngoingRequests()))),
                                Optional.ofNullable(launch.getIfAvailable()).map(Launch::poolDefaults));
            } finally {
                ClassUtils.overrideThreadContextClassLoader(before);
            }
        }

        @Bean
        ApplicationHealth swellApplicationHealth(ConfigurableApplicationContext context) {
            return new ApplicationHealth(context);
        }

        @Bean
        InstanceEvents swellInstanceEvents(ConfigurableApplicationContext context) {
            return new InstanceEvents(context);
        }

        @Bean
        SpringNode swellNode(
                ConfigurableApplicationContext context,
                NodeSettings settings,
                DeploymentBeans deployments,
                InstanceEvents events,
                ObjectProvider<ClassicActorSystemProvider> systems) {
            return new SpringNode(context, settings, deployments, events, ProgramSystem.among(systems));
        }

        @Bean(destroyMethod = "") // the node closes it, earlier
        @Lazy // asking for it starts the node
        Swell swell(SpringNode node) {
            return node.swell();
        }

        @Bean
        @ConditionalOnMissingBean(ApplicationAvailability.class)
        NodeAvailability applicationAvailability() {
            return new NodeAvailability();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = DeploymentBeans.ENABLED, havingValue = "false")
    @ConditionalOnProperty(NodeMain.PLATFORM_CONFIG)
    @Import({ApplicationHealth.class, ProbesWithoutNode.class})
    static class SwitchedOffOnPlatform {}
}
