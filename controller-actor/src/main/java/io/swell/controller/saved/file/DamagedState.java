package io.swell.controller.saved.file;

import java.io.IOException;
import java.io.Serial;

/** A state file is damaged. */
public final class DamagedState extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    DamagedState(String why) {
        super(why);
    }
}
