package io.swell.shared.transport;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.pattern.Patterns;
import io.swell.shared.id.DeploymentId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the replies of this process that {@link SentReplies} counts, and logs their losses. Thread-safe. */
final class ReplyLosses {

    private record Key(DeploymentId deployment, UniqueAddress node) {}

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ReplyLosses.class);

    private final ActorSystem system;
    private final BiConsumer<Duration, Runnable> after;
    private final Map<Key, SentReplies> sent = new ConcurrentHashMap<>();

    ReplyLosses(ActorSystem system, BiConsumer<Duration, Runnable> after) {
        this.system = system;
        this.after = after;
    }

    /** Null for an ask, whose timeout shows a loss, and for a process that may be unable to read a {@link CountedReply}. */
    @Nullable
    SentReplies countFor(DeploymentId deployment, ActorRef recipient, Peer peer) {
        UniqueAddress node = recipient.path().elements().head().equals("temp")
                ? null
                : callerAt(recipient.path().address());
        if (node == null) {
            return null;
        }
        Key key = new Key(deployment, node);
        SentReplies known = sent.get(key);
        if (known != null) {
            return known;
        }
        sent.values().removeIf(SentReplies::isObsolete);
        return sent.computeIfAbsent(key, first -> new SentReplies(peer.ordinary(), new Caller(key)));
    }

    private @Nullable UniqueAddress callerAt(Address address) {
        if (system.settings().HasCluster()) {
            for (Member member : Cluster.get(system).state().getMembers()) {
                if (member.address().equals(address) && member.hasRole("handle")) {
                    return member.uniqueAddress();
                }
            }
        }
        return null;
    }

    private final class Caller implements SentReplies.Receiver {
        private final DeploymentId deployment;
        private final UniqueAddress node;

        Caller(Key key) {
            this.deployment = key.deployment();
            this.node = key.node();
        }

        @Override
        public CompletionStage<Long> arrived(long counter) {
            return Patterns.ask(
                            system.actorSelection(node.address() + "/system/" + ArrivedReplies.NAME),
                            new CountedReply.Question(counter, node.longUid()),
                            TIMEOUT)
                    .thenApply(Long.class::cast);
        }

        @Override
        public boolean isGone() {
            return !node.equals(callerAt(node.address()));
        }

        @Override
        public void later(Runnable task) {
            after.accept(PAUSE, task);
        }

        @Override
        public void missed(long replies) {
            LOG.warn(
                    "Replies are lost: the connection to their recipients' node broke, or Akka dropped them."
                            + " count={} deployment={} node={}",
                    replies,
                    deployment,
                    node.address());
        }
    }
}
