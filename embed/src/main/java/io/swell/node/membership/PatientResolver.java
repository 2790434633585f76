package io.swell.node.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.Address;
import akka.actor.Props;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.UnreachableMember;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.pools.PlatformHosts;
import io.swell.node.membership.Downing.Cause;
import io.swell.node.membership.Downing.Node;
import io.swell.node.membership.Downing.Patience;
import io.swell.node.membership.Downing.Report;
import io.swell.node.membership.Downing.Status;
import io.swell.node.membership.Downing.Verdict;
import io.swell.node.membership.Downing.View;
import io.swell.node.membership.Founding.Contact;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand.TellCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/** Swell's split brain resolver. It asks the members that {@link Downing} names, and downs those that it gives up. */
final class PatientResolver extends AbstractActorWithTimers {

    private static final Logger LOG = LoggerFactory.getLogger(PatientResolver.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final String STABLE_AFTER = "akka.cluster.split-brain-resolver.stable-after";

    private enum Tick {
        NOW
    }

    private record Connected(Map<Address, Contact> contacts) {}

    /** @param asked the controller nodes that were members before the platform answered */
    private record Listed(Set<Address> asked, Set<String> hosts) {}

    private final ActorSystem<?> system = Adapter.toTyped(getContext().getSystem());
    private final Cluster cluster = Cluster.get(system);
    private final Executor blocking = Contacts.executor(system);
    private final Downing<Address> downing;
    private boolean isInquiring;
    private boolean isConnecting;
    private boolean isListing;
    private boolean hasWarned;

    private PatientResolver(CompletableFuture<String> singletons) {
        ClusterSettings.Removal removal =
                ClusterSettings.fromConfig(system.settings().config()).removal();
        this.downing = new Downing<>(
                cluster.selfAddress(),
                new Patience(ticks(removal.dead()), ticks(removal.silent()), ticks(removal.silentController())));
        getContext().actorOf(OwnSingletons.props(singletons), "own-singletons");
        getContext().actorOf(RemovalNotices.props(), "removal-notices");
        Patterns.pipe(
                        singletons.thenApply(OwnSingletons.Found::new),
                        getContext().getDispatcher())
                .to(getSelf());
        cluster.subscribe(getSelf(), ClusterEvent.initialStateAsEvents(), UnreachableMember.class);
        getTimers().startTimerWithFixedDelay(Tick.NOW, Tick.NOW, TICK);
    }

    /** @param singletons completed with the evidence, once the program is known to have singletons or shards */
    static Props props(CompletableFuture<String> singletons) {
        return Props.create(PatientResolver.class, () -> new PatientResolver(singletons));
    }

    private static int ticks(Duration time) {
        return (int) Math.min(Integer.MAX_VALUE, time.plus(TICK).minusNanos(1).dividedBy(TICK));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tick.class, tick -> onTick())
                .match(UnreachableMember.class, event -> onUnreachable())
                .match(TellCluster.class, this::onAnswer)
                .match(Connected.class, this::onConnected)
                .match(Listed.class, this::onListed)
                .match(OwnSingletons.Found.class, this::onSingletons)
                .build();
    }

    /** Begins to count now rather than with the next tick, which would delay a fail-over by up to a second. */
    private void onUnreachable() {
        if (!isInquiring) {
            getTimers().startTimerWithFixedDelay(Tick.NOW, Tick.NOW, SeedNodes.UNTIL_SEEN, TICK);
        }
    }

    private void onTick() {
        if (cluster.isTerminated()
                || (!isInquiring && cluster.readView().reachability().isAllReachable())) {
            return;
        }
        ClusterFormation.Started formation = system.registerExtension(ClusterFormation.getInstance());
        View<Address> view = new View<>(members(), reports(), formation.voters());
        Verdict<Address> verdict = downing.tick(view);
        isInquiring = !verdict.toAsk().isEmpty();
        verdict.toDown().forEach(this::down);
        verdict.toAsk().forEach(member -> formation.ask(member, Adapter.toTyped(getSelf())));
        connect(verdict.toConnect());
        list(view.members().stream()
                .filter(member -> member.isController() && verdict.toConnect().contains(member.address()))
                .map(Node::address)
                .collect(Collectors.toSet()));
        if (verdict.lacksMajority() && !hasWarned) {
            LOG.warn(
                    "Most controller nodes do not answer, so no unreachable node is removed. Calls and jobs go on. Start the missing nodes, or declare them lost with `swell lost`. unreachable={}",
                    verdict.toConnect());
        }
        hasWarned = isInquiring && (hasWarned || verdict.lacksMajority());
    }

    private List<Node<Address>> members() {
        List<Node<Address>> members = new ArrayList<>();
        for (Member member : cluster.state().getMembers()) {
            members.add(new Node<>(
                    member.address(),
                    member.uniqueAddress().longUid(),
                    member.hasRole(ControllerSingleton.ROLE),
                    member.hasRole("replica"),
                    status(member.status())));
        }
        return members;
    }

    private static Status status(MemberStatus status) {
        if (status.equals(MemberStatus.down())) {
            return Status.DOWN;
        }
        return status.equals(MemberStatus.up()) || status.equals(MemberStatus.leaving()) ? Status.UP : Status.CHANGING;
    }

    /** Akka's public state names the unreachable members, but not who has reported them. */
    private Set<Report<Address>> reports() {
        return CollectionConverters.asJava(cluster.readView().reachability().records()).stream()
                .filter(record -> !record.status().equals(akka.cluster.Reachability.Reachable$.MODULE$))
                .map(record -> new Report<>(
                        record.observer().address(), record.subject().address()))
                .collect(Collectors.toSet());
    }

    private void down(Address member, Cause cause) {
        if (member.equals(cluster.selfAddress())) {
            LOG.warn("This node exits, since {}.", cause.words);
        } else {
            LOG.warn("Removing a node from the cluster, since {}. node={}", cause.words, member);
        }
        cluster.down(member);
    }

    private void onAnswer(TellCluster answer) {
        for (Member member : cluster.state().getMembers()) {
            if (ProcessId.of(member.address().toString(), 0)
                    .address()
                    .equals(answer.answerer().address())) {
                downing.answered(member.address(), answer.answerer().uid(), answer.members() > 0);
            }
        }
    }

    private void connect(Set<Address> members) {
        if (!members.isEmpty() && !isConnecting) {
            isConnecting = true;
            Patterns.pipe(
                            Contacts.probe(members, blocking).thenApply(Connected::new),
                            getContext().getDispatcher())
                    .to(getSelf());
        }
    }

    private void onConnected(Connected message) {
        isConnecting = false;
        message.contacts().forEach(downing::connected);
    }

    /** Only of controller nodes: they must be discoverable, while a caller may run anywhere. */
    private void list(Set<Address> controllers) {
        if (!controllers.isEmpty() && !isListing) {
            isListing = true;
            Patterns.pipe(
                            PlatformHosts.get(system).list().thenApply(hosts -> new Listed(controllers, hosts)),
                            getContext().getDispatcher())
                    .to(getSelf());
        }
    }

    /** A list without this node's own host is of other hosts, or uses other names. */
    private void onListed(Listed message) {
        isListing = false;
        if (message.hosts().contains(hostOf(cluster.selfAddress()))) {
            message.asked().stream()
                    .filter(member -> !message.hosts().contains(hostOf(member)))
                    .forEach(downing::unlisted);
        }
    }

    /** An address of IPv6 is in brackets here, and without them in the platform's list. */
    private static String hostOf(Address member) {
        return member.getHost().orElse("").replaceAll("^\\[|]$", "");
    }

    private void onSingletons(OwnSingletons.Found found) {
        Config config = system.settings().config();
        int ticks = ticks(config.getDuration(STABLE_AFTER));
        downing.protectSingletons(ticks);
        LOG.warn(
                "This program has singletons or shards of its own, which must never run twice. So this node exits if a member is unreachable and most controller nodes do not answer for {} s. Run three controller nodes. found={}",
                ticks,
                found.evidence());
    }
}
