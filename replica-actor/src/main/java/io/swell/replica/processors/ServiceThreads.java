package io.swell.replica.processors;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The virtual threads that run the services of this process, by deployment. */
public final class ServiceThreads implements Extension {

    private static final ExtensionId<ServiceThreads> ID = new ExtensionId<>() {
        @Override
        public ServiceThreads createExtension(ActorSystem<?> system) {
            return new ServiceThreads();
        }
    };

    private final Map<DeploymentId, VirtualThreads> byDeployment = new ConcurrentHashMap<>();

    private final CarrierShares shares = new CarrierShares();

    ServiceThreads() {}

    public static ServiceThreads get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    public VirtualThreads of(DeploymentId deployment) {
        return byDeployment.computeIfAbsent(deployment, first -> new VirtualThreads());
    }

    /** Its last replica has ended. */
    public void release(DeploymentId deployment) {
        byDeployment.remove(deployment);
    }

    public List<Thread> threads(DeploymentId deployment) {
        VirtualThreads its = byDeployment.get(deployment);
        return its == null ? List.of() : its.threads();
    }

    /** Estimates a reading for each of these deployments that has virtual threads. One thread only. */
    public Map<DeploymentId, ThreadGauge.Reading> read(Set<DeploymentId> active, JvmThreads.Reading jvm) {
        Map<DeploymentId, VirtualThreads.Sample> samples = new HashMap<>();
        for (DeploymentId deployment : active) {
            VirtualThreads threads = byDeployment.get(deployment);
            if (threads != null) {
                samples.put(deployment, threads.sample());
            }
        }
        return shares.divide(samples, jvm.carriers(), jvm.activeCarriers());
    }
}
