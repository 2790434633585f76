package io.swell.controller.cycle.intake;

import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.cluster.ClusterWatch;
import io.swell.controller.cycle.cluster.ClusterWatch.HostsFound;
import io.swell.controller.cycle.cluster.ClusterWatch.ProcessGone;
import io.swell.controller.cycle.cluster.ClusterWatch.ProcessJoined;
import io.swell.controller.cycle.cluster.ClusterWatch.ReachabilityChanged;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.HostBook;
import io.swell.controller.cycle.cluster.MessageCases;
import io.swell.controller.cycle.workers.BacklogOffers;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.routes.RoutingBook;
import io.swell.controller.saved.ControllerData;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.SayGoodbye;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.Set;

/**
 * Tells the parts of the controller when nodes join, leave or become unreachable. It introduces the controller to each replica host
 * that is found, and repeats that until the host answers.
 */
public final class Membership {

    private final Term term;
    private final ActorRef<ControllerCommand> controller;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final ControlCycle cycle;
    private final RoutingBook routing;
    private final HostBook hosts;
    private final BacklogOffers backlogs;
    private final long introductionMicros;
    private long introducedMicros;

    /** @param introduction how long a host has to answer an introduction before it is repeated */
    public Membership(
            ControllerState state,
            BacklogOffers backlogs,
            ActorRef<ControllerCommand> controller,
            Duration introduction,
            long nowMicros) {
        this.term = state.term();
        this.controller = controller;
        this.autoscaler = state.autoscaler();
        this.fleet = state.fleet();
        this.cycle = state.cycle();
        this.routing = state.routing();
        this.hosts = state.hosts();
        this.backlogs = backlogs;
        this.introductionMicros = introduction.toNanos() / 1_000;
        this.introducedMicros = nowMicros;
    }

    public void addTo(MessageCases cases) {
        cases.onChange(ProcessJoined.class, (joined, now) -> joined(joined, true))
                .onChange(SayGoodbye.class, (goodbye, now) -> saidGoodbye(goodbye.process(), now))
                .onChange(ProcessGone.class, (gone, now) -> gone(gone.process(), now))
                .onChange(ReachabilityChanged.class, (to, now) -> reachable(to.process(), to.reachable()))
                .onChange(HostsFound.class, (found, now) -> found(found.hosts(), now));
    }

    /** Takes in a member. It is new if it joined after this controller had started. */
    public void joined(ProcessJoined joined, boolean isNew) {
        boolean reports = joined.roles().contains(ClusterWatch.HANDLE_ROLE) && !joined.leaving();
        autoscaler.load().admit(joined.process(), reports, isNew);
        if (joined.roles().contains(ControllerData.ROLE)) {
            fleet.mayRunController(joined.process());
        }
        if (joined.roles().contains(ClusterWatch.REPLICA_ROLE)) {
            fleet.hostsExpected(Set.of(joined.process()));
            fleet.setUpNumber(joined.process(), joined.upNumber());
        }
    }

    /** The process has no handles any more; its replicas may run for a while. */
    private void saidGoodbye(ProcessId process, long nowMicros) {
        autoscaler.load().remove(process, nowMicros);
        routing.remove(process);
        backlogs.remove(process);
    }

    private void gone(ProcessId process, long nowMicros) {
        autoscaler.load().loseQueued(process);
        saidGoodbye(process, nowMicros);
        autoscaler.metrics().remove(process);
        hosts.remove(process);
        cycle.nodeGone(process, nowMicros);
    }

    private void reachable(ProcessId process, boolean isReachable) {
        autoscaler.load().unreachable(process, !isReachable);
        if (isReachable) {
            fleet.hostReachable(process);
        } else {
            fleet.hostUnreachable(process);
        }
    }

    /** @param found all present replica hosts */
    private void found(Set<ActorRef<HostCommand>> found, long nowMicros) {
        fleet.hostsAsked(nowMicros);
        hosts.introduce(found).forEach(this::introduce);
    }

    /** Repeats introductions that were not answered. */
    public void introduceAgain(long nowMicros) {
        if (nowMicros - introducedMicros >= introductionMicros) {
            introducedMicros = nowMicros;
            hosts.unanswered().forEach(this::introduce);
        }
    }

    private void introduce(ActorRef<HostCommand> host) {
        host.tell(new HostCommand.IntroduceController(term, controller));
    }
}
