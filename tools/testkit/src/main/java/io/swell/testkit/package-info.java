/** For tests of services that embed Swell: begin with {@link io.swell.testkit.SwellTestKit}. */
@NullMarked
package io.swell.testkit;

import org.jspecify.annotations.NullMarked;
