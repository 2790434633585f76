package io.swell.shared.protocol.service;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swell.shared.protocol.payload.TypedValue;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request to a handler that answers with a stream. Messages contain the names of these records, so they must keep their package. */
public record StreamCall(TypedValue request) implements TypedValue.Holder {

    @Override
    public Collection<TypedValue> typedValues() {
        return List.of(request);
    }

    /**
     * The response to a call of a stream.
     *
     * @param sender answers each request with the next {@link Part}
     * @param replica suffix of the replica's id; empty for a relayed {@code SourceRef}
     * @param routing for a call in JSON, as in its other answers
     */
    public record Opened(
            ActorRef<Object> sender,
            String replica,
            @JsonInclude(Include.NON_NULL) @Nullable JsonRouting routing) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public Opened {}

        public Opened(ActorRef<Object> sender, String replica) {
            this(sender, replica, null);
        }
    }

    /** The next elements of a stream. */
    public record Part(List<TypedValue> elements, boolean isLast) implements TypedValue.Holder {
        @Override
        public Collection<TypedValue> typedValues() {
            return elements;
        }
    }
}
