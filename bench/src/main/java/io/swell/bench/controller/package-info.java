/** The JVM that runs the controller of a bench. Read {@link io.swell.bench.controller.ControllerMain} first. Internal. */
@NullMarked
package io.swell.bench.controller;

import org.jspecify.annotations.NullMarked;
