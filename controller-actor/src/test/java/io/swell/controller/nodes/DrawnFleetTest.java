package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView;
import io.swell.controller.nodes.SimulatedHost.Hosted;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.HostHeap;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.testsupport.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Each seed draws warm-ups, canaries, measured heaps and CPU use, crashes, hangs, quiet deployments, rolls and fail-overs together. Once the
 * faults end, every deployment must get its replicas. Each seed also draws a {@link RouterStory}.
 *
 * <p>{@code -Dseeds=2000 -Dtranscript=FILE} writes all commands and status texts to a file. A change that should not alter behaviour must
 * leave that file the same.
 */
class DrawnFleetTest {

    private enum Event {
        SCALE,
        SCALE_UP,
        GO_QUIET,
        COMPUTE,
        UPDATE,
        CANARY,
        END_CANARY,
        HANG,
        REPLICA_CRASHES,
        CODE_CRASHES_NODES,
        NODE_IS_LOST,
        NODE_IS_SILENT,
        NODE_LEAVES,
        DISK_FULL,
        CLASS_MISSING,
        SLOW_STARTS,
        CACHE_GROWS,
        LONG_JOBS,
        ROLL,
        DRAIN,
        FAIL_OVER
    }

    private static PrintWriter transcript;

    @BeforeAll
    static void openTranscript() throws IOException {
        String file = System.getProperty("transcript");
        transcript = new PrintWriter(file == null ? Writer.nullWriter() : Files.newBufferedWriter(Path.of(file)));
    }

    @AfterAll
    static void closeTranscript() {
        transcript.close();
    }

    @Test
    void everyDeploymentGetsItsReplicasOnceTheFaultsEnd() {
        Seeds.check(1, 30, seed -> {
            transcript.println("seed " + seed);
            new Story(new SplittableRandom(seed), transcript).play();
        });
    }

    @Test
    void theMessagesOfARouterAreOnTimeOnceItsTroublesEnd() {
        Seeds.check(1, 100, seed -> {
            transcript.println("router " + seed);
            new RouterStory(new SplittableRandom(seed), transcript).play();
        });
    }

    /** How the code of one deployment behaves. */
    private static final class Code {
        final DeploymentId id;
        final int heapMib;
        String version;
        String canary = "";
        int target;
        double cpu;
        boolean hangs;

        Code(String name, int heapMib) {
            this.id = new DeploymentId(name);
            this.version = name.equals(CrashingCluster.BAD) ? "0" : name;
            this.heapMib = heapMib;
        }
    }

    private static final class Story {
        private final SplittableRandom random;
        private final PrintWriter transcript;
        private final List<Code> codes = new ArrayList<>();
        private final CrashingCluster crashing;
        private final PooledCluster cluster;
        private final boolean measuresHeap;
        private final long warmUpMicros;
        private final Map<String, Integer> cacheMib = new HashMap<>();
        private final Map<SimulatedHost, Long> silentUntil = new HashMap<>();
        private final Map<String, String> lastTold = new HashMap<>();
        private int versions = 1;

        Story(SplittableRandom random, PrintWriter transcript) {
            this.random = random;
            this.transcript = transcript;
            this.crashing = new CrashingCluster(drawSettings(), random.nextLong());
            this.cluster = crashing.cluster;
            this.measuresHeap = random.nextInt(3) > 0;
            this.warmUpMicros = oneOf(0, 8, 25) * Times.SECOND;
            crashing.lastsSeconds = oneOf(0, 0, 12);
            crashing.reportsExits = random.nextBoolean();
            cluster.faults = oneOf(0.0, 0.0, 0.02);
            cluster.beforeReport = cluster.beforeReport.andThen(this::measure);
            cluster.platforms.values().forEach(platform -> platform.offered = offer(platform.offered));
            for (int i = cluster.platforms.isEmpty() ? 3 : random.nextInt(3); i > 0; i--) {
                addOutside("outside-" + i, oneOf(1.0, 4.0)).mayRunController = random.nextBoolean();
            }
            codes.forEach(code -> cluster.update(code.id.name(), code.version));
        }

        private String drawSettings() {
            StringBuilder hocon = new StringBuilder("""
                    node-pool-defaults { spare = %s, keep-empty = 10s, start-time = 10s, poll-interval = 2s }
                    deployment-defaults { graceful-shutdown-timeout = 5s, autoscaling.look-back-period = 2s }
                    """.formatted(oneOf("0", "0", "auto")));
            int pools = oneOf(0, 1, 1, 1, 2);
            if (pools > 0) {
                hocon.append("node-pools.general { resources.cpu = 4, price-per-hour = 0.1, max-nodes = %d }\n"
                        .formatted(oneOf(2, 4, 12)));
            }
            if (pools > 1) {
                hocon.append("node-pools.small { resources.cpu = 1, price-per-hour = 0.03, max-nodes = 4 }\n");
            }
            for (int i = Seeds.between(random, 2, 4); i > 0; i--) {
                Code code = new Code(i == 1 ? CrashingCluster.BAD : "d" + i, oneOf(0, 0, 60, 250));
                code.cpu = oneOf(0.0, 0.0, 0.6, 3.0);
                codes.add(code);
                hocon.append("deployments.%s { resources.cpu = %s, dedicated-nodes = %s }\n"
                        .formatted(code.id, oneOf(0.5, 1.0, 2.0), random.nextInt(8) == 0));
            }
            return hocon.toString();
        }

        private ResourceAmounts offer(ResourceAmounts declared) {
            Map<String, Double> amounts = new HashMap<>(declared.amounts());
            if (measuresHeap) {
                amounts.put("memory", ReplicaHostSettings.offeredOf(1_000L * HostHeap.MIB));
            }
            return new ResourceAmounts(amounts);
        }

        private SimulatedHost addOutside(String name, double cpu) {
            SimulatedHost host = new SimulatedHost("", name, 1, offer(new ResourceAmounts(Map.of("cpu", cpu))));
            cluster.outside.add(host);
            return host;
        }

        void play() {
            codes.forEach(code -> scale(code, random.nextInt(4)));
            run(random.nextInt(30));
            for (int i = Seeds.between(random, 6, 14); i > 0; i--) {
                Event event = oneOf(Event.values());
                Code code = codes.get(random.nextInt(codes.size()));
                tell("event", event + " " + code.id + " " + i);
                happen(event, code);
                run(oneOf(0, 2, 6, 15, 50));
            }
            repair();
            for (int second = 0; second < 1_200 && !isWell(); second += 10) {
                run(10);
            }
            assertThat(isWell()).as(lastTold::toString).isTrue();
            assertThat(cluster.platforms.values()).allMatch(platform -> platform.removedBusy.isEmpty());
        }

        private void happen(Event event, Code code) {
            switch (event) {
                case SCALE -> scale(code, random.nextInt(4));
                case SCALE_UP -> scale(code, code.target + 3);
                case GO_QUIET -> cluster.autoscaler.order(code.id, null, cluster.now);
                case COMPUTE -> code.cpu = oneOf(0.0, 0.6, 3.0);
                case UPDATE -> update(code, code.canary.isEmpty() ? newVersion() : code.canary);
                case CANARY -> code.canary = newVersion();
                case END_CANARY -> codes.forEach(this::endCanary);
                case HANG -> code.hangs = !code.hangs;
                case REPLICA_CRASHES ->
                    onSomeHost(host -> host.running(code.id.name()).forEach(it -> it.phase = ReplicaPhase.CRASHED));
                case CODE_CRASHES_NODES -> update(codes.get(codes.size() - 1), "1");
                case NODE_IS_LOST -> onSomeHost(host -> crashing.end(host, 137));
                case NODE_IS_SILENT ->
                    onSomeHost(host -> {
                        host.isSilent = true;
                        silentUntil.put(host, cluster.now + oneOf(4, 40) * Times.SECOND);
                    });
                case NODE_LEAVES ->
                    onSomeHost(host -> {
                        if (!host.pool.isEmpty()) {
                            SimulatedPlatform platform = cluster.platform(host.pool);
                            Optional.ofNullable(platform.machines.get(host.id))
                                    .ifPresent(machine -> platform.end(machine, cluster.now + 20 * Times.SECOND));
                        }
                    });
                case DISK_FULL -> onSomeHost(host -> host.isSick = true);
                case CLASS_MISSING ->
                    onSomeHost(host -> {
                        host.lacksClassOf = code.version;
                        cluster.fleet.handlersChecked(host.process, Map.of(code.version, "no such class"));
                    });
                case SLOW_STARTS -> onSomeHost(host -> host.startMicros = 60 * Times.SECOND);
                case CACHE_GROWS -> onSomeHost(host -> cacheMib.put(host.id, oneOf(300, 800)));
                case LONG_JOBS ->
                    onSomeHost(host -> host.running(code.id.name())
                            .forEach(it -> it.jobEndsMicros = cluster.now + 40 * Times.SECOND));
                case ROLL -> cluster.scaler.planner().roll("general");
                case DRAIN -> onSomeHost(host -> cluster.scaler.planner().drain(host.id));
                case FAIL_OVER -> cluster.failOver();
            }
        }

        /** Also adds room, since few nodes may be allowed. */
        private void repair() {
            cluster.faults = 0;
            cacheMib.clear();
            for (Code code : codes) {
                code.hangs = false;
                code.cpu = 0;
                endCanary(code);
                update(code, newVersion());
                scale(code, Math.min(2, code.target));
                addOutside("spare-a-" + code.id, 4);
                addOutside("spare-b-" + code.id, 4);
            }
            for (SimulatedHost host : cluster.hosts()) {
                host.isSick = false;
                host.startMicros = Times.SECOND;
            }
        }

        private boolean isWell() {
            return codes.stream().allMatch(code -> {
                FleetView view = cluster.fleet.of(code.id);
                return view.running() == code.target
                        && cluster.running(code.id.name()) == code.target
                        && view.starting() + view.pending() == 0
                        && view.health() == FleetView.DeploymentHealth.HEALTHY;
            });
        }

        private void scale(Code code, int replicas) {
            code.target = replicas;
            cluster.scale(code.id.name(), replicas);
        }

        private String newVersion() {
            return Integer.toString(++versions);
        }

        private void update(Code code, String version) {
            code.version = version;
            code.canary = "";
            cluster.update(code.id.name(), version);
        }

        private void endCanary(Code code) {
            code.canary = "";
            cluster.fleet.endTrial(code.id);
        }

        private void onSomeHost(Consumer<SimulatedHost> effect) {
            List<SimulatedHost> hosts =
                    cluster.hosts().stream().filter(host -> !host.isSilent).toList();
            if (!hosts.isEmpty()) {
                effect.accept(hosts.get(random.nextInt(hosts.size())));
            }
        }

        private void measure(SimulatedHost host) {
            host.warmUpMicros = warmUpMicros;
            if (cluster.now >= silentUntil.getOrDefault(host, Long.MAX_VALUE)) {
                silentUntil.remove(host);
                host.isSilent = false;
            }
            double processors = host.resources.amounts().getOrDefault("cpu", 0.0);
            double cpu = 0;
            int liveMib = 30 + cacheMib.getOrDefault(host.id, 0);
            Map<String, Integer> sizes = new TreeMap<>();
            List<HostUse.Share> shares = new ArrayList<>();
            for (Code code : codes) {
                List<Hosted> running = host.running(code.id.name());
                running.stream()
                        .filter(it -> code.hangs && cluster.now >= it.readyMicros + 10 * Times.SECOND)
                        .forEach(it -> it.flaw = "a request hangs");
                if (!running.isEmpty()) {
                    double wanted = code.cpu * running.size();
                    double used = Math.min(wanted, processors);
                    shares.add(new HostUse.Share(code.id, running.size(), used, wanted > processors, 0, 0, 0, 0));
                    cpu += used;
                    liveMib += code.heapMib * running.size();
                    sizes.put(code.id.name(), code.heapMib);
                }
            }
            if (measuresHeap) {
                host.heap = Optional.of(new HostHeap(liveMib, 30, 1_000, sizes, false, ""));
            }
            if (!host.isSilent) {
                cluster.fleet.hostUsed(
                        host.process,
                        new HostUse(processors, Math.min(cpu, processors), cpu >= processors, 0, 0, shares));
            }
        }

        private void run(int seconds) {
            for (int second = 0; second < seconds; second++) {
                codes.stream()
                        .filter(code -> !code.canary.isEmpty())
                        .forEach(code -> cluster.fleet.tryOut(code.id, cluster.template(code.id, code.canary), 2));
                crashing.run(1);
                cluster.orders.forEach(order -> tell("order", order));
                cluster.commands.forEach(command -> tell("command", command));
                cluster.orders.clear();
                cluster.commands.clear();
                tellStatus();
            }
        }

        private void tellStatus() {
            for (Code code : codes) {
                tell(code.id.name(), cluster.fleet.of(code.id));
                tell(code.id + " canary", cluster.fleet.trialShortage(code.id) + cluster.fleet.trialTrouble(code.id));
            }
            cluster.scaler
                    .planner()
                    .status()
                    .ifPresent(status -> status.pools().forEach(pool -> {
                        tell(pool.name(), pool.wanted() + " wanted " + pool.troubles());
                        pool.nodes().forEach(node -> tell(node.id(), node.state() + " " + node.why()));
                    }));
            if (cluster.platforms.isEmpty()) {
                tell("nodes", cluster.scaler.nodeDemand(cluster.now).get());
            }
        }

        /** Writes only changes. */
        private void tell(String subject, Object news) {
            String text = news.toString();
            if (!text.equals(lastTold.put(subject, text))) {
                transcript.println(cluster.now / Times.SECOND + " " + subject + ": " + text);
            }
        }

        @SafeVarargs
        private <T> T oneOf(T... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
