package io.swell.shared.transport;

import akka.actor.ActorRef;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import io.swell.shared.lasting.LastingNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts each {@link CountedReply} that reaches this process, for the {@link SentReplies} of its sender. Thread-safe. */
final class ArrivedReplies {

    /** Of the system actor that tells the counts. */
    static final String NAME = "swell-arrived-replies";

    private final Map<Long, Long> counters = new ConcurrentHashMap<>();

    static ArrivedReplies of(ClassicActorSystemProvider system) {
        return LastingNode.get(system).keep(ArrivedReplies.class, ArrivedReplies::new);
    }

    void add(long counter) {
        counters.merge(counter, 1L, Long::sum);
    }

    static Behavior<CountedReply.Question> answering() {
        return Behaviors.receive((context, question) -> {
            if (question.incarnation()
                    == Cluster.get(context.getSystem()).selfUniqueAddress().longUid()) {
                long count = of(context.getSystem()).counters.getOrDefault(question.counter(), 0L);
                Adapter.toClassic(context).sender().tell(count, ActorRef.noSender());
            }
            return Behaviors.same();
        });
    }
}
