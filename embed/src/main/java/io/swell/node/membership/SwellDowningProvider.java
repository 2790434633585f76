package io.swell.node.membership;

import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.DowningProvider;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DownAllNodes;
import akka.cluster.sbr.KeepOldest;
import akka.cluster.sbr.LeaseMajority;
import akka.cluster.sbr.LeaseMajoritySettings;
import akka.cluster.sbr.SplitBrainResolverSettings;
import akka.cluster.sbr.StaticQuorum;
import akka.coordination.lease.scaladsl.Lease;
import akka.coordination.lease.scaladsl.LeaseProvider;
import com.typesafe.config.Config;
import io.swell.controller.ControllerSingleton;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's split brain resolver with its settings and strategies, in which only nodes that can run the controller vote, and
 * which survives several crashes within seconds: see {@link VotingResolver}. Named by {@code
 * akka.cluster.downing-provider-class}.
 */
public final class SwellDowningProvider extends DowningProvider {

    private static final String CONFIG = "akka.cluster.split-brain-resolver.";

    private final ActorSystem system;
    private final SplitBrainResolverSettings settings;

    /** Called by Akka. */
    public SwellDowningProvider(ActorSystem system) {
        this.system = system;
        this.settings = new SplitBrainResolverSettings(system.settings().config());
    }

    /**
     * How long Akka waits after the removal of a node before it starts the node's singletons and shards elsewhere. On an
     * unstable side, the old ones may run {@code down-all-when-unstable} longer than this side needs to remove them.
     */
    @Override
    public FiniteDuration downRemovalMargin() {
        FiniteDuration configured = Cluster.get(system).settings().DownRemovalMargin();
        return configured.length() > 0
                ? configured
                : settings.DowningStableAfter().max(settings.DownAllWhenUnstable());
    }

    @Override
    public Option<Props> downingActorProps() {
        Cluster cluster = Cluster.get(system);
        Voters voters = voters(cluster.selfDataCenter(), cluster.selfUniqueAddress());
        CountedReports reports = new CountedReports(
                cluster.selfUniqueAddress(), cluster.settings().MonitoredByNrOfMembers(), voters::rank);
        return Option.apply(VotingResolver.props(settings.DowningStableAfter(), voters, reports));
    }

    /** Creates the configured strategy as Akka does, whose own code for it is not public. */
    private Voters voters(String dataCenter, UniqueAddress self) {
        String role = role(system.settings().config());
        return switch (settings.DowningStrategy()) {
            case "keep-majority" -> new Voters(role, 0, voting -> new KeepRoleMajority(dataCenter, self, role));
            case "keep-oldest" -> {
                boolean downIfAlone = settings.keepOldestSettings().downIfAlone();
                yield new Voters(role, 1, voting -> new KeepOldest(dataCenter, downIfAlone, voting, self));
            }
            case "static-quorum" -> {
                int quorum = settings.staticQuorumSettings().size();
                yield new Voters(role, quorum, voting -> new StaticQuorum(dataCenter, quorum, voting, self));
            }
            case "lease-majority" -> {
                LeaseMajoritySettings majority = settings.leaseMajoritySettings();
                Lease lease = LeaseProvider.get(system)
                        .getLease(
                                majority.safeLeaseName(system.name()),
                                majority.leaseImplementation(),
                                self.address().hostPort());
                yield new Voters(
                        role,
                        1,
                        voting -> new LeaseMajority(
                                dataCenter,
                                voting,
                                lease,
                                majority.acquireLeaseDelayForMinority(),
                                majority.releaseAfter(),
                                self));
            }
            case "down-all" -> new Voters(role, 0, voting -> new DownAllNodes(dataCenter, self));
            default -> throw new IllegalArgumentException("unknown strategy: " + settings.DowningStrategy());
        };
    }

    /** Whether a cluster with this configuration is Swell's own, and not one that a program runs by Akka's rules. */
    static boolean isConfigured(Config config) {
        return config.getString("akka.cluster.downing-provider-class").equals(SwellDowningProvider.class.getName());
    }

    /** The role that the operator set for the strategy, or else that of nodes that can run the controller. */
    static String role(Config config) {
        String configured = configuredRole(config);
        return configured.isEmpty() ? ControllerSingleton.ROLE : configured;
    }

    /** Empty if the strategy has none. */
    static String configuredRole(Config config) {
        String key = CONFIG + config.getString(CONFIG + "active-strategy") + ".role";
        return config.hasPath(key) ? config.getString(key) : "";
    }
}
