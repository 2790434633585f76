package io.swell.cli.doctor;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.swell.node.Joining;
import io.swell.node.NodeMain;
import io.swell.node.NodeRoles;
import io.swell.node.checks.MissingCluster;
import io.swell.node.membership.SwellDowningProvider;
import io.swell.node.remoting.ClusterPort;
import io.swell.node.remoting.IdleQuarantine;
import io.swell.node.remoting.LateTermination;
import io.swell.node.remoting.LoneAccess;
import io.swell.node.shutdown.LeavingTime;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.NearestKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds mistakes in a node's settings for Akka, such as wrong seed nodes or roles, which the validation of Swell's own keys cannot
 * see.
 *
 * @param config resolved, over the defaults that the process would have
 * @param system name of its actor system; empty if only the service's code has it
 */
public record NodeSetup(Config config, Optional<String> system) {

    private static final String PROVIDER = "akka.actor.provider";
    private static final String SEEDS = "akka.cluster.seed-nodes";
    private static final String HOSTNAME = "akka.remote.artery.canonical.hostname";
    private static final List<String> ROLES = List.of("controller", "replica", "handle");

    /**
     * Adds the defaults. {@code swell node} has those of {@code swell-node.conf}; a service has them only if it includes the file.
     *
     * @param isService whether the file is known to be that of a service; one that sets Akka's provider counts as such too
     */
    public static NodeSetup of(Config written, boolean isService, Optional<String> system) {
        Config own = ConfigFactory.defaultOverrides()
                .withFallback(written)
                .withFallback(ConfigFactory.defaultReferenceUnresolved());
        return isService || system.isPresent() || setsProvider(written)
                ? new NodeSetup(own.resolve(), system)
                : new NodeSetup(NodeMain.withDefaults(written), Optional.of(NodeMain.SYSTEM_NAME));
    }

    /** Adds the defaults for a service with this class path. */
    public static NodeSetup ofService(Config written, ServiceClassPath classPath, Optional<String> system) {
        // Swell names the system as the seed nodes do.
        return !setsProvider(written) && classPath.leavesSystemToSwell()
                ? new NodeSetup(NodeMain.withDefaults(written), Optional.empty())
                : of(written, true, system);
    }

    private static boolean setsProvider(Config written) {
        try {
            return written.hasPath(PROVIDER);
        } catch (ConfigException.NotResolved _) {
            return true; // by a substitution
        }
    }

    /** The findings that hold on any machine. */
    public List<String> findings() {
        String provider = config.getString(PROVIDER);
        if (!provider.equals("cluster") && !provider.endsWith(".ClusterActorRefProvider")) {
            return List.of(
                    PROVIDER + " must be cluster in a service, was: " + provider + "; " + MissingCluster.cure(config));
        }
        List<String> findings = new ArrayList<>(seedNodes());
        findings.addAll(roleFindings());
        if (config.getString("akka.cluster.downing-provider-class").isEmpty()) {
            findings.add("a lost node is never removed, so its replicas are not replaced: set"
                    + " akka.cluster.downing-provider-class = \"akka.cluster.sbr.SplitBrainResolverProvider\"");
        }
        Config artery = config.getConfig("akka.remote.artery");
        findings.addAll(poolFindings());
        httpFinding().ifPresent(findings::add);
        IdleQuarantine.problem(artery).ifPresent(findings::add);
        LateTermination.problem(artery).ifPresent(findings::add);
        if (roles().contains("replica")) {
            LeavingTime.problem(config).ifPresent(findings::add);
        }
        return findings;
    }

    /** What keeps the process from starting on this machine, in this working directory. Opens its ports for a moment. */
    public List<String> findingsOnThisMachine(SwellSettings settings) {
        List<String> findings = new ArrayList<>();
        String ifRunning = settings.management().enabled()
                ? "; if this node is running, it has no endpoint: check that it calls start()"
                : "; if this node is running, set swell.management.enabled = true to have it examined";
        ClusterPort.problem(config).ifPresent(problem -> findings.add(problem + ifRunning));
        ClusterSettings.fromConfig(config)
                .stateFolder()
                .map(Path::toAbsolutePath)
                .filter(folder -> roles().contains("controller") && !isWritable(folder))
                .ifPresent(folder -> findings.add("state cannot be saved in " + folder
                        + ": set swell.cluster.state-folder to a folder that this user may write"));
        return findings;
    }

    private Optional<String> httpFinding() {
        try {
            HttpSettings http = HttpSettings.fromConfig(config);
            SwellSettings settings = SwellSettings.fromConfig(config);
            if (http.enabled()
                    && settings.management().enabled()
                    && http.port() != 0
                    && http.port() == settings.management().port()) {
                return Optional.of(
                        "swell.http and swell.management both have the port " + http.port() + ": change one");
            }
            // A file without deployments is that of a node that serves those of others.
            boolean servesNone = !settings.deployments().isEmpty()
                    && settings.deployments().stream()
                            .noneMatch(it -> it.routing().http());
            return http.enabled() && servesNone
                    ? Optional.of("swell.http is enabled, but serves none of these deployments: add http = true to one")
                    : Optional.empty();
        } catch (InvalidConfiguration reportedElsewhere) {
            return Optional.empty();
        }
    }

    private static boolean isWritable(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .limit(1)
                .allMatch(existing -> Files.isDirectory(existing) && Files.isWritable(existing));
    }

    private List<String> seedNodes() {
        List<Address> seeds = new ArrayList<>();
        for (String seed : config.getStringList(SEEDS)) {
            var address = AddressFromURIString.unapply(seed);
            if (address.isEmpty()
                    || address.get().hasLocalScope()
                    || !address.get().protocol().equals("akka")) {
                return List.of(
                        SEEDS + " must be such as akka://" + system.orElse("SYSTEM") + "@HOST:PORT, was: " + seed);
            }
            seeds.add(address.get());
        }
        List<String> findings = new ArrayList<>();
        List<String> names = seeds.stream().map(Address::system).distinct().toList();
        if (names.size() > 1) {
            findings.add(SEEDS + " must all have the name of this actor system, was: " + String.join(" and ", names));
        }
        try {
            system.ifPresent(name -> Joining.requireSeedsNamed(name, config));
        } catch (InvalidConfiguration e) {
            e.problems().forEach(problem -> findings.add(problem.toString()));
        }
        String host = config.getString(HOSTNAME);
        if (ManagementSettings.isLoopback(host)
                && !seeds.stream().flatMap(seed -> seed.getHost().stream()).allMatch(ManagementSettings::isLoopback)) {
            findings.add("seed nodes on other machines cannot reach this node at " + host + ": set " + HOSTNAME
                    + ", or --host of swell node");
        }
        if (seeds.isEmpty()
                && !ManagementSettings.isLoopback(host)
                && roles().contains("controller")
                && Joining.isToJoinItself(config)) {
            findings.add((LoneAccess.isClosed(LoneAccess.close(config))
                            ? "no other node can join this one"
                            : "after a restart, this node would form a second cluster instead of joining the nodes that still run")
                    + ": list it in its own " + SEEDS);
        }
        return findings;
    }

    /** None if the settings under {@code swell} are wrong, which is reported elsewhere. */
    public List<NodePoolConfig> pools() {
        try {
            return config.getObject("swell.node-pools").isEmpty()
                    ? List.of()
                    : SwellSettings.fromConfig(config).nodePools();
        } catch (InvalidConfiguration | ConfigException _) {
            return List.of();
        }
    }

    private List<String> poolFindings() {
        int most = pools().stream().mapToInt(NodePoolConfig::maxNodes).sum();
        int size = most == 0 ? 1 : ClusterSettings.fromConfig(config).size();
        return most < size || SwellDowningProvider.isPatient(config)
                ? List.of()
                : List.of("the pools may add " + most
                        + " nodes to the others, but the times for removing lost nodes suit " + size
                        + " in all: raise swell.cluster.size");
    }

    private List<String> roles() {
        return config.getStringList("akka.cluster.roles");
    }

    private List<String> roleFindings() {
        List<String> missing =
                ROLES.stream().filter(role -> !roles().contains(role)).toList();
        List<String> misspelt = roles().stream()
                .flatMap(role -> NearestKey.near(role, missing).stream()
                        .map(nearest ->
                                "akka.cluster.roles has " + role + ", which Swell does not use: add " + nearest))
                .toList();
        return misspelt.isEmpty() && missing.equals(ROLES)
                ? List.of("akka.cluster.roles has no role of Swell: " + NodeRoles.adviceToAdd(ROLES, config))
                : misspelt;
    }
}
