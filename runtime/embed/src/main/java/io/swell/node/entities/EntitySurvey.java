package io.swell.node.entities;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.pattern.Patterns;
import io.swell.node.entities.EntityFindings.Surveyed;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.EntityTypes;
import io.swell.shared.protocol.EntityTypes.Coordinator;
import io.swell.shared.protocol.GetEntityTypes;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Asks all members what they have started of Cluster Sharding. A member without {@link LocalEntities}, such as one without Swell, is
 * judged by the names of its actors. One that does not answer is left out.
 */
public final class EntitySurvey {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);

    private final ActorSystem<?> system;
    private final Supplier<CompletionStage<List<PoolStatus>>> pools;

    /** The pools are asked for only in a cluster with shards. */
    public EntitySurvey(ActorSystem<?> system, Supplier<CompletionStage<List<PoolStatus>>> pools) {
        this.system = system;
        this.pools = pools;
    }

    /** The present findings; without a controller, none about pools. */
    public CompletionStage<EntityFindings> findings() {
        Cluster cluster = Cluster.get(system);
        Set<Member> unreachable = cluster.state().getUnreachable();
        return present(StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                        .filter(member -> member.status().equals(MemberStatus.up()) && !unreachable.contains(member))
                        .filter(member ->
                                member.dataCenter().equals(cluster.selfDataCenter())) // each has its own coordinators
                        .map(this::survey))
                .thenCompose(members ->
                        members.stream().allMatch(member -> member.types().equals(EntityTypes.NONE))
                                ? completedFuture(EntityFindings.NONE)
                                : inTime(pools.get(), List.of()).thenApply(known -> EntityFindings.of(members, known)));
    }

    private CompletionStage<Optional<Surveyed>> survey(Member member) {
        String address = ProcessId.of(member.address().toString(), 0).address();
        CompletionStage<Optional<EntityTypes>> answer = find(member, LocalEntities.NAME)
                .thenCompose(actor -> actor.isPresent() ? ask(actor.get()) : infer(member));
        return inTime(answer, Optional.empty())
                .thenApply(known -> known.map(types -> new Surveyed(address, member.getRoles(), types)));
    }

    private CompletionStage<Optional<EntityTypes>> ask(ActorRef actor) {
        return AskPattern.<GetEntityTypes, EntityTypes>ask(
                        Adapter.toTyped(actor), GetEntityTypes::new, ANSWER_LIMIT, system.scheduler())
                .thenApply(Optional::of);
    }

    /** Empty for sharding without a replicator: the member may have only proxies, or coordinators that use a journal. */
    private CompletionStage<Optional<EntityTypes>> infer(Member member) {
        return find(member, LocalEntities.guardian(system)).thenCompose(guardian -> {
            if (guardian.isEmpty()) {
                return completedFuture(Optional.of(EntityTypes.NONE));
            }
            Stream<String> roles = Stream.concat(Stream.of(""), member.getRoles().stream());
            return present(roles.map(role -> coordinator(member, role)))
                    .thenApply(found ->
                            found.isEmpty() ? Optional.empty() : Optional.of(new EntityTypes(found, List.of())));
        });
    }

    /** The coordinators of one role keep their state in a replicator that is named after it. */
    private CompletionStage<Optional<Coordinator>> coordinator(Member member, String role) {
        String name = role.isEmpty() ? "replicator" : URLEncoder.encode(role, StandardCharsets.UTF_8) + "Replicator";
        return find(member, LocalEntities.guardian(system) + "/" + name)
                .thenApply(replicator -> replicator.map(_ -> new Coordinator("", role, false)));
    }

    private CompletionStage<Optional<ActorRef>> find(Member member, String path) {
        return Patterns.ask(
                        system.classicSystem().actorSelection(member.address() + "/system/" + path),
                        new Identify(path),
                        ANSWER_LIMIT)
                .thenApply(identity -> ((ActorIdentity) identity).getActorRef());
    }

    private static <T> CompletionStage<T> inTime(CompletionStage<T> answer, T otherwise) {
        return answer.exceptionally(failure -> otherwise)
                .toCompletableFuture()
                .completeOnTimeout(otherwise, ANSWER_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <T> CompletionStage<List<T>> present(Stream<CompletionStage<Optional<T>>> questions) {
        List<CompletableFuture<Optional<T>>> answers =
                questions.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(all -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .toList());
    }
}
