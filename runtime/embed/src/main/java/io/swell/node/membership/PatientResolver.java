package io.swell.node.membership;

import akka.actor.AbstractActor;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.pattern.Patterns;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor that Akka starts as its split brain resolver. It starts the actors that {@link Downing} depends on. */
final class PatientResolver extends AbstractActor {

    private static final Logger LOG = LoggerFactory.getLogger(PatientResolver.class);

    private final ActorSystem<?> system = Adapter.toTyped(getContext().getSystem());

    private PatientResolver(CompletableFuture<String> singletons) {
        getContext().actorOf(OwnSingletons.props(singletons), "own-singletons");
        getContext().actorOf(RemovalNotices.props(), "removal-notices");
        Patterns.pipe(
                        singletons.thenApply(OwnSingletons.Found::new),
                        getContext().getDispatcher())
                .to(getSelf());
        Cluster.get(system).subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), UnreachableMember.class);
    }

    /** @param singletons completed with the evidence, once the program is known to have singletons or shards */
    static Props props(CompletableFuture<String> singletons) {
        return Props.create(PatientResolver.class, () -> new PatientResolver(singletons));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(UnreachableMember.class, event -> formation())
                .match(OwnSingletons.Found.class, this::onSingletons)
                .build();
    }

    /** Starts it if the program has replaced the list of Akka's extensions. */
    private ClusterFormation.Started formation() {
        return system.registerExtension(ClusterFormation.getInstance());
    }

    private void onSingletons(OwnSingletons.Found found) {
        formation().protectSingletons();
        LOG.warn(
                "This program has singletons or shards of its own, which must never run twice. So this node exits if most nodes do not answer it for {} s. Run at least three nodes. found={}",
                MembershipSettings.of(system.settings().config()).downing().singletons(),
                found.evidence());
    }
}
