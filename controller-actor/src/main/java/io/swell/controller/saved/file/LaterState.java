package io.swell.controller.saved.file;

import java.io.IOException;
import java.io.Serial;

/** A state file has a format that only a later version of Swell can read. */
public final class LaterState extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    LaterState(String title) {
        super("is of a later version of Swell: " + title);
    }
}
