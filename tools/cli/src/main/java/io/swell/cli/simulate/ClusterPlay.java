package io.swell.cli.simulate;

import io.swell.cli.settings.SettingsFiles;
import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.cli.text.Progress;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ServiceLevelConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.CostComparison;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.swell.FedHpa;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RealRun;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads the load of all deployments of a file, and simulates it on the file's node pools. */
public final class ClusterPlay {

    /** As in replays: about what a person notices. */
    private static final Duration USUAL_WAIT = Duration.ofMillis(500);

    /**
     * One value of {@code --trace}.
     *
     * @param deployment whose load it is; empty for a recording, or for a table of the only deployment
     */
    public record Source(Optional<String> deployment, Path file) {

        /** Reads {@code FILE} or {@code NAME=FILE}. A file that exists is taken as it is, also with {@code =} in its name. */
        public static Source of(Path argument) {
            String[] parts = argument.toString().split("=", 2);
            return parts.length == 2 && DeploymentId.isLegal(parts[0]) && !Files.exists(argument)
                    ? new Source(Optional.of(parts[0]), Path.of(parts[1]))
                    : new Source(Optional.empty(), argument);
        }
    }

    private final SwellSettings settings;
    private final List<DeploymentConfig> deployments;
    private final String flag;
    private final Consumer<String> warnings;
    private final Map<DeploymentId, LoadedTrace> traces = new HashMap<>();

    /** @param values of {@code --set}; keys of a deployment are set for each */
    public ClusterPlay(Path file, Map<String, String> values, Duration nodeStart, Consumer<String> warnings) {
        this(settings(file, values, nodeStart), "--trace", warnings);
    }

    /** @param flag that names the files, for messages */
    ClusterPlay(SwellSettings settings, String flag, Consumer<String> warnings) {
        for (NodePoolConfig pool : settings.nodePools()) {
            if (pool.resources().amounts().isEmpty()) {
                throw BadInput.of(
                        pool.path() + ".resources",
                        "must say what a node offers, such as cpu = 4, since a simulation has no node to learn it from",
                        "{}");
            }
        }
        this.settings = settings;
        this.deployments =
                settings.deployments().stream().filter(DeploymentConfig::hosted).toList();
        this.flag = flag;
        this.warnings = warnings;
    }

    private static SwellSettings settings(Path file, Map<String, String> values, Duration nodeStart) {
        SwellSettings declared = SettingsFiles.read(file).settings();
        if (declared.nodePools().isEmpty()) {
            throw BadInput.of("--node-start", "needs a pool under swell.node-pools in " + file, "none");
        }
        Map<String, String> overrides = new LinkedHashMap<>();
        for (DeploymentConfig deployment : declared.deployments()) {
            values.forEach((key, value) -> overrides.put(ConfigurationFile.fullKey(deployment.id(), key), value));
        }
        for (NodePoolConfig pool : declared.nodePools()) {
            if (nodeStart.compareTo(pool.startTimeout()) >= 0) {
                throw BadInput.of(
                        "--node-start", "must be below " + pool.path() + ".start-timeout", DurationText.of(nodeStart));
            }
            overrides.put(pool.path() + ".start-time", nodeStart.toMillis() + "ms");
        }
        return SettingsFiles.read(file).settings(overrides, "--set");
    }

    /** Those with replicas, as {@code --set} has changed them. */
    public List<DeploymentConfig> deployments() {
        return deployments;
    }

    /** Reads the requests. Deployments without any stay idle. */
    public void read(
            List<Source> sources,
            Optional<ServiceLaw> law,
            Map<String, String> columns,
            SplittableRandom random,
            Progress progress) {
        Set<String> warned = new HashSet<>(); // a recording is read once for each deployment
        Consumer<String> once = warning -> {
            if (warned.add(warning)) {
                warnings.accept(warning);
            }
        };
        long requests = 0;
        Map<DeploymentId, List<Path>> files = filesByDeployment(sources, once);
        progress.begin(files.size());
        for (Map.Entry<DeploymentId, List<Path>> each : files.entrySet()) {
            progress.step("reading the load of " + each.getKey());
            LoadedTrace trace = TraceFiles.read(
                    each.getValue(), new TraceOptions(each.getKey(), law, columns), random.split(), once);
            traces.put(each.getKey(), trace);
            requests += trace.trace().size();
            if (requests > RequestLimit.ofProcess().most()) {
                throw BadInput.of(
                        flag,
                        "must have at most " + RequestLimit.ofProcess().most() + " requests in all, for this heap",
                        requests);
            }
        }
        if (traces.isEmpty()) {
            throw BadInput.of(flag, "must have requests of one of " + names(), "none");
        }
    }

    /** Gives the requests that were read these CPU times. */
    public void add(CpuTimes cpu) {
        cpu.requireAmong(traces.keySet());
        traces.replaceAll(cpu::addTo);
    }

    private Map<DeploymentId, List<Path>> filesByDeployment(List<Source> sources, Consumer<String> warn) {
        Map<DeploymentId, List<Path>> files = new TreeMap<>();
        for (Source source : sources) {
            source.deployment()
                    .ifPresent(name -> files.computeIfAbsent(
                                    find(name)
                                            .orElseThrow(() -> BadInput.of(flag, "must name one of " + names(), name)),
                                    first -> new ArrayList<>())
                            .add(source.file()));
        }
        List<Path> unnamed = sources.stream()
                .filter(source -> source.deployment().isEmpty())
                .map(Source::file)
                .toList();
        Optional<Set<DeploymentId>> recorded = TraceFiles.recorded(unnamed, warn);
        if (recorded.isEmpty()) {
            if (deployments.size() > 1 || !files.isEmpty()) {
                throw BadInput.of(flag, "must be files of recordings, or NAME=FILE with one of " + names(), unnamed);
            }
            deployments.forEach(only -> files.put(only.id(), unnamed));
        }
        for (DeploymentId id : recorded.orElse(Set.of())) {
            if (find(id.name()).isPresent()) {
                files.putIfAbsent(id, unnamed);
            } else {
                warn.accept("note: the recorded load of " + id
                        + " is left out, since the file has no such deployment with replicas");
            }
        }
        return files;
    }

    private Optional<DeploymentId> find(String name) {
        return deployments.stream()
                .map(DeploymentConfig::id)
                .filter(id -> id.name().equals(name))
                .findFirst();
    }

    private String names() {
        return deployments.stream().map(each -> each.id().name()).collect(Collectors.joining(", "));
    }

    /** Plays the loads with Swell, and then with the others. */
    public CostComparison play(
            List<ClusterSimulation.Load> loads, double phase, CostComparison.Choice others, Progress progress) {
        ClusterOutcome outcome = ClusterSimulation.run(settings, loads, phase, inPercent(progress, "Swell"));
        CostComparison costs = CostComparison.of(
                outcome, loads, settings.nodePools(), others, inPercent(progress, "fixed fleet and Kubernetes"));
        return others.kubernetes() && FedHpa.fits(settings, loads)
                ? costs.withFedHpa(FedHpa.run(settings, loads, phase, inPercent(progress, "HPA, fed by Swell")), loads)
                : costs;
    }

    /**
     * What was read, for each deployment.
     *
     * @param slo replaces {@code slo.wait} of each deployment
     * @param warm replicas of each deployment at the start; empty for as recorded, or as its load needs
     * @param flags changes the conditions that follow from the configuration
     */
    public List<ClusterSimulation.Load> loads(
            Duration coldStart, Optional<Duration> slo, OptionalInt warm, UnaryOperator<Conditions> flags) {
        List<ClusterSimulation.Load> loads = new ArrayList<>();
        for (DeploymentConfig declared : deployments) {
            AutoscalingConfig scaling = declared.autoscaling();
            DeploymentConfig config = slo.isEmpty()
                    ? declared
                    : declared.with(scaling.withSlo(
                            new ServiceLevelConfig(slo, scaling.slo().violations())));
            Optional<LoadedTrace> load = Optional.ofNullable(traces.get(config.id()));
            Trace trace = load.map(LoadedTrace::trace).orElseGet(Trace::idle);
            Duration lateAfter = config.autoscaling().sloWait().orElse(USUAL_WAIT);
            Conditions conditions = flags.apply(Conditions.of(config, settings, trace, coldStart, lateAfter))
                    .warmFor(trace);
            int replicas = load.map(it ->
                            warm.orElse(it.ran().map(RealRun::warmReplicas).orElse(conditions.warmReplicas())))
                    .orElse(0);
            loads.add(new ClusterSimulation.Load(
                    config, load.isEmpty() ? trace : aligned(trace), conditions.withWarmReplicas(replicas)));
        }
        return loads;
    }

    /** Begins a part of a hundred steps, which follow the share of it that is done. */
    private static DoubleConsumer inPercent(Progress progress, String part) {
        progress.begin(100);
        progress.step(part);
        return new DoubleConsumer() {
            private int begun = 1;

            @Override
            public void accept(double share) {
                for (; begun < 100 * share; begun++) {
                    progress.step(part);
                }
            }
        };
    }

    /** A trace keeps its distance to the earliest one that it overlaps. Traces of different days begin together. */
    private Trace aligned(Trace trace) {
        double lead = 0;
        for (LoadedTrace other : traces.values()) {
            double after = (trace.startMillis() - other.trace().startMillis()) / 1e3;
            lead = after < other.trace().arrival(other.trace().size() - 1) ? Math.max(lead, after) : lead;
        }
        return lead > 0 ? trace.after(lead) : trace;
    }
}
