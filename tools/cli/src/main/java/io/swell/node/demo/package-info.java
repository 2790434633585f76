/** The handler that sample configurations name, and its messages. Internal. */
@NullMarked
package io.swell.node.demo;

import org.jspecify.annotations.NullMarked;
