package io.swell.shared.config;

import com.typesafe.config.Config;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings under {@code swell.cluster}.
 *
 * @param size most nodes, including those of callers
 * @param joinsItself whether a node that has no others to join forms a cluster of its own
 * @param isPrivateNetwork whether only trusted processes reach the cluster port, so that nodes need not prove who they are
 * @param stateFolder folder in which a node that may host the controller saves the controller's state; empty for none
 * @param singletonName of the controller's cluster singleton
 */
@InternalApi
public record ClusterSettings(
        int size,
        boolean joinsItself,
        boolean isPrivateNetwork,
        Optional<Path> stateFolder,
        Removal removal,
        String singletonName) {

    /**
     * The settings under {@code swell.cluster.remove-after}: how long the cluster keeps an unreachable node.
     *
     * @param dead if its port refuses connections
     * @param silent if it does not answer
     * @param silentController the same for a controller node without the role {@code replica}, and for a caller that holds up another node
     */
    public record Removal(Duration dead, Duration silent, Duration silentController) {

        public Removal {
            new Require()
                    .period("dead", dead)
                    .period("silent", silent)
                    .period("silent-controller", silentController)
                    .orThrow();
        }
    }

    /** Lets the other keys be checked while those of {@link Removal} are wrong. */
    private static final Removal STAND_IN =
            new Removal(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1));

    public ClusterSettings {
        new Require()
                .between(1, 1_000, "size", size)
                .notBlank("state-folder", stateFolder)
                .that(
                        singletonName.matches("[\\w-]+"),
                        "singleton-name",
                        "must consist of letters, digits, - and _",
                        singletonName)
                .orThrow();
    }

    /** The state file of the node at that port; empty if no state is saved, as by a node at a free port. */
    public Optional<Path> stateFile(int port) {
        return port == 0 ? Optional.empty() : stateFolder.map(folder -> folder.resolve("node-" + port + ".state"));
    }

    /** The file in which the node at that port remembers the members of its cluster; empty if no state is saved. */
    public Optional<Path> votersFile(int port) {
        return stateFile(port).map(file -> file.resolveSibling("node-" + port + ".voters"));
    }

    /**
     * Reads {@code swell.cluster}.
     *
     * @param root as from {@code ConfigFactory.load()}
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static ClusterSettings fromConfig(Config root) {
        List<ConfigProblem> problems = new ArrayList<>();
        return read(ConfigSection.swell(root, problems).section("cluster"))
                .orElseThrow(() -> new InvalidConfiguration(problems));
    }

    /** Reads the content of {@code swell.cluster}. */
    static Optional<ClusterSettings> read(ConfigSection section) {
        section.read("exit-jvm", ValueType.TRUTH); // only checked: it is needed before Swell starts
        ConfigSection times = section.section("remove-after");
        Optional<Removal> removal = times.build(() ->
                new Removal(times.duration("dead"), times.duration("silent"), times.duration("silent-controller")));
        return section.build(() -> new ClusterSettings(
                section.wholeNumber("size"),
                section.read("join-itself", ValueType.TRUTH),
                section.read("private-network", ValueType.TRUTH),
                section.optional("state-folder", ValueType.PATH),
                section.part(removal, STAND_IN),
                section.text("singleton-name")));
    }
}
