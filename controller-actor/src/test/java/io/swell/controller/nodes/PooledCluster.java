package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.Effects;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.deployments.ReplicaTemplate;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.controller.nodes.machines.ProviderAnswer.Method;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The controller's {@link ControlCycle}, with simulated hosts and platforms. A test sets targets directly or reports load. */
final class PooledCluster implements Effects {

    static final long STEP_MICROS = Times.SECOND / 2;

    /** A call that takes effect, and is answered, at that time. */
    private record Delayed(Call call, NodeScaler asker, long atMicros) {}

    final Map<String, SimulatedPlatform> platforms = new LinkedHashMap<>();
    final List<SimulatedHost> outside = new ArrayList<>();
    final List<ReplicaOperation> orders = new ArrayList<>();
    final List<NodeCommand> commands = new ArrayList<>();
    final List<ProcessId> ended = new ArrayList<>();
    final SplittableRandom random;
    final SwellSettings settings;
    /** The share of calls that fail, before or after their effect, or are made twice, and of orders to hosts that are lost. */
    double faults;

    /** Whether the fleet hears of no members until a host is one, as in a real controller. */
    boolean hasRealStart;

    /** Lets a test change each host before it reports. */
    Consumer<SimulatedHost> beforeReport = host -> {};

    long now;
    double nodeSeconds;
    ReplicaFleet fleet;
    NodeScaler scaler;
    Autoscaler autoscaler;

    private final String hocon;
    private final DeployedSpecs specs;
    private final Map<DeploymentId, Integer> targets = new HashMap<>();
    private final Map<DeploymentId, String> versions = new HashMap<>();
    private final List<Delayed> calls = new ArrayList<>();
    private final Set<SimulatedHost> everyHost = new HashSet<>();
    private final Set<ProcessId> members = new HashSet<>();

    private final Map<DeploymentId, byte[]> policyStates = new HashMap<>();
    private ControlCycle cycle;
    private int replicasNamed;
    private boolean hadMembers;

    /** @param hocon the content of {@code swell} */
    PooledCluster(String hocon) {
        this(hocon, 1);
    }

    PooledCluster(String hocon, long seed) {
        this.random = new SplittableRandom(seed);
        this.hocon = hocon;
        this.settings = settingsOf(hocon);
        this.specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        settings.nodePools().forEach(pool -> platforms.put(pool.name(), new SimulatedPlatform(pool)));
        settings.deployments().forEach(deployment -> targets.put(deployment.id(), 0));
        replaceController();
    }

    /** The new one knows the targets, and nothing else. Calls of the old one may still take effect. */
    void replaceController() {
        hadMembers = false;
        autoscaler = new Autoscaler(settings.controller(), () -> 0);
        fleet = new ReplicaFleet(
                settings.controller(), Duration.ofSeconds(3), () -> "r" + ++replicasNamed, random, now);
        cycle = new ControlCycle(settings, specs, autoscaler, fleet, now);
        scaler = cycle.nodes();
        members.clear();
        for (DeploymentConfig config : settings.deployments()) {
            autoscaler.deploy(config.id(), config.autoscaling(), config.maxOngoingRequests(), now);
            update(config.id().name(), versions.getOrDefault(config.id(), "1"));
            scale(config.id().name(), requireNonNull(targets.get(config.id())));
        }
    }

    /** The new controller also gets what the last one saved of its pools. */
    void failOver() {
        byte[] crashes = fleet.quarantine().save(0);
        NodePlanner last = scaler.planner();
        replaceController();
        fleet.quarantine().restore(crashes, 0, now);
        last.configs().forEach(scaler.planner()::reconfigure);
        scaler.planner().restoreOrders(last.orders());
        scaler.planner().restore(last.memory());
    }

    /** As {@code apply} does: the pools get the settings of the file, with these changes. */
    PooledCluster apply(String changes) {
        settingsOf(hocon + "\n" + changes).nodePools().forEach(scaler.planner()::reconfigure);
        return this;
    }

    private static SwellSettings settingsOf(String hocon) {
        return SwellSettings.fromConfig(
                ConfigFactory.parseString("swell {" + hocon + "}").withFallback(ConfigFactory.defaultReference()));
    }

    /** Of all machines, for an hour. */
    double price() {
        return platforms.values().stream()
                .mapToDouble(platform -> platform.machines.size() * platform.pool.pricePerHour())
                .sum();
    }

    PooledCluster scale(String deployment, int replicas) {
        DeploymentId id = new DeploymentId(deployment);
        targets.put(id, replicas);
        autoscaler.order(id, new ScalingOrder(ScalingOrder.Kind.SCALE, replicas, ScalingOrder.UNLIMITED), now);
        return this;
    }

    /** Lets a new controller's policy decide, from these replicas on and with what an earlier one has saved. */
    void autoscale(DeploymentId id, int replicas) {
        autoscaler.deploy(requireNonNull(specs.config(id)), now);
        autoscaler.order(id, null, now);
        autoscaler.adopt(id, replicas);
        Optional.ofNullable(policyStates.get(id))
                .ifPresent(saved -> autoscaler.of(id).restore(saved, now));
    }

    void update(String deployment, String version) {
        DeploymentId id = new DeploymentId(deployment);
        versions.put(id, version);
        fleet.deploy(id, template(id, version));
    }

    ReplicaTemplate template(DeploymentId deployment, String version) {
        DeploymentConfig config = requireNonNull(specs.config(deployment));
        return new ReplicaTemplate(
                version,
                config.resources(),
                config.gracefulShutdownTimeout(),
                version,
                config.dedicatedNodes(),
                !config.handler().isBlank());
    }

    SimulatedHost addOutside(String name, double cpu) {
        SimulatedHost host = new SimulatedHost("", name, 1, new ResourceAmounts(Map.of("cpu", cpu)));
        outside.add(host);
        return host;
    }

    /** The first pool. */
    SimulatedPlatform platform() {
        return platforms.values().iterator().next();
    }

    SimulatedPlatform platform(String pool) {
        return requireNonNull(platforms.get(pool));
    }

    List<SimulatedHost> hosts() {
        return Stream.concat(
                        outside.stream(),
                        platforms.values().stream()
                                .flatMap(platform -> platform.machines.values().stream())
                                .map(machine -> machine.host)
                                .filter(Objects::nonNull))
                .toList();
    }

    int running(String deployment) {
        return hosts().stream()
                .mapToInt(host -> host.running(deployment).size())
                .sum();
    }

    int hostsSoFar() {
        return everyHost.size();
    }

    List<ReplicaId> cutOff() {
        return everyHost.stream().flatMap(host -> host.cutOff.stream()).toList();
    }

    NodesStatus status() {
        return scaler.planner().status().orElseThrow();
    }

    /** Of the first pool. */
    PoolStatus pool() {
        return status().pools().get(0);
    }

    PooledCluster run(double seconds) {
        for (long end = now + (long) (seconds * Times.SECOND); now < end; ) {
            step();
        }
        return this;
    }

    /** Returns the seconds that it took. */
    double runUntil(BooleanSupplier done, double mostSeconds) {
        long began = now;
        while (!done.getAsBoolean()) {
            if (now - began >= mostSeconds * Times.SECOND) {
                throw new AssertionError(
                        "not within " + mostSeconds + " s: " + scaler.planner().status());
            }
            step();
        }
        return (double) (now - began) / Times.SECOND;
    }

    void step() {
        now += STEP_MICROS;
        for (SimulatedPlatform platform : platforms.values()) {
            nodeSeconds += platform.machines.size() * (double) STEP_MICROS / Times.SECOND;
            platform.advance(now);
        }
        report();
        cycle.settle(now, this);
        for (int round = 0; round < 3 && answerCalls(); round++) {
            cycle.settle(now, this);
        }
    }

    private void report() {
        Set<ProcessId> present = new HashSet<>();
        for (SimulatedHost host : hosts()) {
            present.add(host.process);
            everyHost.add(host);
            if (host.mayRunController) {
                fleet.mayRunController(host.process);
            }
        }
        members.stream().filter(member -> !present.contains(member)).forEach(gone -> fleet.hostGone(gone, now));
        members.clear();
        members.addAll(present);
        hadMembers |= !present.isEmpty();
        if (hadMembers || !hasRealStart) {
            fleet.hostsExpected(present);
        }
        for (SimulatedHost host : hosts()) {
            host.advance(now);
            beforeReport.accept(host);
            if (host.isSilent) {
                fleet.hostUnreachable(host.process);
            } else if (!isFaulty()) {
                fleet.hostReachable(host.process);
                fleet.hostReported(host.report(now), now);
            }
        }
    }

    @Override
    public void decided(List<Autoscaler.Change> changes) {
        autoscaler.takePolicyStates(now).forEach(saved -> policyStates.put(saved.deployment(), saved.bytes()));
    }

    @Override
    public void replica(ReplicaOperation order) {
        orders.add(order);
        host(order.host()).ifPresent(host -> host.obey(order, now));
    }

    @Override
    public void nodeEnded(ProcessId process) {
        ended.add(process);
    }

    @Override
    public void node(NodeCommand command) {
        commands.add(command);
        if (command instanceof NodeCommand.Seal seal) {
            host(seal.host()).ifPresent(host -> host.seal(seal));
        } else if (command instanceof Call call) {
            calls.add(new Delayed(call, scaler, now + (isFaulty() ? random.nextLong(5 * Times.SECOND) : 0)));
        }
    }

    /** Empty if it is gone, or the message is lost. */
    private Optional<SimulatedHost> host(ProcessId process) {
        return isFaulty()
                ? Optional.empty()
                : hosts().stream().filter(host -> host.process.equals(process)).findFirst();
    }

    private boolean answerCalls() {
        List<Delayed> due =
                calls.stream().filter(call -> call.atMicros() <= now).toList();
        calls.removeAll(due);
        due.forEach(delayed -> delayed.asker().answered(carryOut(delayed.call()), now));
        return !due.isEmpty();
    }

    private ProviderAnswer carryOut(Call call) {
        SimulatedPlatform platform = platform(call.pool());
        Map<Method, String> failures = new EnumMap<>(Method.class);
        if (call.growTo().orElse(0) > Math.min(platform.maximum, platform.refusesAbove)) {
            failures.put(Method.GROW, "the count is above the group's maximum");
        } else {
            call.growTo()
                    .ifPresent(count -> attempt(platform, Method.GROW, () -> platform.growTo(count, now), failures));
        }
        call.cancelTo()
                .ifPresent(count -> attempt(platform, Method.CANCEL, () -> platform.cancelOrders(count), failures));
        call.remove().forEach(id -> attempt(platform, Method.REMOVE, () -> platform.remove(id, now), failures));
        attempt(platform, Method.LIST, () -> platform.protections.putAll(call.protect()), failures);
        return new ProviderAnswer(
                call.pool(),
                failures.containsKey(Method.LIST) ? Optional.empty() : Optional.of(platform.list(now)),
                failures);
    }

    private void attempt(SimulatedPlatform platform, Method method, Runnable effect, Map<Method, String> failures) {
        if (!platform.outage.isEmpty() || isFaulty()) {
            failures.put(method, platform.outage.isEmpty() ? "refused" : platform.outage);
            return;
        }
        effect.run();
        if (isFaulty()) {
            effect.run();
        }
        if (isFaulty()) {
            failures.put(method, "timed out after its effect");
        }
    }

    private boolean isFaulty() {
        return faults > 0 && random.nextDouble() < faults;
    }
}
