package io.swell.simulator.cost;

import io.swell.simulator.Cores;

/** The requests of one deployment, served by pods that come and go. Times are seconds, and never go back. */
interface ServedLoad {

    /** A pod becomes ready on a machine. Returns its number. */
    int add(Cores machine, double now);

    /** A pod takes no more requests. */
    void remove(int pod, double now);

    void playUntil(double seconds);

    /** Integral of what an HPA takes for CPU use, in units of which {@link #capacity} fill a pod. */
    double usedSeconds();

    /** Integral of the waiting and running requests. */
    double ongoingSeconds();

    /** The concurrent requests that use all the CPU that a pod requests. */
    double capacity();

    /** The requests of which it is certain by now that they are late. */
    int lateSoFar();

    /** Ends the run, at a time when all requests that still wait are late, and returns the late ones. */
    long finish(double seconds);
}
