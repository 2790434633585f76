package io.swell.cli.command;

import io.swell.cli.simulate.ClusterPlay;
import io.swell.cli.simulate.Contenders;
import io.swell.cli.simulate.CpuTimes;
import io.swell.cli.simulate.Play;
import io.swell.cli.simulate.page.Page;
import io.swell.cli.simulate.report.ClusterReport;
import io.swell.cli.simulate.report.Footnotes;
import io.swell.cli.simulate.report.OutcomeJson;
import io.swell.cli.simulate.report.OutcomeTable;
import io.swell.cli.simulate.report.Report;
import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.cli.text.Progress;
import io.swell.cli.text.ProgressBar;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.DurationText;
import io.swell.simulator.Backend;
import io.swell.simulator.Callers;
import io.swell.simulator.Conditions;
import io.swell.simulator.Contender;
import io.swell.simulator.Heap;
import io.swell.simulator.Routing;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.CostComparison;
import io.swell.simulator.peers.Baseline;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.swell.ClusterSimulation.Load;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.ServiceLaw;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code swell simulate}: simulates one recorded load with each policy that is compared. Numbers are parsed here and not by picocli,
 * so that all problems are reported together.
 */
@Command(
        name = "simulate",
        description = "Simulate recorded load in virtual time and show replicas, cost and late requests.",
        footer = {
            "",
            "A trace is a table (CSV) with a line that names its columns, such as",
            "  arrival_s,service_s   one request a line",
            "  second,requests       number of requests; service times follow --service",
            "  time,requests,service_ms   number of requests and their mean time, as from a dashboard",
            "or an access log of nginx, Apache, Envoy, AWS ALB, HAProxy, Caddy or Traefik,",
            "or load that nodes recorded (swell node --record FILE): name the files of all of them.",
            "Exports of spreadsheets, logs and monitoring work as they are, also through gzip and pipes.",
            "What is not modelled: docs/scaling/simulation.md."
        })
final class SimulateCommand extends Subcommand {

    private static final String KEY = "[a-z0-9-]+(\\.[a-z0-9-]+)*";
    private static final int MOST_REPLICAS = 1_000_000;
    private static final int MOST_CALLERS = 1_000;
    private static final Map<String, Routing> BALANCERS = Map.of(
            "round-robin",
            Routing.IN_TURN,
            "slow-start",
            Routing.SLOW_START,
            "least-busy",
            Routing.LEAST_BUSY,
            "random",
            Routing.RANDOM);

    /** Times before this one are seconds since the start of a trace. */
    private static final Instant FIRST_DATE = Instant.parse("1971-01-01T00:00:00Z");

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "File of deployments.")
    private Path config = Path.of("");

    @Option(
            names = "--deployment",
            paramLabel = "NAME",
            description = "Deployment to simulate, if the file has several.")
    private @Nullable String deployment;

    @Option(
            names = "--trace",
            required = true,
            arity = "1..*",
            paramLabel = "FILE",
            description = "Load to simulate; a recording may have several files.")
    private List<Path> traces = new ArrayList<>();

    @Option(
            names = "--service",
            paramLabel = "LAW",
            description =
                    "Service times, such as 200ms for each request or lognormal:mean=1s,cv=1. Recordings and dashboards have their own means; lognormal:cv=1 "
                            + "says how they vary (default: as recorded).")
    private @Nullable String service;

    @Option(
            names = "--cpu",
            paramLabel = "[NAME=]TIME",
            description =
                    "Mean CPU time of a request, such as 2ms; it waits for the rest of its service time. May be repeated for several deployments (default: as recorded, or a column cpu_ms).")
    private List<String> cpuTimes = new ArrayList<>();

    @Option(names = "--column", paramLabel = "NAME=HEADER", description = Flags.COLUMN)
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--cold-start",
            required = true,
            paramLabel = "TIME",
            description = "Time that a replica takes to start, such as 10s.")
    private String coldStart = "";

    @Option(
            names = "--node-start",
            paramLabel = "TIME",
            description =
                    "Simulate all deployments together on the node pools, whose nodes take this long to join, and compare the cost with a fixed fleet and with Kubernetes. "
                            + "--trace then takes recordings, or NAME=FILE for each deployment.")
    private @Nullable String nodeStart;

    @Option(
            names = "--pod-start",
            paramLabel = "TIME",
            description = "With --node-start: time that a pod of Kubernetes takes to start on a running node "
                    + "(default: 35s, but at least --cold-start, and at most that and --node-start together).")
    private @Nullable String podStart;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            description =
                    "With --node-start: time in which code on a new node or in a new pod goes from a fifth of its speed to all of it (default: 0s).")
    private @Nullable String warmUp;

    @Option(
            names = "--callers",
            paramLabel = "N",
            description =
                    "With --node-start: processes that send the requests. Each sees only its own when it chooses a replica (default: 16).")
    private @Nullable String callers;

    @Option(
            names = "--heap",
            paramLabel = "T+R",
            description =
                    "T percent of a heap are taken, and each running request holds R percent, such as 50+0.5. It limits max-ongoing-requests = auto.")
    private @Nullable String heap;

    @Option(
            names = "--bottleneck",
            paramLabel = "N[/node|/replica]",
            description =
                    "The handlers share something that serves N requests concurrently: a database, a connection pool on each node, or a lock in each replica.")
    private @Nullable String bottleneck;

    @Option(
            names = "--balancer",
            paramLabel = "NAME",
            description =
                    "How a server's load balancer chooses a node: round-robin (default), slow-start (the same, but a new node's share rises for twice --warm-up), least-busy, or random as a Kubernetes Service.")
    private @Nullable String balancer;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description =
                    "A request fails if it has no slot after this time; none for never (default: swell.handle.request-timeout).")
    private @Nullable String timeout;

    @Option(
            names = "--slo",
            paramLabel = "TIME",
            description =
                    "A request that waits longer is late; also replaces autoscaling.slo.wait, which is the default.")
    private @Nullable String slo;

    @Option(
            names = "--warm-replicas",
            paramLabel = "N",
            description =
                    "Replicas at the start (default: as recorded, or twice what the load of minutes 2 to 5 needs).")
    private @Nullable String warmReplicas;

    @Option(
            names = "--policy",
            paramLabel = "NAME",
            description = "Use this policy instead of the configured one; may be repeated.")
    private List<String> policies = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "ray-serve, ray-serve-fast, knative, hpa-external, hpa-utilization, "
                    + "fixed (the best fixed size) or fixed=N; may be repeated. "
                    + "Without policy and baseline: the deployment as it is configured. "
                    + "With --node-start: fixed, kubernetes (default: both) or none.")
    private List<String> baselines = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Change a key of the deployment, such as max-replicas=20; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
    private String seed = "1";

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description =
                    "Write the result here, with all scale events. --bound adds lowerBound and lowerBoundWithoutWaiting, in replica-seconds; --sweep adds setPoint and frontier (overall, own or dominated).")
    private @Nullable Path json;

    @Option(names = "--html", paramLabel = "FILE", description = "Write a page with plots here; it needs no network.")
    private @Nullable Path html;

    @Option(names = "--bound", description = "Show the lowest cost that any plan could reach, and the best fixed size.")
    private boolean bound;

    @Option(names = "--sweep", description = "Simulate each policy at several set-points: cost against late requests.")
    private boolean sweep;

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    @Override
    public Integer call() {
        Flags flags = new Flags();
        Optional<Duration> joining = Optional.ofNullable(nodeStart).map(time -> flags.duration("--node-start", time));
        List<ClusterPlay.Source> sources =
                traces.stream().map(ClusterPlay.Source::of).toList();
        if (joining.isPresent()) {
            traces = sources.stream().map(ClusterPlay.Source::file).toList();
            refuseFlagsOfOneDeployment(flags);
        }
        traces.forEach(trace -> flags.input("--trace", trace));
        Optional<ServiceLaw> law =
                service == null ? Optional.empty() : flags.parsed("--service", service, ServiceLaw::parse);
        Duration cold = flags.duration("--cold-start", coldStart);
        Optional<Duration> patience = slo == null ? Optional.empty() : Optional.of(flags.duration("--slo", slo));
        OptionalInt warm = warmReplicas == null
                ? OptionalInt.empty()
                : OptionalInt.of(flags.wholeNumber("--warm-replicas", warmReplicas, 0, MOST_REPLICAS));
        Backend backend = backend(flags);
        Heap held = heap(flags);
        CpuTimes cpu = cpuTimes(flags);
        flags.require(warmUp == null || nodeStart != null, "--warm-up", "needs --node-start", "given");
        Duration warming = warmUp == null ? Duration.ZERO : flags.duration("--warm-up", warmUp);
        flags.require(callers == null || nodeStart != null, "--callers", "needs --node-start", "given");
        int calling = callers == null
                ? ClusterSimulation.USUAL_CALLERS
                : flags.wholeNumber("--callers", callers, 1, MOST_CALLERS);
        Optional<Routing> routing = routing(flags);
        OptionalDouble timeoutSeconds = timeoutSeconds(flags);
        UnaryOperator<Conditions> given = configured -> configured
                .withBackend(backend)
                .withHeap(held)
                .withCallers(callers(configured, routing, timeoutSeconds));
        CostComparison.Choice compared = comparedFleets(flags);
        List<Contender> others = baselines.stream()
                .filter(name -> joining.isEmpty())
                .flatMap(name -> flags.parsed("--baseline", name, Baseline::named).stream())
                .toList();
        Map<String, String> values = settings(flags);
        Map<String, String> named = flags.columns(columns);
        int number = flags.wholeNumber("--seed", seed, Integer.MIN_VALUE, Integer.MAX_VALUE);
        flags.writable("--json", json);
        flags.writable("--html", html);
        flags.different(namedFiles());
        flags.check();

        SplittableRandom random = new SplittableRandom(number);
        if (joining.isPresent()) {
            CheckedFiles.deploymentsWithoutHandlers(config, streams().err());
            ClusterPlay cluster =
                    new ClusterPlay(config, values, joining.get(), streams().err()::println);
            cluster.deployments().forEach(CheckedFiles::requirePolicy);
            requireServerForBalancer(cluster.deployments());
            CostComparison costs;
            List<Load> loads;
            try (Progress progress = ProgressBar.open(streams().err(), System.getenv())) {
                cluster.read(sources, law, named, random, progress);
                cluster.add(cpu);
                loads = cluster.loads(
                        cold,
                        patience,
                        warm,
                        configured ->
                                given.apply(configured).withWarmUp(warming).withHandles(calling));
                loads.forEach(SimulateCommand::requireCpuAtBottleneck);
                costs = cluster.play(loads, random.nextDouble(), compared, progress);
            }
            show(new ClusterReport(costs));
            Footnotes.of(costs.outcome().deployments(), loads).forEach(streams().out()::println);
            return ExitCode.OK;
        }
        DeploymentId chosen =
                CheckedFiles.choose(config, deployment, streams().err()).id();
        Contenders contenders = new Contenders(config, chosen, values, patience, random.nextDouble());
        requireServerForBalancer(List.of(contenders.deployment()));
        if (backend.scope() == Backend.Scope.NODE && !contenders.deployment().isServer()) {
            throw BadInput.of("--bottleneck", "needs --node-start", bottleneck);
        }
        Play.Extras extras = new Play.Extras(bound, sweep, html != null);
        List<Contender> all = contenders.all(policies, others, extras);
        Play play;
        Report report;
        try (Progress progress = ProgressBar.open(streams().err(), System.getenv())) {
            progress.begin(1 + Play.steps(extras, all));
            progress.step("trace");
            cpu.requireAmong(List.of(chosen));
            LoadedTrace trace = cpu.addTo(chosen, read(new TraceOptions(chosen, law, named), random.split()));
            noteSchedule(contenders.deployment(), trace.trace());
            play = new Play(extras, trace, contenders.conditions(trace, cold, warm, given), all, progress);
            report = play.report(traces, number);
        }
        OutcomeTable.lines(report).forEach(streams().out()::println);
        streams().out().println();
        Footnotes.of(
                        report.outcomes(),
                        List.of(new Load(contenders.deployment(), report.trace().trace(), report.conditions())))
                .forEach(streams().out()::println);
        if (json != null) {
            OutcomeJson.write(json, report);
        }
        if (html != null) {
            Page.write(html, report, play.load(), play.timelines());
        }
        return ExitCode.OK;
    }

    private Heap heap(Flags flags) {
        boolean isValid = heap != null && heap.matches("[0-9]{1,2}(\\.[0-9]+)?\\+[0-9]{1,2}(\\.[0-9]+)?");
        flags.require(
                heap == null || isValid,
                "--heap",
                "must be two percentages below 100, such as 50+0.5",
                String.valueOf(heap));
        if (heap == null || !isValid) {
            return Heap.UNKNOWN;
        }
        String[] percents = heap.split("\\+", -1);
        return new Heap(Double.parseDouble(percents[0]) / 100, Double.parseDouble(percents[1]) / 100);
    }

    private Backend backend(Flags flags) {
        if (bottleneck == null) {
            return Backend.UNLIMITED;
        }
        String text = bottleneck.toLowerCase(Locale.ROOT);
        Backend.Scope scope = text.endsWith("/node")
                ? Backend.Scope.NODE
                : text.endsWith("/replica") ? Backend.Scope.REPLICA : Backend.Scope.CLUSTER;

        return new Backend(
                flags.wholeNumber("--bottleneck", text.replaceFirst("/(node|replica)$", ""), 1, Integer.MAX_VALUE),
                Double.POSITIVE_INFINITY,
                scope);
    }

    private Optional<Routing> routing(Flags flags) {
        Optional<Routing> named = Optional.ofNullable(balancer).map(BALANCERS::get);
        flags.require(
                balancer == null || named.isPresent(),
                "--balancer",
                "must be round-robin, slow-start, least-busy or random",
                String.valueOf(balancer));
        flags.require(
                warmUp != null || !named.equals(Optional.of(Routing.SLOW_START)),
                "--balancer",
                "needs --warm-up",
                "slow-start");
        return named;
    }

    private void requireServerForBalancer(List<DeploymentConfig> simulated) {
        if (balancer != null && simulated.stream().noneMatch(DeploymentConfig::isServer)) {
            throw BadInput.of("--balancer", "needs a deployment with server = true", balancer);
        }
    }

    private OptionalDouble timeoutSeconds(Flags flags) {
        if (timeout == null) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(
                timeout.equals("none")
                        ? Callers.NO_TIMEOUT
                        : flags.duration("--timeout", timeout).toMillis() / 1e3);
    }

    private Callers callers(Conditions configured, Optional<Routing> routing, OptionalDouble timeoutSeconds) {
        Callers timed = configured
                .callers()
                .withTimeout(timeoutSeconds.orElse(configured.callers().timeoutSeconds()));
        if (timed.timeoutSeconds() <= configured.sloSeconds()) {
            throw BadInput.of(
                    "--timeout",
                    "must be longer than the goal for a wait, " + DurationText.of(configured.slo()),
                    timeout);
        }
        return routing.map(timed::withBalancer).orElse(timed);
    }

    /** The other fleets of a service are simulated with a bottleneck only if its requests have CPU times. */
    private static void requireCpuAtBottleneck(Load load) {
        if (!load.conditions().backend().equals(Backend.UNLIMITED)
                && !load.conditions().isServer()
                && load.trace().size() > 0
                && !load.trace().hasCpu()) {
            throw BadInput.of("--bottleneck", "must not stand beside --node-start without --cpu", "given");
        }
    }

    private CpuTimes cpuTimes(Flags flags) {
        Map<String, Duration> byName = new LinkedHashMap<>();
        for (String text : cpuTimes) {
            int equals = text.indexOf('=');
            byName.put(
                    text.substring(0, Math.max(0, equals)).strip(),
                    flags.duration("--cpu", text.substring(equals + 1).strip()));
        }
        return new CpuTimes(byName);
    }

    private void refuseFlagsOfOneDeployment(Flags flags) {
        String rule = "must not stand beside --node-start, which simulates all deployments as they are configured";
        flags.require(deployment == null, "--deployment", rule, "given");

        flags.require(policies.isEmpty(), "--policy", rule + " (try --set policy=NAME)", "given");
        flags.require(!bound, "--bound", rule, "given");
        flags.require(!sweep, "--sweep", rule, "given");
    }

    /** What {@code --node-start} compares Swell with. */
    private CostComparison.Choice comparedFleets(Flags flags) {
        flags.require(podStart == null || nodeStart != null, "--pod-start", "needs --node-start", "given");
        for (String name : nodeStart == null ? List.<String>of() : baselines) {
            flags.require(
                    List.of("fixed", "kubernetes", "none").contains(name),
                    "--baseline",
                    "must be fixed, kubernetes or none beside --node-start",
                    name);
        }
        return new CostComparison.Choice(
                baselines.isEmpty() || baselines.contains("fixed"),
                baselines.isEmpty() || baselines.contains("kubernetes"),
                Optional.ofNullable(podStart).map(time -> flags.duration("--pod-start", time)));
    }

    private void show(ClusterReport report) {
        report.lines().forEach(streams().out()::println);
        if (json != null) {
            report.write(json);
        }
        if (html != null) {
            Page.write(html, config, report);
        }
    }

    private LoadedTrace read(TraceOptions options, SplittableRandom random) {
        LoadedTrace trace = TraceFiles.read(traces, options, random, streams().err()::println);
        if (trace.hasService() && service != null) {
            throw BadInput.of("--service", "must not be given for a trace that has its own service times", "given");
        }
        return trace;
    }

    private void noteSchedule(DeploymentConfig deployment, Trace trace) {
        Instant start = Instant.ofEpochMilli(trace.startMillis());
        if (!deployment.autoscaling().overlays().schedule().isEmpty() && start.isBefore(FIRST_DATE)) {
            streams()
                    .err()
                    .println("note: the trace has no dates, so the schedule is simulated as if it began at " + start
                            + ", a "
                            + start.atZone(ZoneOffset.UTC).getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ROOT));
        }
    }

    /** Checks that no file is both read and written, or written twice. */
    private Map<String, Path> namedFiles() {
        Map<String, Path> files = new LinkedHashMap<>();
        files.put("--config", config);
        // Several deployments may have the same load.
        List<Path> read =
                nodeStart == null ? traces : traces.stream().distinct().toList();
        for (int i = 0; i < read.size(); i++) {
            files.put(i == 0 ? "--trace" : "--trace, number " + (i + 1), read.get(i));
        }
        if (json != null) {
            files.put("--json", json);
        }
        if (html != null) {
            files.put("--html", html);
        }
        return files;
    }

    private Map<String, String> settings(Flags flags) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            String key = setting.substring(0, Math.max(0, equals)).strip();
            flags.require(key.matches(KEY), "--set", "must be KEY=VALUE, such as max-replicas=20", setting);
            values.put(key, setting.substring(equals + 1).strip());
        }
        return values;
    }
}
