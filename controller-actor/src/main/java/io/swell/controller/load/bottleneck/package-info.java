/**
 * Internal. Finds out whether more replicas bring more answers, and limits replicas that bring none. Pure: no Akka, no
 * clock. Read {@link io.swell.controller.load.bottleneck.BottleneckWatch} first.
 */
@NullMarked
package io.swell.controller.load.bottleneck;

import org.jspecify.annotations.NullMarked;
