package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.pattern.Patterns;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.typesafe.config.Config;
import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.controller.nodes.providers.PlatformHosts;
import io.swell.controller.nodes.providers.PoolGate;
import io.swell.controller.nodes.providers.ProviderActors;
import io.swell.controller.saved.SavedState;
import io.swell.node.membership.Downing.Cause;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.SeedCommand.AskCluster;
import io.swell.shared.protocol.SeedCommand.Stop;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import io.swell.shared.protocol.SeedCommand.TellRemoved;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The actor of {@link NodeMembership}: it passes in Akka's state and the answers of other nodes, and carries out the decisions. */
final class SeedNodes extends AbstractBehavior<SeedCommand> implements MembershipActions {

    static final String NAME = "swell-seed-nodes";

    private static final Logger LOG = LoggerFactory.getLogger(SeedNodes.class);

    /** An event may arrive before this node's view of the cluster shows it. */
    private static final Duration UNTIL_SEEN = Duration.ofMillis(50);

    /** Nodes that start together, or restart, are not worth a warning. */
    private static final int TICKS_UNTIL_WARNING = 10;

    enum Signal implements SeedCommand.Local {
        TICK,
        MEMBERS_CHANGED,
        OBSERVE,
        SINGLETONS_FOUND
    }

    /** See {@link ClusterFormation.Started#declareLost}. */
    record DeclareLost(List<String> nodes, CompletableFuture<LostNodes> answer) implements SeedCommand.Local {}

    record Announce(Stop step) implements SeedCommand.Local {}

    record GetOtherNodes(CompletableFuture<OtherNodes> answer) implements SeedCommand.Local {}

    /** Passes a result to the decisions, on this actor's thread. */
    private record Result(Runnable delivery) implements SeedCommand.Local {}

    /** The exit code of this reason is in {@code reference.conf}. */
    private record OlderClusterRuns() implements CoordinatedShutdown.Reason {}

    private final ActorSystem<?> system;
    private final Cluster cluster;
    private final TimerScheduler<SeedCommand> timers;
    private final MembershipSettings settings;
    private final NodeMembership.Identity self;
    private final Optional<VotersFile> file;
    private final NodeMembership membership;
    private final long clockOffsetMillis = System.currentTimeMillis() - System.nanoTime() / 1_000_000;
    private MemberView view = MemberView.OUTSIDE;
    private int ticksWithoutLease;

    /** The controller reads it. */
    private volatile PoolLease lease = PoolLease.NONE;

    /** To be started under {@link #NAME}, by which nodes find each other. */
    static Behavior<SeedCommand> create(MembershipSettings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new SeedNodes(context, timers, settings)));
    }

    private SeedNodes(
            ActorContext<SeedCommand> context, TimerScheduler<SeedCommand> timers, MembershipSettings settings) {
        super(context);
        this.system = context.getSystem();
        this.cluster = Cluster.get(system);
        this.timers = timers;
        this.settings = settings;
        Config config = system.settings().config();
        this.self = AkkaMembers.identity(cluster.selfMember(), config);
        String address = self.process().address();
        this.file = ClusterSettings.fromConfig(config)
                .votersFile(config.getInt("akka.remote.artery.canonical.port"))
                .filter(_ -> !settings.seeds().isEmpty())
                .map(VotersFile::new);
        this.membership = new NodeMembership(
                self, settings, file.map(it -> it.read(address)).orElse(LastCluster.UNKNOWN), this);
        PoolGate.get(system).guardWith(() -> lease.at(nowMillis()));
        subscribe();
        if (settings.isSwells() && settings.seeds().indexOf(address) == 0) {
            joinThrough(address); // in place of the command that FirstSeedMailbox drops
        }
        tickFromNowOn();
    }

    private void subscribe() {
        var changes = getContext().messageAdapter(ClusterDomainEvent.class, event -> Signal.MEMBERS_CHANGED);
        cluster.subscribe(
                Adapter.toClassic(changes),
                ClusterEvent.initialStateAsEvents(),
                MemberEvent.class,
                ReachabilityEvent.class);
        var quarantines = getContext().messageAdapter(ThisActorSystemQuarantinedEvent.class, event -> {
            ProcessId other = ProcessId.of(
                    event.remoteAddress().address().toString(),
                    event.remoteAddress().uid());
            return new Result(() -> membership.quarantinedBy(other));
        });
        system.eventStream().tell(new EventStream.Subscribe<>(ThisActorSystemQuarantinedEvent.class, quarantines));
    }

    private void tickFromNowOn() {
        timers.startTimerWithFixedDelay(Signal.TICK, Signal.TICK, Duration.ZERO, MembershipSettings.TICK);
    }

    @Override
    public Receive<SeedCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Signal.class, signal -> run(() -> onSignal(signal)))
                .onMessage(Result.class, result -> run(result.delivery()))
                .onMessage(AskCluster.class, question -> run(() -> onAsked(question)))
                .onMessage(TellRemoved.class, notice -> run(() -> membership.toldOfRemoval(notice.removed())))
                .onMessage(DeclareLost.class, declaration -> run(() -> onDeclareLost(declaration)))
                .onMessage(Announce.class, news -> run(() -> membership.announce(news.step(), nowMillis())))
                .onMessage(GetOtherNodes.class, question -> run(() -> onGetOtherNodes(question)))
                .build();
    }

    private Behavior<SeedCommand> run(Runnable step) {
        step.run();
        lease = membership.lease();
        return this;
    }

    private void onSignal(Signal signal) {
        switch (signal) {
            case TICK -> {
                observe();
                membership.tick(nowMillis());
                reportLease();
            }
            case MEMBERS_CHANGED -> timers.startSingleTimer(Signal.OBSERVE, UNTIL_SEEN);
            case OBSERVE -> {
                boolean wasCalm = view.reports().isEmpty();
                observe();
                if (wasCalm && !view.reports().isEmpty()) {
                    tickFromNowOn(); // the next tick would delay a fail-over by up to a second
                }
            }
            case SINGLETONS_FOUND -> membership.protectSingletons(nowMillis());
        }
    }

    private void observe() {
        view = AkkaMembers.view(cluster, settings.isSwells());
        membership.observe(view, nowMillis());
    }

    private void onAsked(AskCluster question) {
        TellCluster asker =
                new TellCluster(question.asker(), question.members(), question.founded(), question.standing(), false);
        question.replyTo().tell(membership.asked(asker, nowMillis()));
    }

    private void onGetOtherNodes(GetOtherNodes question) {
        onSignal(Signal.OBSERVE);
        question.answer().complete(membership.otherNodes());
    }

    private void onDeclareLost(DeclareLost declaration) {
        try {
            declaration.answer().complete(membership.declareLost(declaration.nodes(), nowMillis()));
        } catch (BadInput refused) {
            declaration.answer().completeExceptionally(refused);
        }
    }

    private void reportLease() {
        boolean scalesPools = settings.hasPools()
                && view.controllers()
                        .limit(1)
                        .anyMatch(member -> member.process().equals(self.process()));
        String doubt = scalesPools ? lease.at(nowMillis()).doubt() : "";
        if (doubt.isEmpty() && scalesPools && ticksWithoutLease >= TICKS_UNTIL_WARNING) {
            LOG.info("Most nodes are in this cluster; node pools are scaled again.");
        }
        ticksWithoutLease = doubt.isEmpty() ? 0 : ticksWithoutLease + 1;
        if (ticksWithoutLease == TICKS_UNTIL_WARNING) {
            LOG.warn(
                    "Node pools are not scaled as usual without a majority. Start the missing nodes, or declare them lost with `swell lost`. why={}",
                    doubt);
        }
    }

    /** Only an actor selection reaches a new process at an address that Akka has quarantined. */
    @Override
    public void ask(String node, TellCluster own, long askedMillis) {
        deliver(
                Patterns.askWithReplyTo(
                                system.classicSystem().actorSelection(self.scheme() + node + "/system/" + NAME),
                                replyTo -> new AskCluster(
                                        own.answerer(),
                                        own.members(),
                                        Adapter.toTyped(replyTo),
                                        own.founded(),
                                        own.standing()),
                                Duration.ofMillis(PoolLease.HOLDS_MILLIS))
                        .thenApply(TellCluster.class::cast),
                answer -> membership.answered(answer, askedMillis, nowMillis()));
    }

    @Override
    public void connect(String node) {
        deliver(
                CompletableFuture.supplyAsync(() -> Contacts.connect(address(node)), Contacts.executor(system)),
                contact -> membership.connected(node, contact, nowMillis()));
    }

    @Override
    public void listMachines() {
        Config config = system.settings().config();
        deliver(
                CompletableFuture.completedFuture(ProviderActors.get(system))
                        .thenComposeAsync(
                                providers -> providers.list(
                                        SwellSettings.fromConfig(config).nodePools()),
                                Contacts.executor(system))
                        .exceptionally(refusedWhenSwellStarts -> ListedMachines.FAILED),
                machines -> membership.listed(machines, nowMillis()));
    }

    @Override
    public void listHosts() {
        deliver(PlatformHosts.get(system).list(), hosts -> membership.listedHosts(hosts, nowMillis()));
    }

    /** A failure, such as a question without an answer, is dropped. */
    private <T> void deliver(CompletionStage<T> result, Consumer<T> receiver) {
        getContext()
                .pipeToSelf(
                        result,
                        (value, failure) ->
                                new Result(() -> Optional.ofNullable(value).ifPresent(receiver)));
    }

    /** Akka forms a cluster only for the first node of the list, so this node is left out. */
    @Override
    public void joinThrough(String member) {
        if (!settings.seeds().contains(member)) {
            LOG.info("A cluster runs without its seed nodes; joining it. through={}", member);
        }
        cluster.joinSeedNodes(Stream.concat(Stream.of(member), settings.seeds().stream())
                .distinct()
                .filter(node -> !node.equals(self.process().address()))
                .map(this::address)
                .toList());
    }

    @Override
    public void formCluster() {
        LOG.info("No cluster runs; this node forms one.");
        cluster.join(cluster.selfAddress());
    }

    @Override
    public void down(String member, Cause cause) {
        if (member.equals(self.process().address())) {
            LOG.warn("This node gives up its membership, since {}.", cause.words);
        } else {
            LOG.warn("Removing a node from the cluster, since {}. node={}", cause.words, address(member));
        }
        cluster.down(address(member));
    }

    @Override
    public void giveUpForOtherCluster(boolean discardsState) {
        if (discardsState) {
            SavedState.discard(system);
        }
        CoordinatedShutdown.get(system).runAll(new OlderClusterRuns());
    }

    @Override
    public void save(LastCluster last) {
        file.ifPresent(it -> it.write(last));
    }

    @Override
    public void warnOfNoFounding(Collection<String> awaited) {
        LOG.warn(
                "Forms no cluster, since nodes or machines do not answer and may still run one. Check the network, or start them. If they are gone for good, send this node: swell lost {}",
                String.join(" ", awaited));
    }

    @Override
    public void warnOfNoMajority(Collection<String> missing) {
        LOG.warn(
                "Most nodes do not answer, so this node may be the one that is cut off, and removes none. Calls and jobs go on. Check the network, or start them. If they are gone for good, send this node: swell lost {}",
                String.join(" ", missing));
    }

    private Address address(String node) {
        return AddressFromURIString.parse(self.scheme() + node);
    }

    private long nowMillis() {
        return clockOffsetMillis + System.nanoTime() / 1_000_000;
    }
}
