package io.swell.node.membership;

import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.GetCurrentState;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.Subscribe;
import com.typesafe.config.Config;
import io.swell.controller.ControllerHosts;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.saved.SavedState;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.OtherClusters.Side;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.SeedCommand;
import io.swell.shared.protocol.SeedCommand.AskCluster;
import io.swell.shared.protocol.SeedCommand.Standing;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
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
 * <p>In an Akka cluster without {@link SwellDowningProvider}, which is not Swell's own, the first seed node follows Akka's rule,
 * and two clusters only cause a warning.
 */
final class SeedNodes extends AbstractBehavior<SeedCommand> {

    private static final Logger LOG = LoggerFactory.getLogger(SeedNodes.class);
    static final String NAME = "swell-seed-nodes";
    private static final Duration WHILE_JOINING = Duration.ofSeconds(1);
    private static final Duration WHILE_PROVING = Duration.ofSeconds(1);

    /** A node that has not answered for so long is silent. */
    private static final long ANSWER_HOLDS_MILLIS = 5_000;

    private static final long REPORT_WAITING_MILLIS = 10_000;

    /** After so many questions without an answer, the members that knew when the cluster was formed have ended. */
    private static final int QUESTIONS_ABOUT_AGE = 10;

    private static final int MEMBERS_ASKED = 3;
    private static final Set<MemberStatus> MEMBERS =
            Set.of(MemberStatus.weaklyUp(), MemberStatus.up(), MemberStatus.leaving());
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

    private Founding<Address> founding;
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

    private enum JoiningBegun implements SeedCommand.Local {
        NOW
    }

    private enum Prove implements SeedCommand.Local {
        NOW
    }

    private record MembersChanged(MemberEvent event) implements SeedCommand.Local {}

    /** @param answer null if none came in time */
    private record Confirmed(Address voter, long askedMillis, @Nullable TellCluster answer)
            implements SeedCommand.Local {}

    /** See {@link ClusterFormation.Started#declareLost}. */
    record DeclareLost(List<String> nodes, CompletableFuture<LostNodes> answer) implements SeedCommand.Local {}

    private record Connected(Map<Address, Contact> contacts) implements SeedCommand.Local {}

    /** The exit code of this reason is in {@code reference.conf}. */
    private record OlderClusterRuns() implements CoordinatedShutdown.Reason {}

    private SeedNodes(ActorContext<SeedCommand> context, TimerScheduler<SeedCommand> timers, Settings settings) {
        super(context);
        ActorSystem<?> system = context.getSystem();
        this.cluster = Cluster.get(system);
        this.timers = timers;
        this.settings = settings;
        this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        Member selfMember = cluster.selfMember();
        this.selfAddress = selfMember.address();
        this.self =
                ProcessId.of(selfAddress.toString(), selfMember.uniqueAddress().longUid());
        this.otherClusters = new OtherClusters(settings.certain(), settings.isSwells());
        this.voters = new VoterWatch(system, settings.seeds(), settings.voters(), SeedNodes::nowMillis);
        this.formerVoters = new HashSet<>(voters.memory().voters());
        this.founding = newFounding();
        if (!settings.seeds().isEmpty()) {
            timers.startSingleTimer(Check.NOW, WHILE_JOINING);
        }
        if (settings.hasPools()) {
            timers.startTimerWithFixedDelay(Prove.NOW, WHILE_PROVING);
        }
        if (!settings.seeds().isEmpty() || settings.hasPools()) {
            cluster.subscriptions()
                    .tell(Subscribe.create(
                            context.messageAdapter(MemberEvent.class, MembersChanged::new), MemberEvent.class));
        }
        if (isFirstSeed() && settings.isSwells() && settings.seeds().size() > 1) {
            // Its answer shows that Akka has begun to join the seed nodes; before that, it would forget our order.
            cluster.subscriptions()
                    .tell(new GetCurrentState(
                            context.messageAdapter(CurrentClusterState.class, state -> JoiningBegun.NOW)));
        }
    }

    /** To be started under {@link #NAME}, by which nodes find each other. */
    static Behavior<SeedCommand> create(Settings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new SeedNodes(context, timers, settings)));
    }

    @Override
    public Receive<SeedCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Check.class, now -> onCheck())
                .onMessage(JoiningBegun.class, now -> onJoiningBegun())
                .onMessage(MembersChanged.class, this::onMembersChanged)
                .onMessage(Prove.class, now -> onProve())
                .onMessage(Confirmed.class, this::onConfirmed)
                .onMessage(DeclareLost.class, this::onDeclareLost)
                .onMessage(Connected.class, this::onConnected)
                .onMessage(AskCluster.class, this::onAsked)
                .onMessage(
                        TellCluster.class,
                        told -> heard(told.answerer(), told.members(), told.founded(), told.standing()))
                .build();
    }

    /** Akka forms a cluster only for the first node of the list, and this one is not in it. */
    private Behavior<SeedCommand> onJoiningBegun() {
        if (isOutside()) {
            joinThrough(settings.seeds());
        }
        return this;
    }

    private Behavior<SeedCommand> onCheck() {
        observeMembers();
        boolean isMember = members() > 0;
        if (isMember && !voters.standing().hasMajority()) {
            otherControllers().limit(1).forEach(this::ask);
        }
        if (isMember && founded == ClusterAge.NOT_KNOWN) {
            learnAge();
        }
        boolean isSettled = isMember && founded != ClusterAge.NOT_KNOWN;
        Duration next = otherClusters.areAny(nowMillis()) ? settings.asMember().dividedBy(3) : settings.asMember();
        timers.startSingleTimer(Check.NOW, isSettled ? next : WHILE_JOINING);

        Set<Address> missing = new HashSet<>(settings.seeds());
        if (!isMember) {
            missing.addAll(formerVoters);
        }
        missing.remove(selfAddress);
        memberStream().forEach(member -> missing.remove(member.address()));
        if (!missing.isEmpty()) {
            getContext().pipeToSelf(Contacts.probe(missing, blocking), (contacts, failure) -> new Connected(contacts));
        }
        return this;
    }

    private Behavior<SeedCommand> onConnected(Connected message) {
        message.contacts().forEach((node, contact) -> {
            if (contact == Contact.SILENT) {
                ask(node);
            }
        });
        if (isOutside() && (settings.isSwells() || !isFirstSeed())) {
            joinOrForm(message.contacts());
        }
        return this;
    }

    private void ask(Address node) {
        Adapter.toClassic(getContext().getSystem())
                .actorSelection(node + "/system/" + NAME)
                .tell(question(getContext().getSelf()), akka.actor.ActorRef.noSender());
    }

    private AskCluster question(ActorRef<SeedCommand> replyTo) {
        return new AskCluster(self, members(), replyTo, founded, Optional.of(voters.standing()));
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
        contacts.forEach((node, contact) -> {
            if (contact == Contact.IN_CLUSTER && !settings.seeds().contains(node) && formerVoters.remove(node)) {
                joinThrough(Stream.concat(Stream.of(node), settings.seeds().stream())
                        .toList());
            }
        });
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

    private Contact answered(Address node) {
        Answer last = answers.get(ProcessId.of(node.toString(), 0).address());
        if (last == null || nowMillis() - last.atMillis() > ANSWER_HOLDS_MILLIS) {
            return Contact.SILENT;
        }
        return last.members() > 0 ? Contact.IN_CLUSTER : Contact.OUTSIDE;
    }

    private void joinThrough(Collection<Address> nodes) {
        List<Address> others = new ArrayList<>(nodes);
        others.remove(selfAddress);
        cluster.manager().tell(new JoinSeedNodes(others));
    }

    private Behavior<SeedCommand> onAsked(AskCluster question) {
        heard(question.asker(), question.members(), question.founded(), question.standing());
        question.replyTo().tell(new TellCluster(self, members(), founded, Optional.of(voters.standing())));
        return this;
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
                founded = founded == ClusterAge.NOT_KNOWN ? itsFounded : founded;
                itsStanding.ifPresent(standing -> voters.heard(member.get(), standing));
            }
            return this;
        }
        Side there = new Side(itsMembers, itsFounded, itsStanding.map(Standing::hasMajority));
        Side here = new Side(members(), founded, Optional.of(voters.standing().hasMajority()));
        if (otherClusters.givesUpFor(other, there, here, nowMillis())) {
            giveUp();
        }
        return this;
    }

    private void giveUp() {
        voters.removed();
        SavedState.discard(getContext().getSystem());
        CoordinatedShutdown.get(getContext().getSystem()).runAll(new OlderClusterRuns());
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
        observeMembers();
        return settings.hasPools() ? onProve() : this;
    }

    private void observeMembers() {
        voters.observe();
        if (members() > 0
                && memberStream()
                        .noneMatch(member ->
                                member.hasRole(ControllerSingleton.ROLE) && !ENDING.contains(member.status()))) {
            founded = ClusterAge.WITHOUT_CONTROLLER;
        }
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
