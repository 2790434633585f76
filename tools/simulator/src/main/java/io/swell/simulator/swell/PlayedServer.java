package io.swell.simulator.swell;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.measure.OpenRequests;
import io.swell.shared.measure.PoolUse;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.simulator.Cores;
import io.swell.simulator.ServingNode;
import java.util.List;

/** Measures one node of a server in virtual time, with the {@link OpenRequests} and the {@link ServerGauge} of a real node. */
final class PlayedServer implements ServingNode.Filter {

    final LoadMeter meter;

    private final HandleId id;
    private final ProcessId process;
    private final double sloWait;
    private final SimulatedPusher pusher;
    private final OpenRequests<Integer> requests;
    private final ServerGauge gauge = new ServerGauge();
    private double now;
    private double readAt;

    /** @param number of the node, from 0 */
    PlayedServer(DeploymentConfig config, int number, SimulatedPusher pusher, double startedAt) {
        this.id = new HandleId(config.id(), Long.MAX_VALUE - number);
        this.process = new ProcessId(config.id() + "-" + number + ":1", number);
        this.sloWait = MeteredCalls.sloWait(config);
        this.pusher = pusher;
        this.now = startedAt;
        this.readAt = startedAt;
        this.meter = new LoadMeter(nanos());
        this.requests = new OpenRequests<>(meter, this::nanos, () -> pusher.hurry(config.id(), now));
        pusher.register(id, meter);
    }

    @Override
    public void begin(int request, double at) {
        now = at;
        requests.begin(request, nanos());
    }

    @Override
    public void end(int request, double waited, boolean hasFailed, double at) {
        now = at;
        requests.end(request, hasFailed, waited > sloWait, nanos());
    }

    /** To be called many times a second. */
    void sample(PoolUse threads, List<PoolUse> connections, double at) {
        now = at;
        requests.estimate(gauge.sample(List.of(threads), connections, requests.inside(), requests.limit()));
    }

    /** Whether the samples since the last report make a second. */
    boolean isReportDue() {
        return now - readAt > 0.999;
    }

    /** @param use since the last report */
    ServerUse report(Cores.Use use, double processors, boolean hasReplica) {
        ServerGauge.Reading reading = gauge.read(
                requests.takeTotals(),
                new ServerGauge.Cpu(processors, use.cpu(), use.cpu(), use.waiting()),
                now - readAt);
        readAt = now;
        return ServerUse.of(id.deployment(), process, hasReplica, reading);
    }

    /** The node ends. It must have no requests. */
    void close() {
        pusher.remove(id, now);
    }

    private long nanos() {
        return SimulatedPusher.nanos(now);
    }
}
