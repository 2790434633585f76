package io.swell.controller;

import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.intake.HostIntake;
import io.swell.controller.cycle.workers.BacklogOffers;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.deploy.OperatorRequests;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.Readings;

/** Hands each kind of {@link Readings} in a load report to the part of the controller that uses it. */
final class ReadingsIntake {

    private final Autoscaler autoscaler;
    private final ControlCycle cycle;
    private final BacklogOffers backlogs;
    private final HostIntake hosts;
    private final OperatorRequests operators;

    ReadingsIntake(ControllerState state, BacklogOffers backlogs, HostIntake hosts, OperatorRequests operators) {
        this.autoscaler = state.autoscaler();
        this.cycle = state.cycle();
        this.backlogs = backlogs;
        this.hosts = hosts;
        this.operators = operators;
    }

    void take(ProcessId process, Readings readings, long nowMicros) {
        backlogs.take(process, readings.offers(), nowMicros);
        readings.servers().forEach(use -> autoscaler.observeServer(use, nowMicros));
        readings.unexplained().forEach(found -> autoscaler.observeUnexplained(found, nowMicros));
        readings.errors().forEach(counts -> autoscaler.observeErrors(counts, nowMicros));
        readings.holdUps().forEach(news -> autoscaler.observeHoldUp(news, nowMicros));
        readings.routers().forEach(needs -> cycle.take(process, needs, nowMicros));
        readings.pools().forEach(pools -> cycle.cures().take(process, pools, nowMicros));
        readings.edges().forEach(edge -> autoscaler.chains().take(edge, nowMicros));
        readings.host().forEach(hosts::take);
        readings.canaries().forEach(operators::count);
    }
}
