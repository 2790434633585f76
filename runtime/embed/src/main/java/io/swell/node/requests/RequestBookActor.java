package io.swell.node.requests;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.pauses.PauseWatch;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.RequestsCommand;
import io.swell.shared.protocol.RequestsCommand.GetRequests;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;

/** Answers other processes from the {@link RequestBook} of this one, passes on its unexplained requests, and drops its old entries in time. */
public final class RequestBookActor {

    private static final String NAME = "swell-request-book";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

    private enum Due implements RequestsCommand.Local {
        SECOND,
        MINUTE,
        STEP
    }

    private RequestBookActor() {}

    /** Starts the actor of this process. */
    public static void start(ActorSystem<?> system, RequestBook book) {
        var _ = system.systemActorOf(create(book, system), NAME, DefaultThreads.props());
    }

    private static Behavior<RequestsCommand> create(RequestBook book, ActorSystem<?> system) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Due.SECOND, Duration.ofSeconds(1));
            timers.startTimerWithFixedDelay(Due.MINUTE, Duration.ofMinutes(1));
            timers.startSingleTimer(Due.STEP, book.turnStep());
            return Behaviors.receiveMessage(command -> {
                if (command instanceof GetRequests question) {
                    question.replyTo().tell(book.of(question.deployment()));
                } else if (command == Due.SECOND) {
                    PauseWatch.keepWatching();
                    book.everySecond(system.classicSystem().eventStream()::publish); // for the pusher
                    book.takeErrors().forEach(system.classicSystem().eventStream()::publish);
                } else if (command == Due.STEP) {
                    timers.startSingleTimer(Due.STEP, book.turnStep());
                } else {
                    book.turnMinute();
                }
                return Behaviors.same();
            });
        });
    }

    /** The answers of all processes of the cluster by address; empty for one that does not answer within a second. */
    public static CompletionStage<Map<String, Optional<NotableRequests>>> askAll(
            ActorSystem<?> system, DeploymentId deployment) {
        Map<String, CompletableFuture<Optional<NotableRequests>>> answers = new TreeMap<>();
        StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.status().equals(MemberStatus.up()))
                .forEach(member -> answers.put(
                        member.address().hostPort().replaceFirst(".*@", ""), ask(system, member, deployment)));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<String, Optional<NotableRequests>> said = new TreeMap<>();
                    answers.forEach((address, answer) -> said.put(address, answer.join()));
                    return said;
                });
    }

    private static CompletableFuture<Optional<NotableRequests>> ask(
            ActorSystem<?> system, Member member, DeploymentId deployment) {
        ActorRef<RequestsCommand> book =
                ActorRefResolver.get(system).resolveActorRef(member.address() + "/system/" + NAME);
        return AskPattern.<RequestsCommand, NotableRequests>ask(
                        book, replyTo -> new GetRequests(deployment, replyTo), ANSWER_LIMIT, system.scheduler())
                .thenApply(Optional::of)
                .exceptionally(silent -> Optional.empty())
                .toCompletableFuture();
    }
}
