package io.swell.cli.operate;

/** A node refused or was not reached. */
public final class NotDone extends Exception {

    private static final long serialVersionUID = 1L;

    NotDone(String sentence) {
        super(sentence);
    }
}
