/** Makes the reports of replica hosts: what has changed, in parts that fit a frame. Internal. */
@NullMarked
package io.swell.shared.protocol.hosts;

import org.jspecify.annotations.NullMarked;
