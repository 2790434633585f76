package io.swell.bench.jvm;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Stops a process for a while, as a long collection or a frozen machine does. */
public final class Signals {

    private Signals() {}

    public static void whileStopped(long pid, Runnable action) {
        send("STOP", pid);
        try {
            action.run();
        } finally {
            send("CONT", pid);
        }
    }

    private static void send(String name, long pid) {
        try {
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).start();
            BenchFailure.unless(
                    kill.onExit().join().exitValue() == 0, "cannot send SIG" + name + " to the process " + pid);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
