package io.swell.spring.boot;

import akka.actor.ClassicActorSystemProvider;
import io.swell.Swell;
import io.swell.replica.ReplicaContext;
import io.swell.spring.settings.NodeSettings;
import java.util.Optional;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.ConfigurableEnvironment;

/** The beans of the starter. {@link DeploymentBeans} adds a client for each service, and {@link ActuatorHealth} an indicator. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Import(ActuatorHealth.class)
public class SwellAutoConfiguration {

    @Bean
    static DeploymentBeans swellDeploymentBeans() {
        return new DeploymentBeans();
    }

    @Bean
    NodeSettings swellConfig(
            ConfigurableEnvironment environment, DeploymentBeans deployments, ObjectProvider<Launch> launch) {
        return Swell.isPoolProcess()
                ? NodeSettings.ofPoolProcess()
                : NodeSettings.read(
                        environment,
                        deployments.names(),
                        Optional.ofNullable(launch.getIfAvailable()).map(Launch::poolDefaults));
    }

    @Bean
    SpringNode swellNode(
            ConfigurableListableBeanFactory beans,
            NodeSettings settings,
            DeploymentBeans deployments,
            ObjectProvider<ClassicActorSystemProvider> systems) {
        return new SpringNode(beans, settings, deployments.all(), ProgramSystem.among(systems));
    }

    @Bean(destroyMethod = "") // the node closes it, earlier
    Swell swell(SpringNode node) {
        return node.swell();
    }

    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    ReplicaContext swellReplicaContext() {
        return ReplicaInstances.currentReplica();
    }

    @Bean
    InjectedClients swellInjectedClients(Swell swell, ConfigurableEnvironment environment) {
        return new InjectedClients(swell, environment);
    }

    /** What {@link io.swell.spring.SwellClient} refers to. */
    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    InjectedClients.Injected swellInjectedClient(InjectionPoint point, InjectedClients clients) {
        return clients.at(point);
    }

    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    NodeAvailability applicationAvailability() {
        return new NodeAvailability();
    }
}
