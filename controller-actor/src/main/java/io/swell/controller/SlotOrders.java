package io.swell.controller;

import akka.actor.typed.ActorRef;
import io.swell.controller.slots.CallUse;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.transport.PayloadChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Passes the hosts' measurements to the autoscaler, and the slots that it chooses to callers and hosts. */
final class SlotOrders {

    private static final long INTERVAL_MICROS = 500_000;

    private final ControllerState state;
    private final RoutePublisher routes;
    private final PayloadChannel channel;
    private long dueMicros = Long.MIN_VALUE;
    private boolean hasRead;

    SlotOrders(ControllerState state, RoutePublisher routes, PayloadChannel channel) {
        this.state = state;
        this.routes = routes;
        this.channel = channel;
    }

    /** To be called before the decisions of a turn. */
    void read(long nowMicros) {
        hasRead = nowMicros >= dueMicros;
        if (hasRead) {
            dueMicros = nowMicros + INTERVAL_MICROS;
            state.autoscaler().observeUse(CallUse.of(state.fleet().uses().values()));
        }
    }

    /** To be called after them. A command is repeated until its host reports the number. */
    void send() {
        List<DeploymentId> resized = state.autoscaler().takeResized();
        resized.forEach(routes::changed);
        if (hasRead) {
            state.fleet().uses().forEach((process, use) -> correct(process, use, any -> true));
        } else if (!resized.isEmpty()) {
            correctOnly(new HashSet<>(resized));
        }
    }

    /** In a large cluster some deployment is resized in each turn, so only its own hosts are looked at. */
    private void correctOnly(Set<DeploymentId> resized) {
        Set<ProcessId> hosts = new HashSet<>();
        resized.forEach(id -> state.fleet().routable(id).forEach(replica -> hosts.add(replica.host())));
        state.fleet().uses().forEach((process, use) -> {
            if (hosts.contains(process)) {
                correct(process, use, resized::contains);
            }
        });
    }

    private void correct(ProcessId process, HostUse use, Predicate<DeploymentId> which) {
        ActorRef<HostCommand> host = state.hosts().host(process);
        for (HostUse.Share share : use.deployments()) {
            if (host != null
                    && which.test(share.deployment())
                    && share.measuredSlots() > 0
                    && state.specs().config(share.deployment()) != null
                    && share.measuredSlots() != of(share.deployment())) {
                channel.send(new HostCommand.SetSlots(state.term(), share.deployment(), of(share.deployment())), host);
            }
        }
    }

    /** The slots of each of the deployment's replicas. */
    int of(DeploymentId deployment) {
        return state.autoscaler().of(deployment).slots().present();
    }
}
