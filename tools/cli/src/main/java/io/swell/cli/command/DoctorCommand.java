package io.swell.cli.command;

import com.typesafe.config.ConfigException;
import io.swell.cli.doctor.MessageClasses;
import io.swell.cli.doctor.NodeSetup;
import io.swell.cli.doctor.RunningCluster;
import io.swell.cli.doctor.ServiceClassPath;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.NotDone;
import io.swell.cli.settings.SettingsFiles;
import io.swell.node.management.ManagementEndpoint;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.FindingsView;
import io.swell.node.remoting.ClusterPort;
import io.swell.node.services.HttpEndpoint;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import io.swell.shared.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Examines a configuration, a class path and a running node, and prints one line for each finding. */
@Command(
        name = "doctor",
        description = {
            "Find mistakes in a configuration, a class path and a running node.",
            "Prints each with its fix; the exit code is 1 if there is any. For a service, give all its jars as --class-path."
        })
final class DoctorCommand extends Subcommand {

    private final List<String> findings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> examined = new ArrayList<>();
    private boolean isFileNamed;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description =
                    "Configuration (default: --config, or application.conf, .yaml or .properties, here or in src/main/resources).")
    private @Nullable Path file;

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    @Option(
            names = "--system",
            paramLabel = "NAME",
            description = "Name of the service's actor system, which its seed nodes must have.")
    private @Nullable String system;

    @Mixin
    private NodeChoice node = new NodeChoice();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Flags flags = new Flags();
        Optional<Path> named = flags.input("FILE", file);
        NodeChoice.Given given = node.read(flags);
        isFileNamed = named.or(given::config).isPresent();
        Optional<Path> config =
                named.or(given::config).or(() -> given.url().isPresent() ? Optional.empty() : usualFile());
        Optional<ServiceClassPath> classPath = UserClasses.given().map(ServiceClassPath::new);
        if (config.isEmpty() && classPath.isEmpty() && given.url().isEmpty()) {
            examineUsualNode(given.token());
        }

        Optional<ServiceClassPath> service = classPath.filter(ServiceClassPath::isOfService);
        List<DeploymentConfig> declared =
                config.map(it -> examineFile(it, service, given)).orElse(List.of());
        given.url().ifPresent(url -> examineNode(new NodeConnection(url, given.token()), declared));
        if (classPath.isPresent()) {
            examined.add("the class path");
            findings.addAll(classPath.get().findings());
        }
        print();
        return findings.isEmpty() ? ExitCode.OK : ExitCode.FAILURE;
    }

    /** The one that {@code swell status} would ask. */
    private void examineUsualNode(Optional<String> token) {
        ManagementSettings endpoint = NodeChoice.endpoint(Optional.empty());
        if (!ClusterPort.isRefused(endpoint.host(), endpoint.port())) {
            throw new BadInput(List.of("no application.conf, .yaml or .properties is here, and no node runs at "
                    + endpoint.url() + ": give FILE, --class-path or --url"));
        }
        examineNode(new NodeConnection(endpoint.url(), token), List.of());
    }

    private static Optional<Path> usualFile() {
        return SettingsFiles.ofSpringProject()
                .or(() -> Stream.of("application.conf", "src/main/resources/application.conf")
                        .map(Path::of)
                        .filter(Files::exists)
                        .findFirst());
    }

    /** Returns the file's deployments; none if they cannot be read. */
    private List<DeploymentConfig> examineFile(Path path, Optional<ServiceClassPath> service, NodeChoice.Given given) {
        examined.add(path.toString());
        try {
            ConfigurationFile read = SettingsFiles.read(path);
            findings.addAll(read.notes());
            findings.addAll(CheckedFiles.namingProblems(read));
            Optional<String> name = Optional.ofNullable(system);
            NodeSetup setup = service.filter(_ -> !SettingsFiles.isOfSpring(path))
                    .map(classPath -> NodeSetup.ofService(read.config(), classPath, name))
                    .orElseGet(() -> NodeSetup.of(read.config(), false, name));
            findings.addAll(setup.findings());
            SwellSettings settings = SwellSettings.fromConfig(setup.config());
            findings.addAll(MessageClasses.findings(
                    settings.deployments(),
                    setup.config(),
                    Thread.currentThread().getContextClassLoader()));
            if (given.url().isEmpty()) {
                examineThisMachine(setup, settings, given.token());
            }
            return settings.deployments();
        } catch (BadInput | InvalidConfiguration | ConfigException e) {
            findings.addAll(CheckedFiles.problems(e));
            return List.of();
        }
    }

    /** Examines the node if it runs, and otherwise whether it could start. */
    private void examineThisMachine(NodeSetup setup, SwellSettings settings, Optional<String> token) {
        ManagementSettings endpoint = settings.management();
        if (endpoint.enabled() && ClusterPort.isRefused(endpoint.host(), endpoint.port())) {
            examineNode(new NodeConnection(endpoint.url(), token), settings.deployments());
        } else {
            findings.addAll(setup.findingsOnThisMachine(settings));
            ManagementEndpoint.check(endpoint);
            HttpEndpoint.check(setup.config());
        }
    }

    private void examineNode(NodeConnection connection, List<DeploymentConfig> declared) {
        examined.add("the running cluster");
        try {
            DeploymentsView status = connection.deployments();
            boolean isOtherProgram = !isFileNamed && haveNothingInCommon(status, declared);
            if (isOtherProgram) {
                notes.add(
                        "the file: the running cluster has none of its deployments; to examine the cluster's own file, run swell doctor FILE");
            }
            findings.addAll(RunningCluster.findings(status, isOtherProgram ? List.of() : declared));
            notes.addAll(RunningCluster.notes(status));
            FindingsView ofNode = connection.findings();
            findings.addAll(ofNode.findings());
            notes.addAll(ofNode.notes());
        } catch (NotDone e) {
            findings.add(String.valueOf(e.getMessage()));
        }
    }

    private static boolean haveNothingInCommon(DeploymentsView status, List<DeploymentConfig> declared) {
        Set<String> names = declared.stream().map(each -> each.id().name()).collect(Collectors.toSet());
        return !names.isEmpty()
                && !status.deployments().isEmpty()
                && status.deployments().stream().noneMatch(each -> names.contains(each.name()));
    }

    private void print() throws IOException {
        if (node.json()) {
            streams()
                    .out()
                    .println(Json.MAPPER.writeValueAsString(
                            notes.isEmpty()
                                    ? Map.of("findings", findings)
                                    : Map.of("findings", findings, "notes", notes)));
            return;
        }
        if (findings.isEmpty()) {
            streams().out().println("no findings in " + String.join(", ", examined));
        } else {
            findings.forEach(finding -> streams().out().println(oneLine(finding)));
        }
        notes.forEach(note -> streams().out().println("note on " + oneLine(note)));
    }

    /** Findings quote files and failures of user code, which must not control the terminal. */
    static String oneLine(String finding) {
        return finding.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
    }
}
