package io.swell.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.swell.cli.settings.SettingsFiles;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.nodes.providers.NodeProviders;
import io.swell.replica.factory.HandlerFactories;
import io.swell.service.running.ServiceHandlers;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the configuration files of commands, and finds everything that is wrong with them. */
final class CheckedFiles {

    private static final Path DEFAULT = Path.of("application.conf");

    private CheckedFiles() {}

    /** @param err for notes on what is not an error */
    static List<DeploymentConfig> deployments(Path file, PrintStream err) {
        return deployments(file, CheckedFiles::namingProblems, err);
    }

    /** The same for commands that only decide or simulate: they run no handler, and so need none. */
    static List<DeploymentConfig> deploymentsWithoutHandlers(Path file, PrintStream err) {
        return deployments(file, CheckedFiles::policyProblems, err);
    }

    private static List<DeploymentConfig> deployments(
            Path file, Function<ConfigurationFile, List<String>> naming, PrintStream err) {
        ConfigurationFile read = SettingsFiles.read(file);
        read.notes().forEach(note -> err.println("note: " + note)); // first, since they may explain an error
        if (SettingsFiles.isOfSpring(file)) {
            err.println("note: annotations are not read; if a @SwellDeployment sets maxOngoingRequests, set it in "
                    + file + " too");
        }
        List<String> problems = naming.apply(read);
        SwellSettings settings;
        try {
            settings = read.settings();
        } catch (BadInput | InvalidConfiguration | ConfigException e) {
            throw new BadInput(
                    Stream.concat(problems(e).stream(), problems.stream()).toList());
        }
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        List<DeploymentConfig> deployments = settings.deployments();
        Map<String, Double> host = settings.replicaHost().resources().amounts();
        deployments.stream()
                .filter(deployment -> settings.nodePools().stream().noneMatch(pool -> fits(deployment, pool, host)))
                .forEach(deployment -> noteShortage(deployment, host, err));
        return deployments;
    }

    /**
     * The only deployment of the file, or the one of {@code --deployment}. Its handler is not checked.
     *
     * @throws BadInput if there is no such deployment, or several and none is named
     */
    static DeploymentConfig choose(Path file, @Nullable String wanted, PrintStream err) {
        List<DeploymentConfig> deployments = deploymentsWithoutHandlers(file, err);
        if (wanted == null && deployments.size() == 1) {
            return deployments.getFirst();
        }
        String names = deployments.stream().map(each -> each.id().name()).collect(Collectors.joining(", "));
        return deployments.stream()
                .filter(each -> each.id().name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> BadInput.of("--deployment", "must be one of " + names, wanted));
    }

    /** The given file, or {@code application.conf} if it exists. */
    static Optional<Path> orDefault(Optional<Path> file) {
        return file.or(() -> Optional.of(DEFAULT).filter(Files::exists));
    }

    /** The problems of a wrong configuration or other bad input; none for any other failure. */
    static List<String> problems(Exception failure) {
        if (failure instanceof InvalidConfiguration invalid) {
            return invalid.problems().stream().map(ConfigProblem::toString).toList();
        }
        if (failure instanceof ConfigException unreadable) {
            return problems(InvalidConfiguration.unreadable("configuration", unreadable));
        }
        return failure instanceof BadInput bad ? bad.problems() : List.of();
    }

    /** Finds policies and handlers that do not exist. */
    static List<String> namingProblems(ConfigurationFile file) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        List<String> problems = new ArrayList<>(policyProblems(file));
        problems.addAll(namingProblems(
                file, "handler", name -> HandlerFactories.problemOf(name, loader, ServiceHandlers::ofClass)));
        problems.sort(Comparator.naturalOrder()); // by deployment
        return problems;
    }

    private static List<String> policyProblems(ConfigurationFile file) {
        return namingProblems(
                file, "autoscaling.policy", name -> policyProblem(name).map("autoscaling."::concat));
    }

    private static List<String> namingProblems(
            ConfigurationFile file, String key, Function<String, Optional<String>> problemOf) {
        return file.declared(key).stream()
                .filter(named -> !named.text().isBlank() && !isElsewhere(named.text()))
                .flatMap(named -> problemOf.apply(named.text()).stream()
                        .map(problem -> named.section() + "." + problem + " (" + named.origin() + ")"))
                .toList();
    }

    /**
     * Creates the provider of each pool, which checks its own settings.
     *
     * @throws InvalidConfiguration if one cannot be created
     */
    static void checkProviders(List<NodePoolConfig> pools, Config config) {
        pools.stream().filter(pool -> !isElsewhere(pool.provider())).forEach(pool -> NodeProviders.check(pool, config));
    }

    /** What the pool does not declare is taken to be as on this host. */
    private static boolean fits(DeploymentConfig deployment, NodePoolConfig pool, Map<String, Double> host) {
        return deployment.resources().amounts().entrySet().stream()
                .allMatch(need -> need.getValue()
                        <= pool.resources()
                                .amounts()
                                .getOrDefault(need.getKey(), host.getOrDefault(need.getKey(), 0.0)));
    }

    /** Not an error, since other hosts may have more. */
    private static void noteShortage(DeploymentConfig deployment, Map<String, Double> host, PrintStream err) {
        new TreeMap<>(deployment.resources().amounts()).forEach((name, needed) -> {
            double offered = host.getOrDefault(name, 0.0);
            if (needed > offered && !name.equals(ResourceAmounts.SERVER)) {
                err.println("note: " + keyOf(deployment) + "resources." + name + " is " + CheckCommand.number(needed)
                        + ", but a node of this configuration has " + CheckCommand.number(offered)
                        + ": replicas start only on nodes that have enough");
            }
        });
    }

    private static String keyOf(DeploymentConfig deployment) {
        return "swell.deployments." + deployment.id() + ".";
    }

    /** Whether it is a custom class that only the nodes have on their class path: this command cannot judge it. */
    private static boolean isElsewhere(String type) {
        if (UserClasses.given().isPresent()) {
            return false;
        }
        try {
            Class.forName(type, false, Thread.currentThread().getContextClassLoader());
            return false;
        } catch (ClassNotFoundException | LinkageError _) {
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

    /** For commands that run the policy, and so need its class. */
    static void requirePolicy(DeploymentConfig deployment) {
        policyProblem(deployment.autoscaling().policy()).ifPresent(problem -> {
            throw new BadInput(List.of(keyOf(deployment) + "autoscaling." + problem));
        });
    }
}
