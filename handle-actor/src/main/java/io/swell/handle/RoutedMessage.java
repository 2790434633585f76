package io.swell.handle;

import akka.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * What was told to a router.
 *
 * @param sender null unless a classic actor has sent it
 */
record RoutedMessage(Object message, @Nullable ActorRef<Object> sender) {

    /** What a replica gets for the content of any call. */
    static Object requestOf(Object content) {
        return content instanceof RoutedMessage routed ? routed.message : content;
    }
}
