package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.Dispatchers;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.swell.replica.processors.ThreadGauge;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;

/**
 * Chooses the dispatcher for user code. With Swell's default, each deployment has its own threads, so that replicas
 * that block do not affect other deployments. All deployments share a dispatcher that an operator configured.
 */
final class UserDispatchers {

    private static final String DEFAULT = "swell.replica-host.user-code-dispatcher";

    private static final String SWELLS_EXECUTOR = "io.swell.replica.UserThreads";

    private final Dispatchers dispatchers;
    private final String configured;
    private final boolean isCopied;
    private final Map<DeploymentId, String> byDeployment = new HashMap<>();
    private final Map<DeploymentId, ThreadGauge> gauges = new HashMap<>();

    /** @param configured path of a dispatcher */
    UserDispatchers(ActorSystem<?> system, String configured) {
        this.dispatchers = Adapter.toClassic(system).dispatchers();
        this.configured = configured;
        this.isCopied = configured.equals(DEFAULT)
                && dispatchers.config(DEFAULT).getString("type").equals("Dispatcher");
    }

    /** The dispatcher of a deployment. */
    String of(DeploymentId deployment) {
        return isCopied ? byDeployment.computeIfAbsent(deployment, this::register) : configured;
    }

    /** Passes on the gauge of each deployment that has threads of its own. */
    void forEachGauge(BiConsumer<DeploymentId, ThreadGauge> each) {
        gauges.forEach(each);
    }

    /** Empty if it has none of its own. */
    List<Thread> threads(DeploymentId deployment) {
        ThreadGauge gauge = gauges.get(deployment);
        return gauge == null ? List.of() : gauge.threads();
    }

    /** What the deployment's threads have allocated; 0 if it has none of its own. */
    long allocatedBytes(DeploymentId deployment) {
        ThreadGauge gauge = gauges.get(deployment);
        return gauge == null ? 0 : gauge.allocatedBytes();
    }

    private String register(DeploymentId deployment) {
        String id = DEFAULT + "-" + deployment;
        ThreadGauge gauge = new ThreadGauge();
        gauges.put(deployment, gauge);
        dispatchers.registerConfigurator(
                id,
                measured(
                        dispatchers.config(DEFAULT).withValue("id", ConfigValueFactory.fromAnyRef(id)),
                        dispatchers.prerequisites(),
                        gauge));
        return id;
    }

    private static DispatcherConfigurator measured(
            Config dispatcher, DispatcherPrerequisites prerequisites, ThreadGauge gauge) {
        return new DispatcherConfigurator(dispatcher, prerequisites) {
            @Override
            public ExecutorServiceConfigurator configureExecutor() {
                ExecutorServiceConfigurator plain = super.configureExecutor();
                if (!dispatcher.getString("executor").equals(SWELLS_EXECUTOR)) {
                    return plain; // a fork-join pool takes Akka's factory only
                }
                return new ExecutorServiceConfigurator(dispatcher, prerequisites) {
                    @Override
                    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
                        ThreadFactory named = threads instanceof MonitorableThreadFactory akkas
                                ? akkas.withName(akkas.name() + "-" + id)
                                : threads;
                        return plain.createExecutorServiceFactory(id, gauge.measuring(named));
                    }
                };
            }
        };
    }
}
