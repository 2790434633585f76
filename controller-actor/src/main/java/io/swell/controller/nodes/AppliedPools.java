package io.swell.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.PoolSettingsText;
import io.swell.shared.input.NearestKey;
import io.swell.shared.protocol.ControllerCommand.ChangeDeployment;
import io.swell.shared.protocol.PoolAnswer;
import io.swell.shared.protocol.PoolAnswer.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings of each pool: those that were applied last, or else those of this node's file. The file decides which pools exist. */
public final class AppliedPools {

    /**
     * @param revision 0 while the file's settings have never been replaced
     * @param text what was applied; empty for nothing. It is kept even if this version cannot read it
     */
    private record Applied(NodePoolConfig config, long revision, Optional<String> text) {}

    private final Map<String, NodePoolConfig> declared = new TreeMap<>();
    private final Map<String, Applied> present = new TreeMap<>();

    public AppliedPools(List<NodePoolConfig> file) {
        for (NodePoolConfig pool : file) {
            declared.put(pool.name(), pool);
            present.put(pool.name(), new Applied(pool, 0, Optional.empty()));
        }
    }

    public boolean has(String pool) {
        return declared.containsKey(pool);
    }

    public NodePoolConfig config(String pool) {
        return requireNonNull(present.get(pool)).config();
    }

    public long revision(String pool) {
        return requireNonNull(present.get(pool)).revision();
    }

    /** The applied settings; empty for none. */
    public Optional<String> text(String pool) {
        return requireNonNull(present.get(pool)).text();
    }

    /** How the settings differ from those of the file. */
    public List<Difference> overFile(String pool) {
        return PoolSettingsText.differences(requireNonNull(declared.get(pool)), config(pool));
    }

    /**
     * Gives a pool other settings.
     *
     * @throws InvalidConfiguration if they cannot be read; the pool then runs as before
     */
    public void apply(String pool, String settings, long revision) {
        present.put(pool, new Applied(config(pool), revision, Optional.of(settings)));
        NodePoolConfig read = PoolSettingsText.read(config(pool), settings);
        present.put(pool, new Applied(read, revision, Optional.of(PoolSettingsText.of(read))));
    }

    /**
     * What {@link #apply} would do.
     *
     * @param seen the revision that the operator knows, or {@link ChangeDeployment#ANY}
     * @param isSaved false if the present settings may not be saved, so that repeating them is a change
     */
    public PoolAnswer judge(String pool, String settings, long seen, boolean isSaved) {
        if (!has(pool)) {
            return noPool(pool);
        }
        NodePoolConfig before = config(pool);
        List<Difference> differences;
        try {
            differences = PoolSettingsText.differences(before, PoolSettingsText.read(before, settings));
        } catch (InvalidConfiguration e) {
            return PoolAnswer.of(Result.REFUSED, String.valueOf(e.getMessage()));
        }
        long revision = revision(pool);
        if (!differences.isEmpty() && seen != ChangeDeployment.ANY && seen != revision) {
            return PoolAnswer.of(
                    Result.OUTDATED,
                    "pool " + pool + " has revision " + revision + " now: somebody else has changed it");
        }
        return new PoolAnswer(
                differences.isEmpty() && isSaved ? Result.UNCHANGED : Result.DONE,
                "",
                revision,
                differences,
                PoolSettingsText.of(before),
                PoolSettingsText.providerHash(before));
    }

    public PoolAnswer noPool(String name) {
        String nearest = NearestKey.near(name, declared.keySet())
                .map(near -> " (nearest: " + near + ")")
                .orElse("");
        return PoolAnswer.of(Result.NO_POOL, "the controller's file has no pool " + name + nearest);
    }
}
