package io.swell.cli.demo;

/** Says why the demo could not run to its end. */
final class DemoFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DemoFailure(String why) {
        super(why);
    }
}
