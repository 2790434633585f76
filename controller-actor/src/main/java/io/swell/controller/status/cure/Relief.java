package io.swell.controller.status.cure;

/** Whether more nodes would shorten the waits. */
public enum Relief {
    LIKELY,
    UNPROVEN,
    UNLIKELY;

    public boolean mayHelp() {
        return this != UNLIKELY;
    }
}
