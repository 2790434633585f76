package io.swell.node.membership;

import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import io.swell.node.membership.Majority.Presence;
import java.util.Set;

/** Tells whether the cluster would go on with this node, if all members that are unreachable now were alive and cut off. */
public final class SurvivingSide {

    private SurvivingSide() {}

    /** Another resolver has rules that Swell does not know, so the answer is then no. Such a resolver soon removes one of the sides. */
    public static boolean isHere(ActorSystem<?> system) {
        Config config = system.settings().config();
        if (!SwellDowningProvider.isPatient(config)) {
            return false;
        }
        MemberView view = AkkaMembers.view(Cluster.get(system), true);
        Electorate electorate = new Electorate(MembershipSettings.of(config).seeds(), Set.of());
        electorate.observe(view);
        return !view.members().isEmpty()
                && Majority.isHere(electorate.voters(view), node -> view.reaches(node) ? Presence.HERE : Presence.AWAY);
    }
}
