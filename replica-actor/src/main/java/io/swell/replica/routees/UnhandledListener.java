package io.swell.replica.routees;

import akka.actor.AbstractActorWithTimers;
import akka.actor.AbstractExtensionId;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.actor.UnhandledMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts the messages that the actors of a replica leave unhandled, as Akka publishes them. An actor system has one. */
final class UnhandledListener extends AbstractActorWithTimers {

    /** The counts of so long a time are reported together. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

    private record Follow(ActorRef replica, MessageNotes notes) {}

    private enum Tick {
        REPORT
    }

    private record Listener(ActorRef actor) implements Extension {}

    private static final AbstractExtensionId<Listener> ID = new AbstractExtensionId<>() {
        @Override
        public Listener createExtension(ExtendedActorSystem system) {
            ActorRef actor = system.systemActorOf(
                    Props.create(UnhandledListener.class, UnhandledListener::new), "swell-unhandled-listener");
            system.eventStream().subscribe(actor, UnhandledMessage.class);
            return new Listener(actor);
        }
    };

    private final Map<ActorPath, Follow> byPath = new HashMap<>();
    private final Set<MessageNotes> changed = new HashSet<>();

    private UnhandledListener() {}

    /** Follows all actors below the replica, until that ends. */
    static void follow(ActorRef replica, MessageNotes notes, ClassicActorSystemProvider system) {
        ID.get(system).actor().tell(new Follow(replica, notes), ActorRef.noSender());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(UnhandledMessage.class, this::count)
                .match(
                        Follow.class,
                        follow ->
                                byPath.put(getContext().watch(follow.replica()).path(), follow))
                .match(
                        Terminated.class,
                        ended -> byPath.computeIfPresent(
                                ended.getActor().path(),
                                (path, follow) -> follow.replica().equals(ended.getActor()) ? null : follow))
                .matchEquals(Tick.REPORT, tick -> {
                    changed.forEach(MessageNotes::report);
                    changed.clear();
                })
                .build();
    }

    private void count(UnhandledMessage unhandled) {
        ActorPath path = unhandled.recipient().path();
        while (!byPath.containsKey(path) && !path.equals(path.root())) {
            path = path.parent();
        }
        Follow follow = byPath.get(path);
        if (follow != null && follow.notes().countsUnhandled(unhandled.message())) {
            if (changed.isEmpty()) {
                getTimers().startSingleTimer(Tick.REPORT, Tick.REPORT, REPORT_DELAY);
            }
            changed.add(follow.notes());
        }
    }
}
