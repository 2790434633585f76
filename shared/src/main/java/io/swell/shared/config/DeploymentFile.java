package io.swell.shared.config;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.List;

/** Reads the deployments that a file declares, as the commands of {@code ./swell} do. */
public final class DeploymentFile {

    private DeploymentFile() {}

    /**
     * Reads a file over Swell's defaults.
     *
     * @return at least one deployment, in order of name
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static List<DeploymentConfig> read(Path file) {
        return ConfigurationFile.read(file).settings().deployments();
    }

    /**
     * Reads a file over the {@code swell.deployment-defaults} of a process.
     *
     * @param root configuration of the process, as from {@code ConfigFactory.load()}
     * @return at least one deployment, in order of name
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static List<DeploymentConfig> read(Path file, Config root) {
        return ConfigurationFile.read(file).settingsOver(root).deployments();
    }
}
