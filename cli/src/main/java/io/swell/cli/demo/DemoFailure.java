package io.swell.cli.demo;

/** The demo failed. */
final class DemoFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DemoFailure(String why) {
        super(why);
    }
}
