package io.swell.node.providers;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import io.swell.node.NodeRoles;
import io.swell.node.remoting.FirstConnection;
import io.swell.node.remoting.LoneAccess;
import io.swell.node.remoting.NodeSecret;
import io.swell.provider.NodeListing;
import io.swell.provider.NodeListing.Exit;
import io.swell.provider.NodeListing.Node;
import io.swell.provider.NodeListing.State;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.hocon.ValueType;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.worker.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts nodes as JVMs on this machine. They leave when this process does, so that none runs older code than its parent. If this
 * process dies, the next controller finds them among the members of the cluster, by a role with their pool and id.
 */
public final class ProcessesProvider implements NodeProvider {

    /** How long a process that could not start stays listed with its cause, in place of a new one. */
    private static final Backoff AFTER_CRASH = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

    /** A process that was downed is not ending, since it rejoins. */
    private static final Set<MemberStatus> LEAVING = Set.of(MemberStatus.leaving(), MemberStatus.exiting());

    private static final int MOST_EXITS = 100;

    private static final ValueType<List<String>> ROLES =
            new ValueType<>("must be a list of the application's roles, without Swell's", List.of(), value -> {
                List<String> roles = value.atKey("it").getStringList("it");
                if (roles.stream().anyMatch(NodeRoles::isSwells)) {
                    throw new IllegalArgumentException("a role of Swell");
                }
                return roles;
            });

    private record Settings(
            Optional<String> mainClass,
            List<String> arguments,
            Optional<List<String>> roles,
            List<String> javaOptions,
            boolean hasStartCache) {}

    private record Crash(String cause, long listedUntilNanos) {}

    /** By pool, the provider of the node's latest actor system. The next one takes over its processes. */
    private record Latest(Map<String, ProcessesProvider> providers) {}

    private final NodePoolConfig pool;
    private final Settings settings;
    private final Map<String, ChildProcess> children = new LinkedHashMap<>();
    private final Map<String, Crash> crashes = new LinkedHashMap<>();
    private final Deque<Exit> exits = new ArrayDeque<>();
    private final Set<String> joined = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Set<String> leaving = new HashSet<>();

    /** Processes of this parent that have ended. The cluster has them as members for some more seconds. */
    private final Set<String> ended = new HashSet<>();

    private @Nullable ActorSystem<?> system;
    private @Nullable StartCache cache;
    private ResourceAmounts resources;
    private int crashesInRow;
    private boolean hasListed;

    public ProcessesProvider(NodePoolConfig pool) {
        this.pool = pool;
        this.resources = pool.resources();
        this.settings = ProviderSection.read(
                pool,
                section -> new Settings(
                        section.optional("main-class", ValueType.TEXT),
                        section.read("arguments", ProviderSection.WORDS),
                        section.optional("roles", ROLES),
                        section.read("java-options", ProviderSection.WORDS),
                        section.read("start-cache", ValueType.TRUTH)));
    }

    @Override
    public synchronized void attach(ActorSystem<?> system) {
        this.system = system;
        if (settings.hasStartCache() && cache == null && !PreparedStart.isInUse()) { // they inherit that one
            cache = new StartCache(CacheFolder.usual(), plainCommand());
        }
        ProcessesProvider former = LastingNode.get(system)
                .keep(Latest.class, () -> new Latest(new ConcurrentHashMap<>()))
                .providers()
                .put(pool.name(), this);
        if (former != null && !former.system().classicSystem().equals(system.classicSystem())) {
            former.handOver(this);
        }
        // After this node has left: until then its handles may wait for answers from these processes.
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseClusterShutdown(), "swell-pool-" + pool.name(), this::leave);
    }

    private JavaCommand plainCommand() {
        ClassLoader loader =
                ((ExtendedActorSystem) system().classicSystem()).dynamicAccess().classLoader();
        return JavaCommand.likeThisOne(loader, settings.javaOptions());
    }

    /** A JVM without the application must not have its roles: it could be given a singleton that it never starts. */
    List<String> roles(Config parent) {
        return settings.roles()
                .orElseGet(() -> settings.mainClass().isPresent() ? NodeRoles.ofApplication(parent) : List.of());
    }

    private synchronized void handOver(ProcessesProvider next) {
        next.children.putAll(children);
        next.joined.addAll(joined);
        next.removed.addAll(removed);
        children.clear();
    }

    @Override
    public synchronized NodeListing list() {
        Map<String, Member> members = members();
        noteChanges(members.keySet());
        Set<String> ids = new LinkedHashSet<>(children.keySet());
        ids.addAll(members.keySet());
        ids.removeAll(ended);
        removed.retainAll(ids);
        leaving.retainAll(ids);
        List<Node> nodes = new ArrayList<>();
        for (String id : ids) {
            Member member = members.get(id);
            if (member != null && LEAVING.contains(member.status())) {
                leaving.add(id);
            }
            if (removed.contains(id) || leaving.contains(id)) {
                nodes.add(new Node(id, State.ENDING));
            } else {
                nodes.add(new Node(id, member == null && !joined.contains(id) ? State.STARTING : State.RUNNING));
            }
            if (member != null && !children.containsKey(id)) {
                system().classicSystem()
                        .actorSelection(member.address() + "/system/" + ParentWatch.NAME)
                        .tell("listed", ActorRef.noSender());
            }
        }
        crashes.forEach((id, crash) -> nodes.add(new Node(id, State.STARTING, crash.cause())));
        if (!hasListed && LoneAccess.isClosed(system().settings().config()) && members.isEmpty()) {
            FirstConnection.rehearse(system());
        }
        hasListed = true;
        if (cache != null && isAtRest(nodes)) {
            cache.prepare();
        }
        return new NodeListing(
                        (int) nodes.stream()
                                .filter(node -> node.state() != State.ENDING)
                                .count(),
                        nodes)
                .withExits(List.copyOf(exits));
    }

    /** Whether the load needs no further node, and the pool has room for one. The cache's maker then takes that node's place. */
    private boolean isAtRest(List<Node> nodes) {
        return nodes.size() >= pool.minNodes()
                && nodes.size() <= Math.max(pool.minNodes(), pool.spare().orElse(0))
                && nodes.size() < pool.maxNodes()
                && nodes.stream().allMatch(node -> node.state() == State.RUNNING)
                && CoordinatedShutdown.get(system()).getShutdownReason().isEmpty();
    }

    private void noteChanges(Set<String> members) {
        long now = System.nanoTime();
        crashes.values().removeIf(crash -> now - crash.listedUntilNanos() > 0);
        ended.retainAll(members);
        for (Map.Entry<String, ChildProcess> child : List.copyOf(children.entrySet())) {
            String id = child.getKey();
            if (child.getValue().isAlive()) {
                if (members.contains(id) && joined.add(id)) {
                    crashesInRow = 0;
                }
                continue;
            }
            exits.add(new Exit(id, Instant.now(), child.getValue().exitCode(), false));
            if (exits.size() > MOST_EXITS) {
                exits.remove();
            }
            String cause = child.getValue().cause();
            if (!joined.remove(id) && !removed.contains(id)) {
                crashes.put(
                        id,
                        new Crash(cause, now + AFTER_CRASH.after(++crashesInRow).toNanos()));
            }
            children.remove(id);
            ended.add(id);
        }
    }

    @Override
    public synchronized void resourcesChanged(ResourceAmounts applied) {
        resources = applied;
    }

    @Override
    public synchronized void growTo(int count) throws IOException {
        if (CoordinatedShutdown.get(system()).getShutdownReason().isPresent()) {
            return;
        }
        Set<DeploymentId> registered = ProcessPools.registeredIn(system());
        if (settings.mainClass().isEmpty() && !registered.isEmpty()) {
            throw new IOException(pool.providerPath() + ".main-class must name a class whose main method starts a node,"
                    + " since this program registers the handlers of " + new TreeSet<>(registered) + " in code");
        }
        int present = list().ordered();
        if (present >= count) {
            return;
        }
        stopCache();
        JavaCommand java = cache == null ? plainCommand() : cache.command();
        Config parent = system().settings().config();
        String secret =
                LoneAccess.isClosed(parent) ? NodeSecret.of(system()).shared().text() : "";
        for (int ordered = present; ordered < count; ordered++) {
            String id = pool.name() + "-" + UUID.randomUUID().toString().substring(0, 8);
            Config own = ProcessConfig.differences(
                    parent, new ProcessConfig.Identity(pool.name(), id, roles(parent)), resources, seeds());
            ProcessConfig config = new ProcessConfig(
                    system().name(),
                    settings.mainClass().orElse(""),
                    settings.arguments(),
                    ProcessConfig.merge(parent, own),
                    own,
                    secret);
            children.put(id, ChildProcess.start(java, config));
        }
    }

    @Override
    public synchronized void remove(String id) {
        crashes.remove(id);
        ChildProcess child = children.get(id);
        Member member = members().get(id);
        if (child != null && removed.add(id)) {
            // The process has the same phases of shutdown, in which its shards and singletons move.
            child.end(Duration.ofNanos(
                    CoordinatedShutdown.get(system()).totalTimeout().toNanos()));
        } else if (member != null && removed.add(id)) {
            cluster().leave(member.address());
        }
    }

    /** If the cluster has downed this node, it goes on without it, and so do the processes. */
    private synchronized CompletionStage<Done> leave() {
        boolean wasDowned = CoordinatedShutdown.get(system())
                .getShutdownReason()
                .filter(CoordinatedShutdown.clusterDowningReason()::equals)
                .isPresent();
        if (wasDowned || isReplaced()) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        // A process that still drains ends by itself, so this node goes on before Akka would warn.
        long patience = CoordinatedShutdown.get(system())
                        .timeout(CoordinatedShutdown.PhaseClusterShutdown())
                        .toMillis()
                * 4
                / 5;
        return CompletableFuture.allOf(
                        children.values().stream().map(ChildProcess::leave).toArray(CompletableFuture[]::new))
                .thenApply(all -> Done.getInstance())
                .completeOnTimeout(Done.getInstance(), patience, TimeUnit.MILLISECONDS);
    }

    @Override
    public synchronized void close() {
        stopCache();
        if (!isReplaced()) {
            children.values().forEach(ChildProcess::abandon);
        }
    }

    private void stopCache() {
        if (cache != null) {
            cache.stop();
        }
    }

    private boolean isReplaced() {
        return system != null && LastingNode.get(system).replaces(system);
    }

    /** The processes of this pool that are in the cluster, whoever has started them, by id. */
    private Map<String, Member> members() {
        String prefix = ProcessConfig.rolePrefix(pool.name());
        Map<String, Member> members = new HashMap<>();
        for (Member member : cluster().state().getMembers()) {
            member.getRoles().stream()
                    .filter(role -> role.startsWith(prefix))
                    .forEach(role -> members.put(role.substring(prefix.length()), member));
        }
        return members;
    }

    /** This node alone: a process whose parent dies before it has joined ends, so that it is not ordered twice. */
    private List<String> seeds() {
        return List.of(cluster().selfAddress().toString());
    }

    private Cluster cluster() {
        return Cluster.get(system());
    }

    private ActorSystem<?> system() {
        return Objects.requireNonNull(system, "attach was not called");
    }
}
