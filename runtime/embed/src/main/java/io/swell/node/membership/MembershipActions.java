package io.swell.node.membership;

import io.swell.node.membership.Downing.Cause;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.util.Collection;

/** What {@link NodeMembership} has its actor do. No method blocks or calls back; results come later. Nodes are {@code host:port}. */
interface MembershipActions {

    /** For {@link NodeMembership#answered}. */
    void ask(String node, TellCluster own, long nowMillis);

    /** For {@link NodeMembership#connected}. */
    void connect(String node);

    /** For {@link NodeMembership#listed}. */
    void listMachines();

    /** For {@link NodeMembership#listedHosts}. */
    void listHosts();

    /** Tries this member first, and then the seed nodes. */
    void joinThrough(String member);

    void formCluster();

    /** The member may be this node. */
    void down(String member, Cause cause);

    /** Ends this node's membership, and discards its saved state if the other cluster has one. */
    void giveUpForOtherCluster(boolean discardsState);

    void save(LastCluster cluster);

    void warnOfNoFounding(Collection<String> awaited);

    void warnOfNoMajority(Collection<String> missing);
}
