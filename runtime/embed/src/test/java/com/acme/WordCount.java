package com.acme;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.Swell;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

public class WordCount {

    public static void main(String[] args) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "acme");
        Swell swell = Swell.node(system)
                .handler("word-count", replica -> new Counter(replica.executor()))
                .start();

        swell.handle("word-count", String.class, Integer.class)
                .call("How many words are these?")
                .thenAccept(count -> System.out.println(count + " words"));
    }

    /** Each replica has one. On the replica's own executor, slow work holds up no other deployment. */
    record Counter(Executor executor) implements RequestHandler<String, Integer> {
        @Override
        public CompletionStage<Integer> handle(String text, RequestContext request) {
            return CompletableFuture.supplyAsync(() -> text.split(" ").length, executor);
        }
    }
}
