package io.swell.shared.probes;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * This node's data center, which is the whole cluster unless Akka's {@code multi-data-center} is set. Akka runs a singleton in each, and
 * cannot compare the ages of members from two. So each has its own controller, which sees no node of the others.
 */
public final class DataCenter {

    private final Cluster cluster;

    private DataCenter(Cluster cluster) {
        this.cluster = cluster;
    }

    public static DataCenter of(ActorSystem<?> system) {
        return of(Cluster.get(system));
    }

    public static DataCenter of(Cluster cluster) {
        return new DataCenter(cluster);
    }

    /** The role that Akka gives to each of its members. */
    public String role() {
        return "dc-" + cluster.selfDataCenter();
    }

    public boolean has(Member member) {
        return member.dataCenter().equals(cluster.selfDataCenter());
    }

    /** In order of address. */
    public Stream<Member> members() {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(this::has);
    }

    /** Whether that is the address of a member of another data center. */
    public boolean excludes(Address address) {
        return cluster.state().members().exists(member -> member.address().equals(address) && !has(member));
    }
}
