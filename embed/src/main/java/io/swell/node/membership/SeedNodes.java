package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.Subscribe;
import com.typesafe.config.Config;
import io.swell.controller.ControllerHosts;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.pools.PlatformHosts;
import io.swell.controller.saved.SavedState;
import io.swell.node.membership.Downing.Voters;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.OtherClusters.Side;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.SeedCommand.AskCluster;
import io.swell.shared.protocol.SeedCommand.Standing;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import io.swell.shared.protocol.SeedCommand.TellRemoved;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps nodes with the same seed nodes in one cluster. While this node is in none, it forms one when {@link Founding} permits
 * it. Once it is in one, it asks the seed nodes outside it for their cluster, and ends if {@link OtherClusters} says so. It also asks the
 * members whose answers {@link VoterWatch} needs.
 *
 * <p>A cluster may outlive all its seed nodes. Its members then ask for them every second, and a seed node that starts joins through the
 * member that has asked.
 *
 * <p>In an Akka cluster without {@link SwellDowningProvider}, which is not Swell's own, the first seed node follows Akka's rule,
 * and two clusters only cause a warning.
 */
final class SeedNodes extends AbstractBehavior<SeedCommand> {

    private static final Logger LOG = LoggerFactory.getLogger(SeedNodes.class);
    static final String NAME = "swell-seed-nodes";
    private static final Duration WHILE_JOINING = Duration.ofSeconds(1);
    static final Duration UNTIL_SEEN = Duration.ofMillis(50);
    private static final Duration WHILE_PROVING = Duration.ofSeconds(1);

    /** A node that has not answered for so long is silent. */
    private static final long ANSWER_HOLDS_MILLIS = 5_000;

    private static final long REPORT_WAITING_MILLIS = 10_000;

    /** After so many questions without an answer, the members that knew when the cluster was formed have ended. */
    private static final int QUESTIONS_ABOUT_AGE = 10;

    private static final int MEMBERS_ASKED = 3;
    private static final Set<MemberStatus> MEMBERS =
            Set.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up(), MemberStatus.leaving());
    private static final Set<MemberStatus> ENDING =
            Set.of(MemberStatus.exiting(), MemberStatus.down(), MemberStatus.removed());

    private final Cluster cluster;
    private final TimerScheduler<SeedCommand> timers;
    private final Settings settings;
    private final Executor blocking;
    private final Address selfAddress;
    private final ProcessId self;
    private final Set<Address> formerVoters;
    private final VoterWatch voters;
    private final Map<String, Answer> answers = new HashMap<>();
    private final OtherClusters otherClusters;

    /** Members that do not know this node. */
    private final Sightings<ProcessId> unaware;

    private Founding<Address> founding;

    /** A member of a cluster without seed nodes that has asked for this node. */
    private @Nullable Address survivor;

    /** The member through which this one tries to join. */
    private @Nullable Address joinsThrough;

    private long founded = ClusterAge.NOT_KNOWN;
    private int questionsAboutAge;
    private long waitsSinceMillis = nowMillis();

    /**
     * What this actor depends on.
     *
     * @param asMember interval of checks while this node is in a cluster
     * @param certain how long a node must have been {@linkplain Sightings seen} in another cluster
     * @param isSwells whether only Swell decides which nodes form the cluster
     * @param voters where the members of the cluster are remembered; empty if nowhere
     * @param hasPools whether a controller on this node needs proof of a majority
     */
    record Settings(
            List<Address> seeds,
            Duration asMember,
            Duration certain,
            Founding.Patience patience,
            boolean isSwells,
            Optional<VotersFile> voters,
            boolean hasPools) {

        private static final String POOLS = "swell.node-pools";
        private static final Duration AS_MEMBER = Duration.ofSeconds(15);

        /** Longer than the failure detection and the last steps of a node that was removed. */
        private static final Duration AFTER_STABILITY = Duration.ofSeconds(15);

        static Settings of(Config config) {
            return new Settings(
                    config.getStringList("akka.cluster.seed-nodes").stream()
                            .map(AddressFromURIString::parse)
                            .toList(),
                    AS_MEMBER,
                    config.getDuration("akka.cluster.split-brain-resolver.stable-after")
                            .plus(AFTER_STABILITY),
                    Founding.Patience.of(config.getDuration("akka.cluster.seed-node-timeout")),
                    SwellDowningProvider.isConfigured(config),
                    ClusterSettings.fromConfig(config)
                            .votersFile(config.getInt("akka.remote.artery.canonical.port"))
                            .map(VotersFile::new),
                    config.getStringList("akka.cluster.roles").contains(ControllerSingleton.ROLE)
                            && config.hasPath(POOLS)
                            && !config.getValue(POOLS).unwrapped().equals(Map.of()));
        }
    }

    /** What another node has said last. */
    private record Answer(int members, long atMillis) {}

    private enum Check implements SeedCommand.Local {
        NOW
    }

    /** See {@link ClusterFormation.Started#ask}. */
    record AskFor(Address node, ActorRef<SeedCommand> replyTo) implements SeedCommand.Local {}

    private enum Observe implements SeedCommand.Local {
        NOW
    }

    private enum Prove implements SeedCommand.Local {
        NOW
    }

    private record MembersChanged(MemberEvent event) implements SeedCommand.Local {}

    private enum ReachabilityChanged implements SeedCommand.Local {
        NOW
    }

    /** @param answer null if none came in time */
    private record Confirmed(Address voter, long askedMillis, @Nullable TellCluster answer)
            implements SeedCommand.Local {}

    /** See {@link ClusterFormation.Started#declareLost}. */
    record DeclareLost(List<String> nodes, CompletableFuture<LostNodes> answer) implements SeedCommand.Local {}

    private record Connected(Map<Address, Contact> contacts) implements SeedCommand.Local {}

    /** The exit code of this reason is in {@code reference.conf}. */
    private record OlderClusterRuns() implements CoordinatedShutdown.Reason {}

    private SeedNodes(
            ActorContext<SeedCommand> context,
            TimerScheduler<SeedCommand> timers,
            Settings settings,
            Consumer<Voters<Address>> forDowning) {
        super(context);
        ActorSystem<?> system = context.getSystem();
        this.cluster = Cluster.get(system);
        this.timers = timers;
        this.settings = settings;
        this.blocking = Contacts.executor(system);
        Member selfMember = cluster.selfMember();
        this.selfAddress = selfMember.address();
        this.self =
                ProcessId.of(selfAddress.toString(), selfMember.uniqueAddress().longUid());
        this.otherClusters = new OtherClusters(settings.certain(), settings.isSwells());
        this.unaware = new Sightings<>(settings.certain());
        this.voters = new VoterWatch(system, settings.seeds(), settings.voters(), SeedNodes::nowMillis, forDowning);
        this.formerVoters = new HashSet<>(voters.memory().voters());
        this.founding = newFounding();
        context.getSelf().tell(Check.NOW);
        if (settings.hasPools()) {
            timers.startTimerWithFixedDelay(Prove.NOW, WHILE_PROVING);
        }
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(MemberEvent.class, MembersChanged::new), MemberEvent.class));
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(ReachabilityEvent.class, event -> ReachabilityChanged.NOW),
                        ReachabilityEvent.class));
        if (isFirstSeed() && settings.isSwells()) {
            joinThrough(settings.seeds()); // in place of the command that FirstSeedMailbox drops
        }
    }

    /** To be started under {@link #NAME}, by which nodes find each other. */
    static Behavior<SeedCommand> create(Settings settings, Consumer<Voters<Address>> forDowning) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new SeedNodes(context, timers, settings, forDowning)));
    }

    @Override
    public Receive<SeedCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Check.class, now -> onCheck())
                .onMessage(AskFor.class, this::onAskFor)
                .onMessage(TellRemoved.class, this::onRemoved)
                .onMessage(ReachabilityChanged.class, now -> observeSoon())
                .onMessage(Observe.class, now -> onObserve())
                .onMessage(MembersChanged.class, this::onMembersChanged)
                .onMessage(Prove.class, now -> onProve())
                .onMessage(Confirmed.class, this::onConfirmed)
                .onMessage(DeclareLost.class, this::onDeclareLost)
                .onMessage(Connected.class, this::onConnected)
                .onMessage(AskCluster.class, this::onAsked)
                .onMessage(TellCluster.class, this::onTold)
                .build();
    }

    private Behavior<SeedCommand> onCheck() {
        voters.observe();
        boolean isMember = members() > 0;
        if (isMember && !voters.standing().hasMajority()) {
            otherControllers().limit(1).forEach(this::ask);
        }
        if (isMember && founded == ClusterAge.NOT_KNOWN) {
            learnAge();
        }
        boolean isAdmitted = cluster.selfMember().upNumber() != Integer.MAX_VALUE;
        if (isMember && !isAdmitted && settings.isSwells()) {
            otherControllers().limit(MEMBERS_ASKED).forEach(this::ask);
        }
        boolean isSettled = isMember && isAdmitted && founded != ClusterAge.NOT_KNOWN && !isStranded();
        Duration next = otherClusters.areAny(nowMillis()) ? settings.asMember().dividedBy(3) : settings.asMember();
        timers.startSingleTimer(Check.NOW, isSettled ? next : WHILE_JOINING);

        if (settings.seeds().isEmpty() && settings.isSwells() && age() == ClusterAge.WITHOUT_CONTROLLER) {
            searchPlatform();
        }
        Set<Address> missing = new HashSet<>(settings.seeds());
        if (!isMember) {
            missing.addAll(formerVoters);
        }
        missing.remove(selfAddress);
        reachableMembers().forEach(member -> missing.remove(member.address()));
        if (!missing.isEmpty() || (!isMember && !settings.seeds().isEmpty())) {
            getContext().pipeToSelf(Contacts.probe(missing, blocking), (contacts, failure) -> new Connected(contacts));
        }
        return this;
    }

    /** A controller node that discovery has not led to this cluster forms another one, and would never be heard of. */
    private void searchPlatform() {
        Set<Address> reachable = reachableMembers().map(Member::address).collect(Collectors.toSet());
        var connected = PlatformHosts.get(getContext().getSystem())
                .list()
                .thenCompose(hosts -> Contacts.probe(
                        hosts.stream()
                                .map(host -> new Address(
                                        selfAddress.protocol(),
                                        selfAddress.system(),
                                        host.contains(":") ? "[" + host + "]" : host,
                                        selfAddress.getPort().orElseThrow()))
                                .filter(node -> !reachable.contains(node))
                                .collect(Collectors.toSet()),
                        blocking));
        getContext().pipeToSelf(connected, (contacts, failure) -> new Connected(contacts));
    }

    private Behavior<SeedCommand> onConnected(Connected message) {
        message.contacts().forEach((node, contact) -> {
            if (contact == Contact.SILENT) {
                ask(node);
            }
        });
        if (isOutside() && !settings.seeds().isEmpty() && (settings.isSwells() || !isFirstSeed())) {
            joinOrForm(message.contacts());
        }
        return this;
    }

    private void ask(Address node) {
        onAskFor(new AskFor(node, getContext().getSelf()));
    }

    private Behavior<SeedCommand> onAskFor(AskFor order) {
        Adapter.toClassic(getContext().getSystem())
                .actorSelection(order.node() + "/system/" + NAME)
                .tell(question(order.replyTo()), akka.actor.ActorRef.noSender());
        return this;
    }

    /** See {@link RemovalNotices}. */
    private Behavior<SeedCommand> onRemoved(TellRemoved notice) {
        if (notice.removed().equals(self)) {
            exit("the cluster has removed it while it was paused or cut off");
        }
        return this;
    }

    private void exit(String reason) {
        if (members() > 0) {
            LOG.warn("This node exits, since {}. It joins again when it is restarted.", reason);
            cluster.manager().tell(new Down(selfAddress));
        }
    }

    private AskCluster question(ActorRef<SeedCommand> replyTo) {
        return new AskCluster(self, members(), replyTo, age(), Optional.of(voters.standing()));
    }

    /** Each answer is tied to the time of its question, since it may wait in a buffer while this process is frozen. */
    private Behavior<SeedCommand> onProve() {
        long askedMillis = nowMillis();
        for (Address voter : voters.toAsk()) {
            getContext()
                    .ask(
                            TellCluster.class,
                            ActorRefResolver.get(getContext().getSystem())
                                    .<SeedCommand>resolveActorRef(voter + "/system/" + NAME),
                            Duration.ofMillis(Confirmations.HOLDS_MILLIS),
                            replyTo -> question(replyTo.unsafeUpcast()),
                            (answer, failure) -> new Confirmed(voter, askedMillis, answer));
        }
        return this;
    }

    private Behavior<SeedCommand> onConfirmed(Confirmed message) {
        TellCluster answer = message.answer();
        if (answer != null && answer.members() > 0 && member(answer.answerer()).isPresent()) {
            voters.confirmed(message.voter(), message.askedMillis());
        }
        return this;
    }

    private Behavior<SeedCommand> onDeclareLost(DeclareLost declaration) {
        try {
            declaration.answer().complete(voters.declareLost(declaration.nodes()));
            founding = newFounding();
            otherControllers().forEach(this::ask);
        } catch (BadInput refused) {
            declaration.answer().completeExceptionally(refused);
        }
        return this;
    }

    private Founding<Address> newFounding() {
        return new Founding<>(settings.seeds(), selfAddress, voters.memory(), settings.patience());
    }

    /** Oldest first. */
    private Stream<Address> otherControllers() {
        return ControllerHosts.inOrder(getContext().getSystem()).stream()
                .map(Member::address)
                .filter(address -> !address.equals(selfAddress));
    }

    private void joinOrForm(Map<Address, Contact> connected) {
        Map<Address, Contact> contacts = new HashMap<>(connected);
        contacts.replaceAll((node, contact) -> contact == Contact.SILENT ? answered(node) : contact);
        if (survivor != null && isAwaited()) {
            contacts.put(survivor, Contact.IN_CLUSTER);
        }
        chooseWayIn(contacts);
        if (founding.isDue(contacts, nowMillis())) {
            LOG.info("No cluster runs; this node forms one. otherNodes={}", contacts);
            cluster.manager().tell(Join.create(selfAddress));
            return;
        }
        List<Address> possible = founding.possibleCluster(contacts);
        if (possible.isEmpty()) {
            waitsSinceMillis = nowMillis();
        } else if (nowMillis() - waitsSinceMillis > REPORT_WAITING_MILLIS) {
            waitsSinceMillis = Long.MAX_VALUE; // reported once
            LOG.warn(
                    "Forms no cluster, since nodes of the last one do not answer and may still run it. If they never return, declare them lost with `swell lost`, or take them out of akka.cluster.seed-nodes and delete the .voters file in swell.cluster.state-folder. nodes={}",
                    possible);
        }
    }

    /**
     * Joins as soon as a member answers, where Akka would try again only after 5 s. Seed nodes come first: another member may be one that
     * the cluster has removed, and that does not know it yet.
     */
    private void chooseWayIn(Map<Address, Contact> contacts) {
        List<Address> members = contacts.keySet().stream()
                .filter(node -> contacts.get(node) == Contact.IN_CLUSTER)
                .sorted(Comparator.comparing(node -> !settings.seeds().contains(node)))
                .toList();
        if (members.isEmpty() || (joinsThrough != null && members.contains(joinsThrough))) {
            return;
        }
        joinsThrough = members.get(0);
        if (!settings.seeds().contains(joinsThrough)) {
            LOG.info("A cluster runs without its seed nodes; joining it. through={}", joinsThrough);
        }
        joinThrough(Stream.concat(Stream.of(joinsThrough), settings.seeds().stream())
                .distinct()
                .toList());
    }

    private boolean isAwaited() {
        return survivor != null && answered(survivor) == Contact.IN_CLUSTER;
    }

    private Contact answered(Address node) {
        Answer last = answers.get(ProcessId.of(node.toString(), 0).address());
        if (last == null || nowMillis() - last.atMillis() > ANSWER_HOLDS_MILLIS) {
            return Contact.SILENT;
        }
        return last.members() > 0 ? Contact.IN_CLUSTER : Contact.OUTSIDE;
    }

    /** Akka forms a cluster only for the first node of the list, so this node is left out. */
    private void joinThrough(Collection<Address> nodes) {
        List<Address> others = new ArrayList<>(nodes);
        others.remove(selfAddress);
        cluster.manager().tell(new JoinSeedNodes(others));
    }

    private Behavior<SeedCommand> onAsked(AskCluster question) {
        Address asker = question.replyTo().path().address();
        if (isOutside()
                && question.members() > 0
                && settings.isSwells()
                && settings.seeds().contains(selfAddress)
                && !settings.seeds().contains(asker)
                && !isAwaited()) {
            survivor = asker;
        }
        heard(question.asker(), question.members(), question.founded(), question.standing());
        boolean isStranger = members() > 0 && member(question.asker()).isEmpty();
        question.replyTo().tell(new TellCluster(self, members(), age(), Optional.of(voters.standing()), isStranger));
        return this;
    }

    /** If the members that admitted this node end before they have told the others, these ignore it for ever. */
    private Behavior<SeedCommand> onTold(TellCluster told) {
        if (!told.isStranger() || member(told.answerer()).isEmpty()) {
            unaware.end(told.answerer());
        } else if (unaware.isCertain(told.answerer(), nowMillis())) {
            exit("the other members have not learned that it has joined");
        }
        return heard(told.answerer(), told.members(), told.founded(), told.standing());
    }

    private Behavior<SeedCommand> heard(
            ProcessId other, int itsMembers, long itsFounded, Optional<Standing> itsStanding) {
        if (isOutside()) {
            answers.put(other.address(), new Answer(itsMembers, nowMillis()));
        }
        Optional<Member> member = member(other);
        if (itsMembers == 0 || members() == 0 || member.isPresent()) {
            otherClusters.remove(other);
            if (itsMembers > 0 && member.isPresent()) {
                founded = founded == ClusterAge.NOT_KNOWN && itsFounded != ClusterAge.WITHOUT_CONTROLLER
                        ? itsFounded
                        : founded;
                itsStanding.ifPresent(standing -> voters.heard(member.get(), standing));
            }
            return this;
        }
        Side there = Side.of(itsMembers, itsFounded, itsStanding);
        Side here = Side.of(members(), age(), Optional.of(voters.standing()));
        if (otherClusters.givesUpFor(other, there, here, nowMillis())) {
            if (!here.isAwaitedBy(there)) { // survivors have no saved state that could replace this node's
                voters.removed();
                SavedState.discard(getContext().getSystem());
            }
            CoordinatedShutdown.get(getContext().getSystem()).runAll(new OlderClusterRuns());
        }
        return this;
    }

    private void learnAge() {
        List<Member> others = memberStream()
                .filter(member -> !member.address().equals(selfAddress))
                .sorted(Member.ageOrdering())
                .limit(MEMBERS_ASKED)
                .toList();
        boolean formedIt = cluster.selfMember().upNumber() == 1;
        if (formedIt || questionsAboutAge++ >= QUESTIONS_ABOUT_AGE) {
            founded = System.currentTimeMillis();
        } else {
            others.forEach(member -> ask(member.address()));
        }
    }

    private Behavior<SeedCommand> onMembersChanged(MembersChanged change) {
        voters.take(change.event());
        return observeSoon();
    }

    /** An event may arrive before this node's view of the cluster shows it. */
    private Behavior<SeedCommand> observeSoon() {
        timers.startSingleTimer(Observe.NOW, UNTIL_SEEN);
        return this;
    }

    private Behavior<SeedCommand> onObserve() {
        voters.observe();
        if (isStranded()) {
            return onCheck();
        }
        return settings.hasPools() ? onProve() : this;
    }

    /** Whether a seed node that starts now would not find this node's cluster by itself. */
    private boolean isStranded() {
        return members() > 0
                && !settings.seeds().isEmpty()
                && reachableMembers().noneMatch(member -> settings.seeds().contains(member.address()));
    }

    /** See {@link ClusterAge}. */
    private long age() {
        boolean hasController = reachableMembers().anyMatch(member -> member.hasRole(ControllerSingleton.ROLE));
        return members() > 0 && !hasController ? ClusterAge.WITHOUT_CONTROLLER : founded;
    }

    /** Without those that are about to be removed. */
    private Stream<Member> reachableMembers() {
        Set<Member> unreachable = cluster.state().getUnreachable();
        return memberStream().filter(member -> !unreachable.contains(member) && !ENDING.contains(member.status()));
    }

    private boolean isFirstSeed() {
        return !settings.seeds().isEmpty() && settings.seeds().get(0).equals(selfAddress);
    }

    /** A node that has joined no cluster counts as removed. */
    private boolean isOutside() {
        return cluster.selfMember().status().equals(MemberStatus.removed()) && !cluster.isTerminated();
    }

    private Optional<Member> member(ProcessId process) {
        return memberStream()
                .filter(member -> member.uniqueAddress().longUid() == process.uid())
                .findAny();
    }

    /** Members of this node's cluster; 0 if it is in none. */
    private int members() {
        return MEMBERS.contains(cluster.selfMember().status())
                ? (int) memberStream()
                        .filter(member -> MEMBERS.contains(member.status()))
                        .count()
                : 0;
    }

    private Stream<Member> memberStream() {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false);
    }

    private static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }
}
