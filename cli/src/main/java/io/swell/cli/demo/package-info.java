/**
 * The demo: its workloads, its handlers and its output. Read {@link io.swell.node.demo.DemoWorkload} first, then {@link
 * io.swell.node.demo.DemoObserver}.
 */
@NullMarked
package io.swell.node.demo;

import org.jspecify.annotations.NullMarked;
