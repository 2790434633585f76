package io.swell.node.membership;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.Identify;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import io.swell.controller.ControllerSingleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Looks for cluster singletons and shards that the program runs beside Swell, at any time after the start.
 *
 * <p>Most are noticed as they start, since they ask {@link SwellDowningProvider} for the removal margin. That misses a node that has shards
 * but not their coordinator, and a singleton with a margin of its own. This actor finds those by their paths.
 */
final class OwnSingletons extends AbstractActorWithTimers {

    record Found(String evidence) {}

    private static final List<String> PATHS = List.of("/system/sharding/*", "/system/singletonManager*");
    private static final Pattern HOLDS_NO_SHARDS = Pattern.compile(".*(Proxy|[rR]eplicator)");
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private enum Search {
        NOW
    }

    private final CompletableFuture<String> evidence;
    private final String controller =
            ControllerSingleton.managerName(Adapter.toTyped(getContext().getSystem()));

    private OwnSingletons(CompletableFuture<String> evidence) {
        this.evidence = evidence;
        getTimers().startTimerWithFixedDelay(Search.NOW, Search.NOW, INTERVAL);
    }

    /** @param evidence to be completed with the path of the first one */
    static Props props(CompletableFuture<String> evidence) {
        return Props.create(OwnSingletons.class, () -> new OwnSingletons(evidence));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Search.class, now -> onSearch())
                .match(ActorIdentity.class, identity -> identity.getActorRef().ifPresent(this::onActor))
                .build();
    }

    private void onSearch() {
        if (evidence.isDone()) {
            getContext().stop(getSelf());
        } else {
            PATHS.forEach(path -> getContext().actorSelection(path).tell(new Identify(path), getSelf()));
        }
    }

    /** A proxy only passes messages on to the shards of other nodes, and a replicator holds none. */
    private void onActor(ActorRef actor) {
        String name = actor.path().name();
        boolean isOfSharding = actor.path().parent().name().equals("sharding");
        if (isOfSharding ? !HOLDS_NO_SHARDS.matcher(name).matches() : !name.equals(controller)) {
            evidence.complete(actor.path().toStringWithoutAddress());
        }
    }
}
