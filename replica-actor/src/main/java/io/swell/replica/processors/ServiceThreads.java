package io.swell.replica.processors;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;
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

    ServiceThreads() {}

    public static ServiceThreads get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    public VirtualThreads of(DeploymentId deployment) {
        return byDeployment.computeIfAbsent(deployment, first -> new VirtualThreads());
    }

    /**
     * Estimates a reading for each deployment that has a runnable thread.
     *
     * @param cpu processors that the process used, less those that other gauges have measured
     */
    public Map<DeploymentId, ThreadGauge.Reading> read(double cpu, boolean isProcessBusy) {
        Map<DeploymentId, VirtualThreads.Sample> samples = new HashMap<>();
        byDeployment.forEach((deployment, threads) -> samples.put(deployment, threads.sample()));
        samples.values().removeIf(sample -> sample.runnable() == 0);
        int mounted = samples.values().stream()
                .mapToInt(VirtualThreads.Sample::mounted)
                .sum();
        double cpuPerThread = Math.max(0, cpu) / Math.max(1, mounted);
        Map<DeploymentId, ThreadGauge.Reading> readings = new HashMap<>();
        samples.forEach((deployment, sample) -> readings.put(deployment, sample.reading(cpuPerThread, isProcessBusy)));
        return readings;
    }
}
