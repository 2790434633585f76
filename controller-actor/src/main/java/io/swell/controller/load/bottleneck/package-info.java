/** Finds out whether more replicas bring more answers, and limits those that bring none. Read {@code BottleneckWatch} first. Internal. */
@NullMarked
package io.swell.controller.load.bottleneck;

import org.jspecify.annotations.NullMarked;
