package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;

/**
 * What is wrong with the actor of a running replica.
 *
 * @param state {@code STUCK}, {@code SUSPECT} or {@code WITHOUT_HEAP}
 * @param why in words, such as "its actor has not finished a message"
 */
public record Sickness(ServingState state, String why) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public Sickness {}
}
