package io.swell.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.swell.shared.id.DeploymentId;
import io.swell.worker.running.JobMeter;

/** The counters of one worker. They rise only on the node that reads its backlog, so that a sum over nodes is right. */
public record WorkerMeters(DeploymentId worker, JobMeter jobs) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        FunctionCounter.builder("swell.jobs.begun", jobs, meter ->
                        (double) meter.seenToBegin().jobs())
                .description("Jobs that have left a worker's queue.")
                .tag("deployment", worker.name())
                .register(registry);
        FunctionCounter.builder("swell.jobs.late", jobs, meter ->
                        (double) meter.seenToBegin().late())
                .description("Jobs that waited longer than slo.wait.")
                .tag("deployment", worker.name())
                .register(registry);
    }
}
