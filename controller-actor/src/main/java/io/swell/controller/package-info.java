/**
 * The controller's actor, which connects the packages below. Read {@link io.swell.controller.ControllerActor} first. The packages follow a
 * report's way, and each uses only those before it: {@code load}, {@code autoscaling}, {@code decision}, {@code fleet}, {@code nodes},
 * {@code status}, {@code saved}, {@code cycle} and {@code deploy}. A <i>host</i> is the part of a node that runs replicas. Internal.
 */
@NullMarked
package io.swell.controller;

import org.jspecify.annotations.NullMarked;
