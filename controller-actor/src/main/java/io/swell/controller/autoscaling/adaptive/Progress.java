package io.swell.controller.autoscaling.adaptive;

/**
 * What a deployment's actors have done between two load reports, as their callers have seen it.
 *
 * @param actorSeconds for which actors had a message
 * @param ended messages, without those that timed out
 * @param busy actors that have a message now
 */
record Progress(double seconds, double actorSeconds, double ended, int busy) {}
