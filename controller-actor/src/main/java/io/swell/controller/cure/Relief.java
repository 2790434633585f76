package io.swell.controller.cure;

/** Whether more nodes would shorten the waits. */
public enum Relief {
    LIKELY,
    UNPROVEN,
    UNLIKELY;

    public boolean mayHelp() {
        return this != UNLIKELY;
    }
}
