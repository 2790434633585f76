package io.swell.controller.status.cure;

/** A deployment's counters at one instant. The {@code ongoing} requests include the {@code queued} ones. */
public record RequestCounters(long atMicros, long ended, int ongoing, int queued) {}
