package io.swell.bench;

/** A measurement that answers one question with figures. */
public interface Bench {

    /**
     * Runs the bench.
     *
     * @param quick whether to run fewer and shorter rounds: enough to develop a bench, not to quote its figures
     * @throws io.swell.bench.jvm.BenchFailure if a sanity check fails, so that the figures cannot be valid
     */
    BenchReport run(boolean quick);

    /** Runs the bench with the whole command line. Only benches with options beyond {@code --quick} override this. */
    default BenchReport run(BenchMain.Call call) {
        return run(call.quick());
    }

    /** The question, as shown in the list of benches and above the results. */
    String question();
}
