package io.swell.node.providers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.cluster.Member;
import io.swell.shared.id.DeploymentId;
import java.util.Set;

/** Connects the provider {@code processes} to Swell in an actor system, both in a parent and in the processes that it starts. */
public final class ProcessPools implements Extension {

    /** The start of the role that marks each process of a pool. */
    public static final String ROLE_PREFIX = "swell-process:";

    private static final ExtensionId<ProcessPools> ID = new ExtensionId<>() {
        @Override
        public ProcessPools createExtension(ActorSystem<?> system) {
            return new ProcessPools();
        }
    };

    private volatile Set<DeploymentId> registered = Set.of();

    private ProcessPools() {}

    /**
     * Called when Swell starts.
     *
     * @param registered live view of the deployments whose handlers this program has given in code
     */
    public static void connect(ActorSystem<?> system, Set<DeploymentId> registered) {
        system.registerExtension(ID).registered = registered;
        ParentWatch.attach(system);
    }

    /** Whether a member is a process that another one has started. */
    public static boolean includes(Member member) {
        return member.getRoles().stream().anyMatch(role -> role.startsWith(ROLE_PREFIX));
    }

    /** Whether the provider has started this JVM. */
    public static boolean isPoolProcess() {
        return ParentWatch.isStarted();
    }

    static Set<DeploymentId> registeredIn(ActorSystem<?> system) {
        return system.registerExtension(ID).registered;
    }
}
