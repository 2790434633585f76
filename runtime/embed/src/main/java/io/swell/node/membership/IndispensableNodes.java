package io.swell.node.membership;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.sbr.SplitBrainResolverProvider;
import com.typesafe.config.Config;
import io.swell.controller.ControllerSingleton;
import io.swell.node.providers.ProcessPools;
import io.swell.shared.id.ProcessId;
import io.swell.shared.probes.DataCenter;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the nodes whose crash would make Akka's split brain resolver stop all other nodes too. With Swell's resolver there are none, and
 * of another downing provider nothing is known.
 */
public final class IndispensableNodes {

    private static final String RESOLVER = "akka.cluster.split-brain-resolver";
    private static final Set<MemberStatus> COUNTED = Set.of(MemberStatus.up(), MemberStatus.leaving());

    private IndispensableNodes() {}

    /** Their addresses, as this node sees the cluster. */
    public static List<String> of(ActorSystem<?> system) {
        return addresses(among(members(system), system.settings().config()));
    }

    /**
     * The same for a cluster of two, whose second node looks like a reserve and is none; otherwise empty. A node with a process
     * of its own pool is no such cluster.
     */
    public static List<String> ofPair(ActorSystem<?> system) {
        List<Member> members = members(system);
        return members.size() == 2 && members.stream().noneMatch(ProcessPools::includes)
                ? addresses(among(members, system.settings().config()))
                : List.of();
    }

    /** The address of the only controller node, if there are other nodes. The processes that a node has started for its pool do not count. */
    public static Optional<String> onlyController(ActorSystem<?> system) {
        List<Member> members = members(system).stream()
                .filter(member -> !ProcessPools.includes(member))
                .toList();
        List<String> controllers = addresses(members.stream()
                .filter(member -> member.hasRole(ControllerSingleton.ROLE))
                .toList());
        return members.size() > 1 && controllers.size() == 1 ? Optional.of(controllers.getFirst()) : Optional.empty();
    }

    /** @param members in order of address */
    static List<Member> among(List<Member> members, Config config) {
        String provider = config.getString("akka.cluster.downing-provider-class");
        boolean isAkkas = SwellDowningProvider.isConfigured(config)
                ? !SwellDowningProvider.isPatient(config)
                : provider.equals(SplitBrainResolverProvider.class.getName());
        if (members.size() < 2 || !isAkkas) {
            return List.of();
        }
        Config resolver = config.getConfig(RESOLVER);
        String strategy = resolver.getString("active-strategy");
        String role = SwellDowningProvider.configuredRole(config);
        List<Member> withRole =
                members.stream().filter(member -> member.hasRole(role)).toList();

        List<Member> voters = withRole.isEmpty() ? members : withRole;
        return switch (strategy) {
            case "keep-majority" ->
                voters.size() <= 2 ? List.of(voters.getFirst()) : List.of(); // the lower address wins a tie
            case "keep-oldest" ->
                voters.size() > 2 && resolver.getBoolean("keep-oldest.down-if-alone")
                        ? List.of()
                        : voters.stream().sorted(Member.ageOrdering()).limit(1).toList();
            case "static-quorum" -> voters.size() <= resolver.getInt("static-quorum.quorum-size") ? voters : List.of();
            case "down-all" -> voters;
            default -> List.of();
        };
    }

    private static List<Member> members(ActorSystem<?> system) {
        return DataCenter.of(system)
                .members()
                .filter(member -> COUNTED.contains(member.status()))
                .toList();
    }

    private static List<String> addresses(List<Member> members) {
        return members.stream()
                .map(member -> ProcessId.of(member.address().toString(), 0).address())
                .toList();
    }
}
