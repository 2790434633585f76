package io.swell.node.providers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;

/** Configurations with one pool, {@code general}. */
final class Pools {

    private Pools() {}

    static Config root(String pool, String other) {
        return NodeMain.withDefaults(ConfigFactory.parseString(
                "swell.node-pools.general { resources.cpu = 2, max-nodes = 3\n" + pool + "\n}\n" + other));
    }

    static NodePoolConfig of(String pool) {
        return SwellSettings.fromConfig(root(pool, "")).nodePools().get(0);
    }
}
