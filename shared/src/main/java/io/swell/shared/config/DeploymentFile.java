package io.swell.shared.config;

import com.typesafe.config.Config;
import io.swell.shared.id.DeploymentId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads the deployments that a file declares, as the commands of {@code ./swell} do. */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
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

    /**
     * For programs that were written for version 0.1.
     *
     * @hidden
     */
    public static SwellSettings readProcess(Path file, Map<String, String> overrides, String origin) {
        return ConfigurationFile.read(file).settings(overrides, origin);
    }

    /**
     * For programs that were written for version 0.1.
     *
     * @hidden
     */
    public static String fullKey(DeploymentId deployment, String key) {
        return ConfigurationFile.fullKey(deployment, key);
    }
}
