package io.swell.node.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.controller.nodes.providers.PoolGate;
import io.swell.node.Joining;
import io.swell.node.remoting.MovedHosts;
import io.swell.node.remoting.OwnMessages;
import io.swell.node.remoting.ShutdownDeadline;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.SeedCommand.Stop;
import io.swell.shared.threads.DefaultThreads;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Akka extension that forms or joins the cluster: it starts {@link SeedNodes} and {@link MovedHosts} once in an actor system.
 * {@code swell-node.conf} lets Akka load this extension together with its cluster, since a program may start Swell much later, and
 * {@link FirstSeedMailbox} leaves it to this actor to form a cluster.
 */
public final class ClusterFormation extends ExtensionId<ClusterFormation.Started> {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterFormation.class);
    private static final ClusterFormation INSTANCE = new ClusterFormation();

    /** The access to the actor. */
    public static final class Started implements Extension {

        /** Null in a system that Swell refuses. */
        private final @Nullable ActorRef<SeedCommand> actor;

        private Started(@Nullable ActorRef<SeedCommand> actor) {
            this.actor = actor;
        }

        void protectSingletons() {
            if (actor != null) {
                actor.tell(SeedNodes.Signal.SINGLETONS_FOUND);
            }
        }

        /** Tells the other members how far this node has come with its clean stop. */
        public void announce(Stop step) {
            Objects.requireNonNull(actor).tell(new SeedNodes.Announce(step));
        }

        public CompletionStage<OtherNodes> otherNodes() {
            CompletableFuture<OtherNodes> answer = new CompletableFuture<>();
            Objects.requireNonNull(actor).tell(new SeedNodes.GetOtherNodes(answer));
            return answer;
        }

        /**
         * Declares nodes lost for good, so that a majority is counted without them. This node need not be in a cluster; if
         * it is, it tells the other controller nodes.
         *
         * @param nodes as {@code host:port}, or machines as {@code pool/id}
         * @return fails with {@link io.swell.shared.input.BadInput} if one of them is not missing
         */
        public CompletionStage<LostNodes> declareLost(List<String> nodes) {
            CompletableFuture<LostNodes> answer = new CompletableFuture<>();
            Objects.requireNonNull(actor).tell(new SeedNodes.DeclareLost(List.copyOf(nodes), answer));
            return answer;
        }
    }

    private ClusterFormation() {}

    /** Called by Akka, which finds extensions by the name of a class with this method. */
    public static ClusterFormation getInstance() {
        return INSTANCE;
    }

    @Override
    public Started createExtension(ActorSystem<?> system) {
        if (!system.classicSystem().settings().HasCluster()) {
            return new Started(null); // Swell refuses such a system in one line
        }
        OwnMessages.exemptFromVerification(system);
        try {
            MembershipSettings settings =
                    MembershipSettings.of(system.settings().config());
            if (settings.isSwells()) {
                MovedHosts.watch(system);
                PromptGossip.start(system);
                ShutdownDeadline.register(system);
                Joining.giveUpIfQuarantined(system); // the quarantine may come before the program starts Swell
            }
            PoolGate.get(system).guardWith(() -> PoolLease.NONE.at(0)); // until the actor has started
            return new Started(
                    system.systemActorOf(SeedNodes.create(settings), SeedNodes.NAME, DefaultThreads.props()));
        } catch (InvalidConfiguration e) {
            LOG.debug("Swell refuses this configuration when it starts.", e);
            return new Started(null);
        }
    }
}
