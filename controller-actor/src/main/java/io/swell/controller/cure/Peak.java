package io.swell.controller.cure;

/**
 * A diagnosis, and what it rests on.
 *
 * @param key of the pool or heap
 * @param size that it had
 * @param load how much of it was needed; 0 if the diagnosis holds only for the present
 */
record Peak(String key, int size, double load, Diagnosis diagnosis) {}
