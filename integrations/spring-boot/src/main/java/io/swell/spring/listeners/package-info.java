/** Internal. Scales the application's message listeners, and lets its other work finish before a pool removes the node. */
@NullMarked
package io.swell.spring.listeners;

import org.jspecify.annotations.NullMarked;
