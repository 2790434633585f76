package io.swell.replica.processors;

/**
 * The CPU use of the last second that belongs to no replica. A host publishes it on its event stream, for the program's servers.
 *
 * @param processors that the process may use
 * @param used by the process, without replicas and the JIT compiler
 * @param isProcessBusy whether the process used nearly all its processors
 */
public record ApplicationCpu(double processors, double used, boolean isProcessBusy) {}
