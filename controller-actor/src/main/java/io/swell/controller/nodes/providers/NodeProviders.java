package io.swell.controller.nodes.providers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.input.NearestKey;
import io.swell.shared.text.Failures;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Creates the provider that a pool names. */
public final class NodeProviders {

    private static final String NAMES = "swell.node-providers";

    private NodeProviders() {}

    /**
     * Creates the provider, which starts nothing yet.
     *
     * @param root the configuration of the process
     * @throws InvalidConfiguration if there is no such provider, or it refuses its settings
     */
    public static NodeProvider create(NodePoolConfig pool, Config root, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(className(pool, root), true, loader);
            if (!NodeProvider.class.isAssignableFrom(type)) {
                throw refused(pool, "must name a class that implements " + NodeProvider.class.getName());
            }
            return construct(type.asSubclass(NodeProvider.class), pool, root);
        } catch (ClassNotFoundException _) {
            throw refused(pool, "must name a class on the class path");
        } catch (InvocationTargetException | LinkageError e) {
            throw e.getCause() instanceof InvalidConfiguration invalid
                    ? invalid
                    : refused(pool, "cannot be created (" + Failures.rootCause(e) + ")");
        } catch (ReflectiveOperationException _) {
            throw refused(pool, "must name a public class with a public constructor that takes a NodePoolConfig");
        }
    }

    /**
     * Checks that the provider can be created, with the class loader of this thread.
     *
     * @throws InvalidConfiguration if not
     */
    public static void check(NodePoolConfig pool, Config root) {
        create(pool, root, Thread.currentThread().getContextClassLoader()).close();
    }

    private static NodeProvider construct(Class<? extends NodeProvider> type, NodePoolConfig pool, Config root)
            throws ReflectiveOperationException {
        try {
            return type.getConstructor(NodePoolConfig.class, Config.class).newInstance(pool, root);
        } catch (NoSuchMethodException _) {
            return type.getConstructor(NodePoolConfig.class).newInstance(pool);
        }
    }

    private static String className(NodePoolConfig pool, Config root) {
        if (pool.provider().contains(".")) {
            return pool.provider();
        }
        Set<String> names = new TreeSet<>(root.getObject(NAMES).keySet());
        if (!names.contains(pool.provider())) {
            String nearest = NearestKey.near(pool.provider(), names)
                    .map(name -> " (nearest: " + name + ")")
                    .orElse("");
            throw refused(pool, "must be one of " + names + " or the name of a class" + nearest);
        }
        return root.getString(NAMES + "." + ConfigUtil.joinPath(pool.provider()));
    }

    private static InvalidConfiguration refused(NodePoolConfig pool, String rule) {
        return new InvalidConfiguration(
                List.of(new ConfigProblem(pool.path() + ".provider", rule, pool.provider(), "")));
    }
}
