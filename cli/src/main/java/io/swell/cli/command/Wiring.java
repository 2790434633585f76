package io.swell.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.swell.cli.decide.DecisionLines.Answer;
import io.swell.cli.demo.Demo;
import io.swell.cli.operate.Apply;
import io.swell.cli.operate.Operate;
import io.swell.cli.operate.OwnToken;
import io.swell.cli.simulate.Simulate;
import io.swell.cli.text.ProgressBar;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.decision.Decision;
import io.swell.controller.decision.DecisionDryRun;
import io.swell.controller.decision.DecisionDryRun.Step;
import io.swell.controller.status.DecisionText;
import io.swell.node.NodeMain;
import io.swell.replica.running.HandlerFactories;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Implements the functions behind the commands. */
final class Wiring {

    private static final Path DEFAULT_CONFIG = Path.of("application.conf");

    private Wiring() {}

    static CommandParts parts(CommandStreams streams) {
        return new CommandParts(
                file -> deployments(file, streams.err()),
                Wiring::dryRun,
                options -> inWords(() -> Simulate.run(
                        options, streams.out(), streams.err(), ProgressBar.open(streams.err(), System.getenv()))),
                options -> node(options, streams.err()),
                options -> Demo.run(options, streams.out(), System.getenv()),
                options -> Operate.run(
                        options.request(),
                        options.url().orElseGet(() -> configuredUrl(options.config())),
                        OwnToken.of(options.tokenFile(), System.getenv()),
                        options.json(),
                        ZoneId.systemDefault(),
                        streams.out(),
                        streams.err()),
                options -> Apply.run(
                        options,
                        inWords(() -> ConfigurationFile.read(options.file()).reportInterval()),
                        options.url().orElseGet(() -> configuredUrl(options.config())),
                        OwnToken.of(options.tokenFile(), System.getenv()),
                        streams.out(),
                        streams.err()));
    }

    private static List<DeploymentConfig> deployments(Path file, PrintStream err) {
        ConfigurationFile read = inWords(() -> ConfigurationFile.read(file));
        read.notes().forEach(note -> err.println("note: " + note)); // first, since they may explain an error
        List<String> problems = namingProblems(read);
        SwellSettings settings;
        try {
            settings = inWords(read::settings);
        } catch (BadInput e) {
            throw new BadInput(
                    Stream.concat(e.problems().stream(), problems.stream()).toList());
        }
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        List<DeploymentConfig> deployments = settings.deployments();
        Map<String, Double> host = settings.replicaHost().resources().amounts();
        deployments.forEach(deployment -> noteShortage(deployment, host, err));
        return deployments;
    }

    /** Finds policies and handlers that do not exist. */
    private static List<String> namingProblems(ConfigurationFile file) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        List<String> problems = new ArrayList<>();
        problems.addAll(namingProblems(
                file, "autoscaling.policy", name -> policyProblem(name).map("autoscaling."::concat)));
        problems.addAll(namingProblems(file, "handler", name -> HandlerFactories.problemOf(name, loader)));
        problems.sort(Comparator.naturalOrder()); // by deployment
        return problems;
    }

    private static List<String> namingProblems(
            ConfigurationFile file, String key, Function<String, Optional<String>> problemOf) {
        return file.declared(key).stream()
                .filter(named -> !named.text().isBlank() && !isElsewhere(named.text()))
                .flatMap(named -> problemOf.apply(named.text()).stream()
                        .map(problem -> named.section() + "." + problem + " (" + named.origin() + ")"))
                .toList();
    }

    /** Not an error, since other hosts may have more. */
    private static void noteShortage(DeploymentConfig deployment, Map<String, Double> host, PrintStream err) {
        new TreeMap<>(deployment.resources().amounts()).forEach((name, needed) -> {
            double offered = host.getOrDefault(name, 0.0);
            if (needed > offered) {
                err.println("note: " + keyOf(deployment) + "resources." + name + " is " + CheckCommand.number(needed)
                        + ", but a host of this configuration has " + CheckCommand.number(offered)
                        + ": replicas start only on hosts that have enough");
            }
        });
    }

    private static String keyOf(DeploymentConfig deployment) {
        return "swell.deployments." + deployment.id() + ".";
    }

    /** Whether it is a custom class that only the nodes have on their class path: this command cannot judge it. */
    private static boolean isElsewhere(String type) {
        if (UserClasses.areGiven()) {
            return false;
        }
        try {
            Class.forName(type, false, Thread.currentThread().getContextClassLoader());
            return false;
        } catch (ClassNotFoundException | LinkageError e) {
            return type.contains(".");
        }
    }

    private static Optional<String> policyProblem(String name) {
        try {
            AutoscalingPolicy.named(name);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private static Function<Step, Answer> dryRun(DeploymentConfig config) {
        policyProblem(config.autoscaling().policy()).ifPresent(problem -> {
            throw new BadInput(List.of(keyOf(config) + "autoscaling." + problem));
        });
        DecisionDryRun dryRun = new DecisionDryRun(config);
        return step -> {
            Decision decision = dryRun.decide(step);
            return new Answer(decision.desired(), decision.target(), DecisionText.of(decision));
        };
    }

    /** Runs until the actor system has ended. After SIGTERM the JVM ends with it. */
    private static int node(NodeOptions options, PrintStream err) {
        Optional<ConfigurationFile> file = configuration(options.config());
        file.ifPresent(read -> read.notes().forEach(note -> err.println("note: " + note)));
        Config config = inWords(() -> configOf(options, operators(file)));
        inWords(() -> NodeMain.start(config))
                .getWhenTerminated()
                .toCompletableFuture()
                .join();
        return ExitCode.OK;
    }

    /** URL of a node with this configuration, from its own machine. */
    private static URI configuredUrl(Optional<Path> file) {
        ManagementSettings management =
                inWords(() -> SwellSettings.fromConfig(NodeMain.withDefaults(operators(configuration(file))))
                        .management());
        if (management.port() == 0) {
            throw BadInput.of("--url", "must be given where swell.management.port is 0", null);
        }
        return management.url();
    }

    private static Config configOf(NodeOptions options, Config operators) {
        Map<String, Object> flags = new HashMap<>();
        options.host().ifPresent(host -> flags.put("akka.remote.artery.canonical.hostname", host));
        options.port().ifPresent(port -> flags.put("akka.remote.artery.canonical.port", port));
        if (!options.roles().isEmpty()) {
            flags.put("akka.cluster.roles", options.roles());
        }
        if (!options.seedNodes().isEmpty()) {
            flags.put(
                    "akka.cluster.seed-nodes",
                    options.seedNodes().stream()
                            .map(seed -> "akka://" + NodeMain.SYSTEM_NAME + "@" + seed)
                            .toList());
        }
        options.record().ifPresent(file -> flags.put("swell.recorder.file", file.toString()));
        return NodeMain.withDefaults(ConfigFactory.parseMap(flags).withFallback(operators));
    }

    /** The given file, or {@code application.conf} if it exists. */
    private static Optional<ConfigurationFile> configuration(Optional<Path> file) {
        return inWords(() ->
                file.or(() -> Optional.of(DEFAULT_CONFIG).filter(Files::exists)).map(ConfigurationFile::read));
    }

    private static Config operators(Optional<ConfigurationFile> file) {
        return file.map(ConfigurationFile::config).orElse(ConfigFactory.empty());
    }

    private static <T> T inWords(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (InvalidConfiguration e) {
            throw inWords(e);
        } catch (ConfigException e) {
            throw inWords(InvalidConfiguration.unreadable("configuration", e));
        }
    }

    private static BadInput inWords(InvalidConfiguration invalid) {
        return new BadInput(
                invalid.problems().stream().map(ConfigProblem::toString).toList());
    }
}
