package io.swell.bench.idle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import io.swell.Swell;
import io.swell.bench.idle.IdleNode.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Sends jobs through a router for each deployment, and notes which actors answer. For one thread. */
final class RoutedJobs {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Swell swell;
    private final Map<String, ActorRef<Job>> routers = new HashMap<>();
    private final Map<String, Set<String>> answering = new HashMap<>();
    private final List<CompletableFuture<Boolean>> open = new ArrayList<>();

    RoutedJobs(Swell swell) {
        this.swell = swell;
    }

    void send(String deployment, int jobs) {
        ActorRef<Job> router = routers.computeIfAbsent(
                deployment,
                name -> swell.system().systemActorOf(swell.router(name, Job.class), "jobs-" + name, Props.empty()));
        Set<String> actors = answering.computeIfAbsent(deployment, name -> ConcurrentHashMap.newKeySet());
        for (int i = 0; i < jobs; i++) {
            open.add(AskPattern.<Job, String>ask(
                            router, Job::new, TIMEOUT, swell.system().scheduler())
                    .thenAccept(actors::add)
                    .handle((done, failure) -> failure == null)
                    .toCompletableFuture());
        }
    }

    /** Returns how many of the jobs since the last call have got none. */
    int awaitReplies() {
        int unanswered = (int) open.stream().filter(reply -> !reply.join()).count();
        open.clear();
        return unanswered;
    }

    /** Since the start. */
    int actorsThatAnswered(String deployment) {
        return answering.getOrDefault(deployment, Set.of()).size();
    }
}
