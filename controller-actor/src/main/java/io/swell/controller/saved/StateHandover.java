package io.swell.controller.saved;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.typed.Cluster;
import akka.japi.function.Function;
import io.swell.controller.ControllerSingleton;
import io.swell.controller.saved.file.SavedEntry.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Writes this node's {@link ControllerData} to a majority of the controller nodes before it leaves the cluster. Gossip needs
 * seconds to bring it to a node that has just joined, and that node may be the only one that stays.
 */
final class StateHandover {

    /** Above the timeout of a write, and below that of the phase of the shutdown. */
    private static final Duration LONGEST_ANSWER = TermAcquisition.TIMEOUT.multipliedBy(2);

    /** A controller saves these once more as it ends, which it does in the same phase. */
    private static final List<String> SAVED_LAST = List.of(
            Kind.POLICY.key(SavedTexts.NODE_POOLS),
            Kind.POLICY.key(SavedTexts.VERDICTS),
            Kind.POLICY.key(SavedTexts.CURES));

    private final ActorSystem<?> system;
    private final ActorRef<Replicator.Command> replicator;

    StateHandover(ActorSystem<?> system, ActorRef<Replicator.Command> replicator) {
        this.system = system;
        this.replicator = replicator;
    }

    /** {@code cluster-exiting} is the last phase of the shutdown in which the other nodes take this one's writes. */
    void runOnLeaving(Supplier<CompletionStage<Done>> controllerEnded) {
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseClusterExiting(),
                        "swell-controller-data",
                        () -> leavesOthersBehind()
                                ? handOver(controllerEnded.get())
                                : CompletableFuture.completedFuture(Done.done()));
    }

    /** Whether another controller node stays. False if this node was downed, since the others ignore its writes. */
    private boolean leavesOthersBehind() {
        Cluster cluster = Cluster.get(system);
        Member self = cluster.selfMember();
        return !Set.of(MemberStatus.down(), MemberStatus.removed()).contains(self.status())
                && StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                        .anyMatch(member -> !member.equals(self)
                                && member.hasRole(ControllerSingleton.ROLE)
                                && member.status().equals(MemberStatus.up()));
    }

    /** The controller ends only when its successor asks it to, so the first write does not wait for that. */
    private CompletionStage<Done> handOver(CompletionStage<Done> controllerEnded) {
        return all(Stream.of(
                writeAll(),
                controllerEnded.thenCompose(ended -> all(SAVED_LAST.stream().map(this::write)))));
    }

    private CompletionStage<Done> writeAll() {
        List<String> single = List.of(TermAcquisition.KEY.id(), Kind.POLICY.key(SavedTexts.CRASHES));
        Stream<CompletionStage<?>> maps = Stream.of(single, SAVED_LAST, Kind.APPLIED.keys(), Kind.TARGET.keys())
                .flatMap(Collection::stream)
                .map(this::write);
        return all(Stream.concat(maps, Stream.of(writePolicies())));
    }

    /** Reads one shard of deployments at a time, since the successor's question for the term would wait behind thousands of reads. */
    private CompletionStage<Done> writePolicies() {
        CompletionStage<Done> written = CompletableFuture.completedFuture(Done.done());
        for (String shard : Kind.TARGET.keys()) {
            written = written.thenCompose(done -> entries(LWWMapKey.create(shard)))
                    .thenCompose(targets -> all(targets.keySet().stream().map(name -> write(Kind.POLICY.key(name)))));
        }
        return written;
    }

    /** Writes a map if this node has it. */
    private CompletionStage<?> write(String id) {
        Key<LWWMap<String, String>> key = LWWMapKey.create(id);
        return entries(key).thenCompose(entries -> {
            if (entries.values().stream().allMatch(text -> isDispensable(id, text))) {
                return CompletableFuture.completedFuture(Done.done());
            }
            return all(Stream.of(toMajority(key)));
        });
    }

    /** The state of a built-in policy only improves the start, and thousands of them would fill the connections. */
    private static boolean isDispensable(String key, String text) {
        try {
            return Kind.of(key) == Kind.POLICY
                    && SavedTexts.isBuiltIn(KeptState.parse(text).policy());
        } catch (IllegalArgumentException ofALaterVersion) {
            return false;
        }
    }

    private CompletionStage<Map<String, String>> entries(Key<LWWMap<String, String>> key) {
        return this.<Replicator.GetResponse<LWWMap<String, String>>>ask(
                        replyTo -> new Replicator.Get<>(key, Replicator.readLocal(), replyTo))
                .thenApply(response -> response instanceof Replicator.GetSuccess<LWWMap<String, String>> success
                        ? success.dataValue().getEntries()
                        : Map.of());
    }

    private CompletionStage<?> toMajority(Key<LWWMap<String, String>> key) {
        var majority = new Replicator.WriteMajority(TermAcquisition.TIMEOUT);
        return this.<Replicator.UpdateResponse<LWWMap<String, String>>>ask(
                replyTo -> new Replicator.Update<>(key, LWWMap.empty(), majority, replyTo, unchanged -> unchanged));
    }

    private <R> CompletionStage<R> ask(Function<ActorRef<R>, Replicator.Command> command) {
        return AskPattern.ask(replicator, command, LONGEST_ANSWER, system.scheduler());
    }

    private static CompletionStage<Done> all(Stream<? extends CompletionStage<?>> stages) {
        return CompletableFuture.allOf(
                        stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
                .thenApply(ignored -> Done.done());
    }
}
