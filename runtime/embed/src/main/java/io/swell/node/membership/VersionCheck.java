package io.swell.node.membership;

import akka.cluster.ConfigValidation;
import akka.cluster.Invalid;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.Valid;
import com.typesafe.config.Config;
import java.util.List;
import java.util.stream.Stream;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Keeps a node out of a cluster that runs another version of Swell, since versions do not understand each other's messages. The first two
 * numbers count. A node without Swell is admitted, and admits any node. Named by {@code
 * akka.cluster.configuration-compatibility-check.checkers}.
 *
 * <p>Akka runs this twice. The joining node sends its values of the {@link #requiredKeys}. The member checks them, and answers with its own
 * values of these keys, which the joining node checks in turn. A member's refusal is explained only in the member's log. So a member leaves
 * the refusal to a node that has this check, and the node that ends says why.
 */
public final class VersionCheck extends JoinConfigCompatChecker {

    /** Set by Swell's {@code reference.conf}. */
    public static final String VERSION = "akka.cluster.configuration-compatibility-check.swell-version";

    /**
     * Keys that name a class of Swell, and so show a version from before {@link #VERSION}. As a member, that tells both. When it joins, it
     * sends only the second, which is Swell's with {@code swell-node.conf}.
     */
    private static final List<String> SIGNS =
            List.of("akka.actor.serializers.swell-cbor", DowningProviderCheck.PROVIDER);

    /** One of the {@code sensitive-config-paths}, which a member's check does not get. */
    private static final String ONLY_WHILE_JOINING = "swell.deployments";

    @Override
    public Seq<String> requiredKeys() {
        return sequence(Stream.concat(Stream.of(VERSION), SIGNS.stream()).toList());
    }

    @Override
    public ConfigValidation check(Config other, Config own) {
        String version = own.getString(VERSION);
        boolean isJoining = own.hasPath(ONLY_WHILE_JOINING);
        boolean refuses = other.hasPath(VERSION)
                ? isJoining && !series(other.getString(VERSION)).equals(series(version))
                : hasSwell(other);
        if (!refuses) {
            return Valid.getInstance();
        }
        String reason =
                "this node runs Swell %s, but %s runs %s. Two versions cannot work together, even with this check off."
                        + " To change the version, stop all nodes once, and then start them with the same version";
        return new Invalid(sequence(List.of(reason.formatted(
                version,
                isJoining ? "the cluster" : "the joining node",
                other.hasPath(VERSION) ? other.getString(VERSION) : "0.12 or older"))));
    }

    /** Such as {@code 1.2} for {@code 1.2.3}. */
    private static String series(String version) {
        return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
    }

    private static boolean hasSwell(Config other) {
        return SIGNS.stream()
                .anyMatch(key -> other.hasPath(key) && other.getString(key).startsWith("io.swell."));
    }

    private static Seq<String> sequence(List<String> texts) {
        return CollectionConverters.asScala(texts).toList();
    }
}
