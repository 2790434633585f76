package io.swell.bench.batches;

/** How jobs reach their code. */
enum JobWay {
    /** Messages to actors. */
    ROUTER,
    /** Calls to actors. */
    HANDLE,
    /** Calls of a blocking method. */
    SERVICE
}
