package io.swell.shared.measure;

/**
 * The state of a pool of threads or connections at an instant.
 *
 * @param size the most that it can have
 * @param waiting tasks or threads that wait for one
 */
public record PoolUse(int size, int busy, int waiting) {}
