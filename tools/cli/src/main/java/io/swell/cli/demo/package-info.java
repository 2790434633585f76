/**
 * The demo: its workloads, its handlers and its output. Read {@link io.swell.cli.demo.DemoWorkload} first, then {@link
 * io.swell.cli.demo.DemoObserver}. Internal.
 */
@NullMarked
package io.swell.cli.demo;

import org.jspecify.annotations.NullMarked;
