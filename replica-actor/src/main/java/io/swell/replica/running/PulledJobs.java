package io.swell.replica.running;

import java.util.concurrent.CompletionStage;

/** A handler that fetches work itself. Its replica has drained only when that work has ended, however long it takes. */
public interface PulledJobs {

    /** Begins to take jobs; the handler has started. */
    void begin(RequestGauge gauge, int slots);

    /** Takes no more jobs, and completes when the last one has ended. */
    CompletionStage<Void> finish();
}
