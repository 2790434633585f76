package io.swell.spring.beans;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import io.swell.replica.ReplicaContext;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.spring.SwellDeployment;
import io.swell.spring.settings.NodeSettings;
import java.lang.reflect.AnnotatedElement;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/** The {@link ReplicaContext} of a deployment bean that runs as a plain bean. It has the {@code handler-config}, and no actor system. */
public record PlainReplica(String deployment, Config config) implements ReplicaContext {

    /** Empty if the injection point is not that of a deployment bean. */
    public static Optional<ReplicaContext> at(InjectionPoint point, ConfigurableEnvironment environment) {
        return Stream.of((AnnotatedElement) point.getMember(), point.getMember().getDeclaringClass())
                .map(element -> AnnotatedElementUtils.findMergedAnnotation(element, SwellDeployment.class))
                .filter(Objects::nonNull)
                .findFirst()
                .map(SwellDeployment::value)
                .map(name -> new PlainReplica(
                        name,
                        NodeSettings.read(environment, Map.of(name, 0), Optional.empty())
                                .handlerConfig(name)));
    }

    @Override
    public ReplicaId replica() {
        return new ReplicaId(new DeploymentId(deployment), "plain");
    }

    @Override
    public Executor executor() {
        return new SimpleAsyncTaskExecutor(deployment + "-");
    }

    @Override
    public void recordMetric(String name, double value) {}

    @Override
    public ActorSystem<?> system() {
        throw noNode();
    }

    @Override
    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        throw noNode();
    }

    private StartRefused noNode() {
        return new StartRefused(
                "the bean of the deployment " + deployment + " needs an actor system, but this is a test"
                        + " slice or swell.enabled is false; enable Swell, or mock the bean");
    }
}
