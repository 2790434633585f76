package io.swell.bench;

/** A measurement that answers one question with figures. */
public interface Bench {

    /**
     * Runs the bench.
     *
     * @throws io.swell.bench.jvm.BenchFailure if a sanity check fails, so that the figures cannot be valid
     */
    BenchReport run(BenchMain.Call call);

    /** The question, as shown in the list of benches and above the results. */
    String question();
}
