package io.swell.cli.operate;

/** Thrown when a node has refused a command or could not be reached. */
public final class NotDone extends Exception {

    private static final long serialVersionUID = 1L;

    /** Of the node's answer; 0 without one. */
    private final int status;

    NotDone(String sentence) {
        this(sentence, 0);
    }

    NotDone(String sentence, int status) {
        super(sentence);
        this.status = status;
    }

    boolean isNotFound() {
        return status == 404;
    }

    /** Whether the request certainly had no effect. */
    boolean wasRefused() {
        return status >= 400 && status < 500;
    }
}
