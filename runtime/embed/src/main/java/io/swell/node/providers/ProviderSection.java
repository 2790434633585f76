package io.swell.node.providers;

import com.typesafe.config.ConfigObject;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads the settings of a provider. */
final class ProviderSection {

    static final ValueType<List<String>> WORDS = new ValueType<>(
            "must be a list of texts",
            List.of("text"),
            value -> value.atKey("it").getStringList("it"));

    private ProviderSection() {}

    /** @throws InvalidConfiguration with all wrong values and unknown keys */
    static <T> T read(NodePoolConfig pool, Function<ConfigSection, T> reader) {
        List<ConfigProblem> problems = new ArrayList<>();
        ConfigObject keys = pool.providerConfig().root();
        ConfigSection section = new ConfigSection(pool.providerPath(), keys, keys, problems);
        return section.build(() -> reader.apply(section))
                .filter(settings -> problems.isEmpty())
                .orElseThrow(() -> new InvalidConfiguration(problems));
    }
}
