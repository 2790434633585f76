package io.swell.node.membership;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.cluster.typed.Cluster;
import io.swell.shared.text.Failures;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Tells whether the platform runs nodes that this cluster lacks, if the platform knows. The cluster itself cannot see them. */
public final class MissingMembers implements Extension {

    private static final ExtensionId<MissingMembers> ID = new ExtensionId<>() {
        @Override
        public MissingMembers createExtension(ActorSystem<?> system) {
            return new MissingMembers(system);
        }
    };

    private final ActorSystem<?> system;
    private volatile Function<Set<String>, CompletionStage<Optional<String>>> platform =
            members -> CompletableFuture.completedFuture(Optional.empty());

    private MissingMembers(ActorSystem<?> system) {
        this.system = system;
    }

    public static MissingMembers get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sets what compares the members' hosts with the platform's list. It must not block. */
    public void examineWith(Function<Set<String>, CompletionStage<Optional<String>>> comparison) {
        platform = comparison;
    }

    /** The problem and its fix; empty if no node is missing, or if the platform has no list. Never fails. */
    public CompletionStage<Optional<String>> finding() {
        Set<String> hosts = new HashSet<>();
        Cluster.get(system)
                .state()
                .getMembers()
                .forEach(member -> member.address().getHost().ifPresent(hosts::add));
        return platform.apply(hosts)
                .exceptionally(failure -> Optional.of("the cluster may lack pods ("
                        + Failures.unwrap(failure).getMessage() + "): let the node list pods"));
    }
}
