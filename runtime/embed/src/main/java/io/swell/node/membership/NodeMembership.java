package io.swell.node.membership;

import io.swell.controller.nodes.providers.ListedMachines;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Founding.Contact;
import io.swell.node.membership.Majority.Kind;
import io.swell.node.membership.Majority.Presence;
import io.swell.node.membership.Majority.Voter;
import io.swell.node.membership.MemberView.Node;
import io.swell.node.membership.OtherClusters.Side;
import io.swell.shared.id.ProcessId;
import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.SeedCommand.Evidence;
import io.swell.shared.protocol.SeedCommand.Profile;
import io.swell.shared.protocol.SeedCommand.Standing;
import io.swell.shared.protocol.SeedCommand.Stop;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes one node's decisions about its membership. {@link SeedNodes} carries them out, and a simulation runs them in virtual time.
 *
 * <pre>
 * does this node join a cluster, or form one?     {@link Founding}
 * which nodes vote?                               {@link Electorate}
 * which of them answer, and which have ended?     {@link RollCall}, {@link EndedHosts}
 * which members are removed?                      {@link Downing}
 * may a controller change its pools?              {@link PoolLease}
 * which of two clusters gives up?                 {@link OtherClusters}
 * </pre>
 *
 * Times are milliseconds since 1970, from a clock that does not jump.
 */
final class NodeMembership {

    /** The controller's node, and the next in line so that a fail-over need not wait for answers. */
    private static final int LEASE_HOLDERS = 2;

    private static final int TICKS_TO_RENEW_LEASE = 2;
    private static final int MEMBERS_ASKED = 3;

    /** After so many questions without an answer, the members that knew when the cluster was formed have ended. */
    private static final int QUESTIONS_ABOUT_AGE = 10;

    private static final int TICKS_UNTIL_WARNING = 10;
    private static final int TICKS_BETWEEN_WARNINGS = 60;

    private final ProcessId self;
    private final String scheme;
    private final MembershipSettings settings;
    private final MembershipActions actions;
    private final Electorate electorate;
    private final Profiles profiles;
    private final Founding founding;
    private final RollCall roll;
    private final EndedHosts ended;
    private final Downing downing;
    private final OtherClusters otherClusters;

    /** Members that do not know this node. */
    private final Sightings<ProcessId> unaware;

    /** Without a controller all members search. A new controller node finds them by itself, so they need not hurry. */
    private final ListPace searchPace = new ListPace(1, 600_000);

    private final Set<String> connecting = new HashSet<>();
    private final Set<ProcessId> quarantinedBy = new HashSet<>();
    private MemberView view = MemberView.OUTSIDE;
    private List<Voter> voters = List.of();
    private Side side = Side.NONE;
    private PoolLease lease = PoolLease.NONE;
    private LastCluster saved;
    private boolean hasJoined;
    private String joinsThrough = "";
    private int ticksAwaiting;
    private long founded = ClusterAge.NOT_KNOWN;
    private int questionsAboutAge;
    private long searchedMillis = Long.MIN_VALUE;

    /** @param scheme what precedes {@code host:port} in the addresses of this cluster, such as {@code akka://swell@} */
    record Identity(ProcessId process, String scheme, Profile profile) {}

    NodeMembership(Identity identity, MembershipSettings settings, LastCluster last, MembershipActions actions) {
        this.self = identity.process();
        this.scheme = identity.scheme();
        this.settings = settings;
        this.actions = actions;
        this.saved = last;
        this.electorate = new Electorate(settings.seeds(), last.lost());
        this.profiles = new Profiles(self, identity.profile());
        this.founding = new Founding(self.address(), settings, last, electorate);
        this.roll = new RollCall(self.address());
        this.ended = new EndedHosts(actions, roll, profiles, settings.hasPools());
        this.downing = new Downing(self.address(), settings.downing(), roll, profiles, electorate);
        this.otherClusters = new OtherClusters(settings.certain(), settings.isSwells());
        this.unaware = new Sightings<>(settings.certain());
    }

    PoolLease lease() {
        return lease;
    }

    /** To be called before each tick, and when the members change. */
    void observe(MemberView present, long nowMillis) {
        view = present;
        hasJoined |= view.has(self);
        quarantinedBy.removeIf(member -> !view.has(member));
        if (isMember()) {
            electorate.observe(view);
        }
        voters = electorate.voters(view);
        side = isMember() ? describeSide() : Side.NONE;
        renewLease(nowMillis);
    }

    /** A joining node claims no majority: members that have not heard of it would give up for its cluster. */
    private Side describeSide() {
        Predicate<String> isHere = node -> node.equals(self.address()) || view.reaches(node);
        boolean hasController =
                view.members().stream().anyMatch(member -> member.isController() && isHere.test(member.address()));
        return new Side(
                (int) view.members().stream().filter(Node::isActive).count(),
                hasController ? founded : ClusterAge.WITHOUT_CONTROLLER,
                view.at(self.address()).filter(Node::isAdmitted).isPresent()
                        && Majority.isHere(voters, node -> isHere.test(node) ? Presence.HERE : Presence.AWAY),
                !settings.seeds().isEmpty()
                        && view.members().stream().allMatch(member -> member.isController() && !member.hasReplicas()));
    }

    /** To be called every second. */
    void tick(long nowMillis) {
        if (isMember()) {
            Set<String> toAsk = new LinkedHashSet<>(callRoll(nowMillis));
            toAsk.addAll(profiles.toAsk(view));
            toAsk.addAll(settleIn(nowMillis));
            toAsk.forEach(member -> ask(member, nowMillis));
            searchOutside(nowMillis);
            save();
        } else if (!hasJoined && !settings.seeds().isEmpty()) {
            founding.toAsk().forEach(this::connect);
            joinOrForm(nowMillis);
            boolean mayForm = choosesItsWayIn() && founding.isFirstThatRuns() && joinsThrough.isEmpty();
            if (mayForm) {
                ended.listMachines(nowMillis);
            }
            ticksAwaiting = mayForm && !founding.awaited().isEmpty() ? ticksAwaiting + 1 : 0;
            if (ticksAwaiting % TICKS_BETWEEN_WARNINGS == TICKS_UNTIL_WARNING) {
                actions.warnOfNoFounding(founding.awaited());
            }
        }
    }

    private boolean choosesItsWayIn() {
        return !hasJoined
                && !settings.seeds().isEmpty()
                && (settings.isSwells() || !settings.seeds().getFirst().equals(self.address()));
    }

    /** Joins as soon as a member answers, where Akka would try again only after 5 s. */
    private void joinOrForm(long nowMillis) {
        if (!choosesItsWayIn()) {
            return;
        }
        String way = founding.wayIn(nowMillis);
        boolean isKnownWay = settings.seeds().contains(way)
                || settings.seeds().contains(self.address())
                || saved.members().containsKey(way);
        if (!way.isEmpty() && !way.equals(joinsThrough) && isKnownWay) {
            actions.joinThrough(way);
        }
        joinsThrough = way;
        if (founding.isDue(nowMillis)) {
            actions.formCluster();
        }
    }

    /** Downs the members that are given up, and returns those to ask. */
    private List<String> callRoll(long nowMillis) {
        boolean mayDown = !view.reports().isEmpty()
                && settings.downs()
                && (profiles.own().hasSingletons() || !quarantinedBy.isEmpty() || downing.decides(view));
        boolean asksAll = mayDown || (!view.reports().isEmpty() && holdsLease());
        Stream<Node> witnesses = holdsLease()
                ? PoolLease.witnesses(voters, view).stream().flatMap(voter -> view.at(voter.name()).stream())
                : Stream.empty();
        List<Node> asked = (asksAll ? view.members().stream() : witnesses)
                .filter(member ->
                        member.kind() != Kind.FOREIGN && !member.process().equals(self))
                .toList();
        roll.tick(asked);
        List<Node> silent = asked.stream()
                .filter(member -> view.isUnreachable(member.address()) && !roll.answers(member.address()))
                .filter(member -> roll.about(member.address())
                        .filter(RollCall.Inquiry::isUnlisted)
                        .isEmpty())
                .toList();
        silent.forEach(member -> connect(member.address()));
        ended.check(silent, !side.hasMajority() || view.hasPendingChange(), nowMillis);
        if (asksAll && settings.downs()) {
            boolean hasMajority = Majority.isHere(voters, roll.presences(view));
            downing.tick(view, hasMajority, !quarantinedBy.isEmpty()).forEach(actions::down);
            if (downing.beginsToWait()) {
                actions.warnOfNoMajority(missingVoters());
            }
        } else {
            downing.rest();
        }
        return roll.toAsk(asksAll ? 0 : TICKS_TO_RENEW_LEASE);
    }

    private boolean holdsLease() {
        return settings.hasPools()
                && view.controllers()
                        .limit(LEASE_HOLDERS)
                        .anyMatch(member -> member.process().equals(self));
    }

    private void renewLease(long nowMillis) {
        lease = holdsLease() && !otherClusters.hasGivenUp()
                ? lease.renewed(PoolLease.witnesses(voters, view), roll, view, nowMillis)
                : PoolLease.NONE;
    }

    /** The members that a newcomer asks, until it is admitted and knows when the cluster was formed. */
    private List<String> settleIn(long nowMillis) {
        Node own = view.at(self.address()).orElseThrow();
        if (founded == ClusterAge.NOT_KNOWN && (own.upNumber() == 1 || questionsAboutAge++ >= QUESTIONS_ABOUT_AGE)) {
            founded = nowMillis;
        }
        return founded != ClusterAge.NOT_KNOWN && (own.isAdmitted() || !settings.isSwells())
                ? List.of()
                : view.oldestFirst()
                        .filter(member -> !member.equals(own) && member.kind() != Kind.FOREIGN)
                        .limit(MEMBERS_ASKED)
                        .map(Node::address)
                        .toList();
    }

    /** Looks for nodes outside this cluster. If it has no seed node, one that starts would not find it, so that is done every second. */
    private void searchOutside(long nowMillis) {
        List<String> absent = settings.seeds().stream()
                .filter(seed -> !seed.equals(self.address()) && !view.reaches(seed))
                .toList();
        boolean isStranded =
                !absent.isEmpty() && absent.size() == settings.seeds().size();
        long interval = settings.search().toMillis() / (otherClusters.areAny(nowMillis) ? 3 : 1);
        if (isStranded || nowMillis >= searchedMillis + interval) {
            searchedMillis = nowMillis;
            absent.forEach(this::connect);
            if (side.founded() != ClusterAge.WITHOUT_CONTROLLER || otherClusters.areAny(nowMillis)) {
                searchPace.reset();
            }
            if (settings.seeds().isEmpty()
                    && (searchesPlatform() || !profiles.own().isDiscoverable())
                    && searchPace.tryAcquire(nowMillis)) {
                ended.listHosts();
            }
        }
    }

    /** A node that discovery has not led to this cluster forms another one, and would never be heard of. */
    private boolean searchesPlatform() {
        return settings.isSwells()
                && settings.seeds().isEmpty()
                && (side.founded() == ClusterAge.WITHOUT_CONTROLLER || downing.decides(view));
    }

    /** A list without this node's own host is of other hosts, or uses other names. */
    void listedHosts(Set<String> hosts, long nowMillis) {
        boolean isOwn = hosts.contains(MemberView.hostOf(self.address()));
        ended.listedHosts(isOwn ? hosts : Set.of());
        if (isOwn) {
            profiles.change(profiles.own().onPlatform(), nowMillis);
        }
        if (isOwn && searchesPlatform()) {
            String port = self.address().substring(self.address().lastIndexOf(':'));
            hosts.stream()
                    .map(host -> Ipv6.bracketed(host) + port)
                    .filter(node -> !node.equals(self.address()) && !view.reaches(node))
                    .forEach(this::connect);
        }
    }

    void listed(ListedMachines machines, long nowMillis) {
        ended.listed(machines, nowMillis);
        founding.listed(machines);
    }

    private void connect(String node) {
        if (connecting.add(node)) {
            actions.connect(node);
        }
    }

    void connected(String node, Contact contact, long nowMillis) {
        connecting.remove(node);
        roll.connected(node, contact);
        if (!hasJoined) {
            founding.connected(node, contact);
        }
        if (contact == Contact.SILENT && roll.about(node).isEmpty()) {
            ask(node, nowMillis);
        }
    }

    private void ask(String node, long nowMillis) {
        boolean mayList = view.at(node).map(Node::isController).orElse(true);
        actions.ask(node, statement(false, mayList ? ended.missing() : List.of(), nowMillis), nowMillis);
    }

    private TellCluster statement(boolean isStranger, List<String> machines, long nowMillis) {
        List<String> lost = electorate.lost().stream()
                .filter(node -> !node.contains("/"))
                .map(node -> scheme + node)
                .toList();
        Evidence evidence =
                new Evidence(hasJoined ? "" : founding.wayIn(nowMillis), !quarantinedBy.isEmpty(), machines);
        Standing standing = new Standing(
                side.hasMajority(), lost, side.isBare(), Optional.of(profiles.own()), Optional.of(evidence));
        return new TellCluster(self, side.members(), side.founded(), Optional.of(standing), isStranger);
    }

    /** Takes in what a node says of itself in its question, and returns the answer. */
    TellCluster asked(TellCluster asker, long nowMillis) {
        heard(asker, true, nowMillis, nowMillis);
        return statement(
                isMember() && !view.has(asker.answerer()), ended.ended(machinesIn(asker), nowMillis), nowMillis);
    }

    /** Each answer is tied to the time of its question, since it may wait in a buffer while this process is frozen. */
    void answered(TellCluster answer, long askedMillis, long nowMillis) {
        if (nowMillis - askedMillis > PoolLease.HOLDS_MILLIS) {
            return;
        }
        roll.answered(answer, askedMillis);
        ended.take(machinesIn(answer));
        heard(answer, false, askedMillis, nowMillis);
        // If the members that admitted this node end before they have told the others, these ignore it for ever.
        if (!answer.isStranger() || !view.has(answer.answerer())) {
            unaware.end(answer.answerer());
        } else if (unaware.isCertain(answer.answerer(), nowMillis) && settings.isSwells()) {
            downSelf(Cause.UNKNOWN);
        }
        if (nowMillis >= lease.majorityMillis() && view.reports().isEmpty()) {
            renewLease(nowMillis);
        }
    }

    private static List<String> machinesIn(TellCluster statement) {
        return statement
                .standing()
                .flatMap(Standing::evidence)
                .map(Evidence::machines)
                .orElse(List.of());
    }

    private void heard(TellCluster other, boolean hasAsked, long toldMillis, long nowMillis) {
        ProcessId node = other.answerer();
        if (!hasJoined) {
            founding.heard(other, hasAsked, nowMillis);
        } else if (isMember() && other.members() > 0 && !view.has(node)) {
            Side there = Side.of(other.members(), other.founded(), other.standing());
            if (otherClusters.givesUpFor(node, there, side, nowMillis)) {
                actions.giveUpForOtherCluster(there.founded() != ClusterAge.WITHOUT_CONTROLLER);
            }
        } else {
            otherClusters.remove(node);
            other.standing().stream()
                    .flatMap(standing -> standing.lost().stream())
                    .map(MembershipSettings::nameOf)
                    .filter(lost -> !view.reaches(lost) && !roll.answers(lost))
                    .forEach(electorate::declareLost);
        }
        if (view.at(node.address())
                .filter(member -> member.isAdmitted() || view.isUnreachable(member.address()))
                .isEmpty()) {
            other.standing().flatMap(Standing::profile).ifPresent(ended::succeededBy);
        }
        if (view.has(node)) {
            other.standing().flatMap(Standing::profile).ifPresent(its -> profiles.exchanged(node, its, toldMillis));
            if (profiles.own().stop().isPresent()) {
                save(); // there may be no further tick
            }
            if (founded == ClusterAge.NOT_KNOWN && other.founded() != ClusterAge.WITHOUT_CONTROLLER) {
                founded = other.founded();
            }
        }
    }

    /** This node has singletons or shards of the program. */
    void protectSingletons(long nowMillis) {
        profiles.change(profiles.own().withSingletons(), nowMillis);
    }

    /** This node stops cleanly, and has come so far. The members are told immediately, since they may stop too. */
    void announce(Stop step, long nowMillis) {
        profiles.change(profiles.own().with(step), nowMillis);
        others().filter(member -> view.reaches(member.address())).forEach(member -> ask(member.address(), nowMillis));
        save();
    }

    OtherNodes otherNodes() {
        List<Node> up = others().filter(member -> member.status() == MemberView.Status.UP)
                .toList();
        return new OtherNodes(
                isMember() && others().allMatch(member -> hasReached(member, _ -> true)),
                others().anyMatch(member -> member.hasReplicas() && !hasReached(member, Stop::replicasEnded)),
                up.stream().anyMatch(member -> view.reaches(member.address()) && !hasReached(member, Stop::callsEnded)),
                up.stream().anyMatch(member -> view.reaches(member.address())));
    }

    private boolean hasReached(Node member, Predicate<Stop> step) {
        return profiles.of(member).stop().filter(step).isPresent();
    }

    private Stream<Node> others() {
        return view.members().stream()
                .filter(member -> member.isActive()
                        && member.kind() != Kind.FOREIGN
                        && !member.process().equals(self));
    }

    /** Akka drops all that this node sends to that one from now on. */
    void quarantinedBy(ProcessId other) {
        if (view.has(other)) {
            quarantinedBy.add(other);
        }
    }

    /** See {@link RemovalNotices}. */
    void toldOfRemoval(ProcessId removed) {
        if (removed.equals(self)) {
            downSelf(Cause.REMOVED);
        }
    }

    private void downSelf(Cause cause) {
        if (isMember()) {
            actions.down(self.address(), cause);
        }
    }

    /**
     * Carries out an operator's declaration, and passes it on to the controller nodes.
     *
     * @throws BadInput if one of the nodes is not missing; then none is declared lost
     */
    LostNodes declareLost(List<String> nodes, long nowMillis) {
        Set<String> missing = new HashSet<>(missingVoters());
        missing.addAll(electorate.lost());
        if (!hasJoined) {
            missing.addAll(founding.mayRun().keySet());
            missing.addAll(saved.members().keySet());
        }
        String rule = "must be a node that is unreachable or missing from this node's cluster ("
                + (missing.isEmpty() ? "there is none" : Majority.inWords(missing)) + ")";
        List<String> problems = nodes.stream()
                .filter(node -> !missing.contains(node))
                .map(node -> BadInput.describe("node", rule, node))
                .toList();
        if (!problems.isEmpty()) {
            throw new BadInput(problems);
        }
        nodes.forEach(electorate::declareLost);
        observe(view, nowMillis);
        save();
        view.controllers()
                .filter(member -> !member.process().equals(self))
                .forEach(member -> ask(member.address(), nowMillis));
        return new LostNodes(
                List.copyOf(electorate.lost()),
                voters.stream().map(Voter::name).sorted().toList(),
                side.hasMajority());
    }

    private List<String> missingVoters() {
        return voters.stream()
                .map(Voter::name)
                .filter(node -> !view.reaches(node) && !roll.answers(node))
                .toList();
    }

    /** Only for a node that forms clusters, or may have to find one without its seed nodes. */
    private void save() {
        if (settings.seeds().isEmpty()
                || !(profiles.own().isController() || settings.seeds().contains(self.address()))) {
            return;
        }
        // The view of a node that is no longer a member loses members that still run.
        Map<String, Profile> members = new HashMap<>(isMember() ? Map.of() : saved.members());
        others().forEach(member -> members.put(member.address(), profiles.of(member)));
        LastCluster present = new LastCluster(members, electorate.lost());
        if (!present.equals(saved)) {
            saved = present;
            actions.save(present);
        }
    }

    private boolean isMember() {
        return view.at(self.address()).filter(Node::isActive).isPresent();
    }
}
