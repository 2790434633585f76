/** Internal. The handler that sample configurations name, and its messages. */
@NullMarked
package io.swell.node.demo;

import org.jspecify.annotations.NullMarked;
