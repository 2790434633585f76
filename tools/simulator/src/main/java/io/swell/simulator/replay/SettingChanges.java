package io.swell.simulator.replay;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.id.DeploymentId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Changes to the settings of a deployment.
 *
 * @param values by key, such as {@code upscale-delay}; {@code null} unsets a key, and a list is in JSON
 */
public record SettingChanges(Map<String, String> values) {

    public SettingChanges {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    SettingChanges and(SettingChanges others) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(others.values);
        return new SettingChanges(all);
    }

    /**
     * The changed configuration.
     *
     * @throws InvalidConfiguration with all problems; they name settings without their section, as the keys do
     */
    public DeploymentConfig applyTo(DeploymentConfig present) {
        String section =
                ConfigUtil.joinPath("swell", "deployments", present.id().name());
        Config changed = ConfigFactory.parseString(DeploymentText.of(present)).atPath(section);
        try {
            for (Map.Entry<String, String> change : values.entrySet()) {
                changed = changed.withValue(
                        ConfigurationFile.fullKey(present.id(), change.getKey()),
                        DeploymentText.value(change.getValue(), "what if"));
            }
            return DeploymentText.read(present.id(), changed.getObject(section).render(ConfigRenderOptions.concise()));
        } catch (InvalidConfiguration e) {
            throw new InvalidConfiguration(e.problems().stream()
                    .map(problem -> new ConfigProblem(
                            problem.key().replaceFirst("^swell\\.deployments\\.[^.]+\\.(autoscaling\\.)?", ""),
                            problem.rule(),
                            problem.value(),
                            ""))
                    .toList());
        }
    }

    /** Lines for the configuration of a node. */
    public String hocon(DeploymentId deployment) {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(ConfigurationFile.fullKey(deployment, key))
                .append(" = ")
                .append(value.matches("[A-Za-z0-9.-]+%?|\\[.*") ? value : ConfigUtil.quoteString(value))
                .append('\n'));
        return text.toString();
    }
}
