package io.swell.controller.saved;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.typed.Cluster;
import akka.japi.function.Function;
import akka.pattern.Patterns;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.probes.DataCenter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes this node's {@link ControllerData} to a majority of the controller nodes before it leaves the cluster. Gossip needs
 * seconds to bring it to a node that has just joined, and that node may be the only one that stays. It then leaves the {@link Quorum}.
 */
final class StateHandover {

    /** Above the timeout of a write, and below that of the phase of the shutdown. */
    private static final Duration LONGEST_ANSWER = TermAcquisition.TIMEOUT.multipliedBy(2);

    /**
     * Of the 256 shards, whose deployments' policies are read in one round. With all, the successor's question for the term would wait
     * behind thousands of reads. With one, the rounds outlast the phase on busy CPUs, since each waits for several threads.
     */
    private static final int SHARDS_AT_ONCE = 32;

    /** A controller saves these once more as it ends, which it does in the same phase. */
    private static final List<String> SAVED_LAST = List.of(
            Kind.POLICY.key(SavedTexts.NODE_POOLS),
            Kind.POLICY.key(SavedTexts.VERDICTS),
            Kind.POLICY.key(SavedTexts.CURES));

    private static final CompletionStage<Done> DONE = CompletableFuture.completedFuture(Done.done());

    private final ActorSystem<?> system;
    private final ActorRef<Replicator.Command> replicator;
    private final Quorum quorum;

    /** Kept from one phase to the next, in which Akka forgets the members. */
    private volatile List<Member> heirs = List.of();

    StateHandover(ActorSystem<?> system, ActorRef<Replicator.Command> replicator, Quorum quorum) {
        this.system = system;
        this.replicator = replicator;
        this.quorum = quorum;
    }

    /** {@code cluster-exiting} is the last phase of the shutdown in which the other nodes take this one's writes. */
    void runOnLeaving(Supplier<CompletionStage<Done>> controllerEnded) {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        shutdown.addTask(CoordinatedShutdown.PhaseClusterExiting(), "swell-controller-data", () -> {
            heirs = othersThatStay();
            return heirs.isEmpty() ? DONE : handOver(controllerEnded.get());
        });
        shutdown.addTask(
                CoordinatedShutdown.PhaseClusterExitingDone(),
                "swell-leave-quorum",
                () -> heirs.isEmpty() ? DONE : leaveQuorum());
    }

    /**
     * Blocks until this node's copy has all earlier writes, if it hands over. Writes queue in front of the replicator, while the reads of
     * other nodes reach it directly, and a successor reads as soon as the controller has ended.
     */
    void awaitOwnWrites() {
        boolean endsWithoutLeaving = Cluster.get(system).selfMember().status().equals(MemberStatus.up());
        if (endsWithoutLeaving || othersThatStay().isEmpty()) {
            return;
        }
        entries(TermAcquisition.KEY)
                .toCompletableFuture()
                .orTimeout(TermAcquisition.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .handle((answered, late) -> Done.done())
                .join();
    }

    /** Controller nodes. None if this node was downed, since the others ignore its writes. */
    private List<Member> othersThatStay() {
        Cluster cluster = Cluster.get(system);
        Member self = cluster.selfMember();
        if (Set.of(MemberStatus.down(), MemberStatus.removed()).contains(self.status())) {
            return List.of();
        }
        return DataCenter.of(system)
                .members()
                .filter(member -> !member.equals(self)
                        && member.hasRole(ControllerData.ROLE)
                        && member.status().equals(MemberStatus.up()))
                .toList();
    }

    /** Akka ends the replicator in this phase anyway. If that takes too long, the others count this node until its removal. */
    private CompletionStage<Done> leaveQuorum() {
        return Patterns.gracefulStop(Adapter.toClassic(replicator), LONGEST_ANSWER)
                .thenRun(() -> Quorum.announceEnd(system, heirs))
                .handle((announced, late) -> Done.done());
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

    private CompletionStage<Done> writePolicies() {
        List<String> shards = Kind.TARGET.keys();
        CompletionStage<Done> written = DONE;
        for (int first = 0; first < shards.size(); first += SHARDS_AT_ONCE) {
            List<String> round = shards.subList(first, Math.min(first + SHARDS_AT_ONCE, shards.size()));
            written = written.thenCompose(done -> all(round.stream().map(this::writePoliciesOf)));
        }
        return written;
    }

    private CompletionStage<Done> writePoliciesOf(String shard) {
        return entries(LWWMapKey.create(shard))
                .thenCompose(targets -> all(targets.keySet().stream().map(name -> write(Kind.POLICY.key(name)))));
    }

    /** Writes a map if this node has it. */
    private CompletionStage<?> write(String id) {
        Key<LWWMap<String, String>> key = LWWMapKey.create(id);
        return entries(key).thenCompose(entries -> {
            if (entries.values().stream().allMatch(text -> isDispensable(id, text))) {
                return DONE;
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
        return this.<Replicator.UpdateResponse<LWWMap<String, String>>>ask(replyTo ->
                new Replicator.Update<>(key, LWWMap.empty(), quorum.write(), replyTo, unchanged -> unchanged));
    }

    private <R> CompletionStage<R> ask(Function<ActorRef<R>, Replicator.Command> command) {
        return AskPattern.ask(replicator, command, LONGEST_ANSWER, system.scheduler());
    }

    private static CompletionStage<Done> all(Stream<? extends CompletionStage<?>> stages) {
        return CompletableFuture.allOf(
                        stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> Done.done());
    }
}
