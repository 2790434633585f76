package io.swell.node.membership;

import akka.cluster.ConfigValidation;
import akka.cluster.JoinConfigCompatCheckCluster;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.sbr.SplitBrainResolverProvider;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import scala.collection.immutable.Seq;

/**
 * Adapts Akka's check that all nodes have the same downing provider. For it, {@link SwellDowningProvider} and Akka's split brain
 * resolver count as the same: a cluster may have both while its nodes adopt {@code swell-node.conf}. Named by
 * {@code akka.cluster.configuration-compatibility-check.checkers}.
 */
public final class DowningProviderCheck extends JoinConfigCompatChecker {

    static final String PROVIDER = "akka.cluster.downing-provider-class";

    private final JoinConfigCompatChecker akkas = new JoinConfigCompatCheckCluster();

    @Override
    public Seq<String> requiredKeys() {
        return akkas.requiredKeys();
    }

    @Override
    public ConfigValidation check(Config toCheck, Config actual) {
        return akkas.check(withAkkasProvider(toCheck), withAkkasProvider(actual));
    }

    private static boolean hasSwellsProvider(Config config) {
        return config.hasPath(PROVIDER) && config.getString(PROVIDER).equals(SwellDowningProvider.class.getName());
    }

    private static Config withAkkasProvider(Config config) {
        return hasSwellsProvider(config)
                ? config.withValue(PROVIDER, ConfigValueFactory.fromAnyRef(SplitBrainResolverProvider.class.getName()))
                : config;
    }
}
