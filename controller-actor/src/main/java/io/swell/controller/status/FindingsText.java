package io.swell.controller.status;

import io.swell.controller.fleet.FleetView;
import io.swell.shared.protocol.hosts.MessageFindings;
import java.util.Optional;

/** Tells operators what Swell cannot see of a router's messages, which ones no actor has handled, and which cannot travel. */
final class FindingsText {

    private FindingsText() {}

    /** Empty without a finding. */
    static String of(MessageFindings found) {
        return FleetView.joined(
                ofActors(found),
                found.staying().isEmpty()
                        ? ""
                        : "messages that cannot be sent stay on their node: " + String.join(", ", found.staying()));
    }

    private static String ofActors(MessageFindings found) {
        return FleetView.joined(
                found.unwatched().isEmpty()
                        ? ""
                        : "Swell cannot see the replies to " + String.join(", ", found.unwatched()),
                found.unhandled() == 0
                        ? ""
                        : found.unhandled() + (found.unhandled() == 1 ? " message was" : " messages were")
                                + " unhandled: " + String.join(", ", found.unhandledClasses()));
    }

    /** Why messages may be late although none is seen to be. */
    static Optional<String> unmeasured(MessageFindings found) {
        return found.unwatched().isEmpty()
                ? Optional.empty()
                : Optional.of("some replies are not seen, so messages may wait behind the actor's receive");
    }
}
