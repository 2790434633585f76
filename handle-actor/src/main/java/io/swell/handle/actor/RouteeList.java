package io.swell.handle.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.routing.ActorRefRoutee;
import akka.routing.Routee;
import akka.routing.Routees;
import io.swell.shared.protocol.ReplicaCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import scala.jdk.javaapi.CollectionConverters;

/** Answers Akka's {@code GetRoutees} for a router. A handle knows only the replicas, so it asks each for its actor. */
final class RouteeList {

    /** A replica that takes longer has ended or cannot be reached, and is left out. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private RouteeList() {}

    static CompletableFuture<Routees> of(List<ActorRef<ReplicaCommand>> replicas, ActorSystem<?> system) {
        ActorRefResolver refs = ActorRefResolver.get(system);
        List<CompletableFuture<List<Routee>>> answers = replicas.stream()
                .map(replica -> AskPattern.<ReplicaCommand, String>ask(
                                replica, ReplicaCommand.GetActor::new, PATIENCE, system.scheduler())
                        .<List<Routee>>thenApply(
                                path -> List.of(new ActorRefRoutee(Adapter.toClassic(refs.resolveActorRef(path)))))
                        .exceptionally(_ -> List.of())
                        .toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(_ -> new Routees(CollectionConverters.asScala(answers.stream()
                                .flatMap(it -> it.join().stream())
                                .toList())
                        .toIndexedSeq()));
    }
}
