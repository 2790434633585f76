package io.swell.replica.turns;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Deploy;
import akka.actor.Deployer;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.SupervisorStrategy;
import akka.routing.BalancingPool;
import akka.routing.RouterConfig;
import io.swell.shared.id.DeploymentId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Applies the entries of {@code akka.actor.deployment} below the routees of a pool across nodes to the children of Swell's actors. Akka finds an
 * entry by an actor's path, and those actors are not below the pool. So each entry is repeated below them. Akka's own lookup decides which
 * entries those are. Thread-safe.
 */
public final class PoolEntries implements Extension {

    /** @param routee the path that a routee would have, without the guardian */
    private record Replaced(List<String> routee, Collection<String> keys) {}

    /** What the routees of a pool would have as their parent. */
    record Parent(ActorRef pool, SupervisorStrategy strategy) {}

    private static final AbstractExtensionId<PoolEntries> ID = new AbstractExtensionId<>() {
        @Override
        public PoolEntries createExtension(ExtendedActorSystem system) {
            return new PoolEntries(system.provider().deployer());
        }
    };

    /** Only a wildcard matches a name that Akka generates. */
    private static final String GENERATED = "$a";

    private static final String ANY_DEPTH = "**";

    /** Deeper than any written path, so only {@link #ANY_DEPTH} matches it. */
    private static final List<String> FAR_BELOW = Collections.nCopies(64, GENERATED);

    private final Deployer deployer;
    private final Map<DeploymentId, Replaced> pools = new HashMap<>();
    private final Map<DeploymentId, Parent> parents = new HashMap<>();

    /** By the {@link #patternOf pattern} of an actor. */
    private final Map<String, Replaced> applied = new HashMap<>();

    private PoolEntries(Deployer deployer) {
        this.deployer = deployer;
    }

    public static PoolEntries get(ActorSystem system) {
        return ID.get(system);
    }

    /**
     * Says that the deployment's next actors stand for the routees of this pool.
     *
     * @param keys the paths of all entries
     */
    public synchronized void replace(
            ActorRef pool, SupervisorStrategy strategy, DeploymentId deployment, Collection<String> keys) {
        pools.put(deployment, new Replaced(join(asWritten(pool.path()), List.of(GENERATED)), keys));
        parents.put(deployment, new Parent(pool, strategy));
    }

    /** Empty if the deployment replaces no pool. */
    synchronized Optional<Parent> parentOf(DeploymentId deployment) {
        return Optional.ofNullable(parents.get(deployment));
    }

    /** The actor's entry, with the path under which it was written. */
    public synchronized Optional<Deploy> entryOf(ActorPath actor) {
        return find(asWritten(actor));
    }

    /** The path that the actor would have if no pool above it were replaced. */
    private List<String> asWritten(ActorPath actor) {
        List<String> names = namesOf(actor);
        for (int depth = names.size(); depth > 0; depth--) {
            Replaced above = applied.get(patternOf(names.subList(0, depth)));
            if (above != null) {
                return join(above.routee, names.subList(depth, names.size()));
            }
        }
        return names;
    }

    /** To be called before the deployment's actor is created. */
    synchronized void applyBelow(ActorPath actor, DeploymentId deployment) {
        Replaced pool = pools.get(deployment);
        List<String> names = namesOf(actor);
        if (pool == null || pool.equals(applied.put(patternOf(names), pool))) {
            return;
        }
        Map<String, Deploy> copies = new LinkedHashMap<>();
        for (String key : pool.keys) {
            List<String> written = Stream.of(key.split("/")).skip(1).toList();
            boolean hasAnyDepth = key.endsWith("/" + ANY_DEPTH);
            int above = Math.min(pool.routee.size(), hasAnyDepth ? written.size() - 1 : written.size());
            List<String> rest = written.subList(above, written.size());
            List<String> child = hasAnyDepth ? join(rest.subList(0, rest.size() - 1), FAR_BELOW) : rest;
            find(join(pool.routee, child))
                    .filter(entry -> !rest.isEmpty() && entry.path().equals(key))
                    .ifPresent(entry -> copies.put(patternOf(names) + "/" + String.join("/", rest), entry));
        }
        if (!copies.isEmpty()) {
            keepEntriesDownTo(names);
            copies.forEach(this::deploy);
        }
    }

    /** Akka matches no wildcard with an actor that lies on the way to another entry. */
    private void keepEntriesDownTo(List<String> names) {
        Map<String, Deploy> found = new LinkedHashMap<>();
        for (int depth = names.size(); depth > 0; depth--) {
            List<String> above = names.subList(0, depth);
            find(above).ifPresent(entry -> found.put(patternOf(above), entry));
        }
        found.forEach(this::deploy);
    }

    private Optional<Deploy> find(List<String> names) {
        return Optional.ofNullable(
                deployer.lookup(CollectionConverters.asScala(names)).getOrElse(() -> null));
    }

    private void deploy(String path, Deploy entry) {
        RouterConfig router =
                entry.routerConfig() instanceof BalancingPool pool ? new SharedMailboxPool(pool) : entry.routerConfig();
        deployer.deploy(new Deploy(path, entry.config(), router, entry.scope(), entry.dispatcher(), entry.mailbox()));
    }

    /** The path for an entry of one of Swell's actors. */
    static String patternOf(ActorPath actor) {
        return patternOf(namesOf(actor));
    }

    /** Akka refuses generated names. It also never forgets an entry, so none has the unique name of a replica. */
    private static String patternOf(List<String> names) {
        return ("/" + String.join("/", names)).replaceAll("/(\\$|[^/]*:)[^/]*", "/*");
    }

    /** Without the guardian. */
    private static List<String> namesOf(ActorPath actor) {
        return CollectionConverters.asJavaCollection(actor.elements()).stream()
                .skip(1)
                .toList();
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
