/**
 * The handler that calls the methods of a service, and the format of their values. Read {@code ServiceHandler} first. {@code MethodJson}
 * converts JSON to arguments, and results and exceptions to JSON. A method that may block runs on one of the {@code MethodThreads}, and any other on
 * the replica's thread. Internal.
 */
@NullMarked
package io.swell.service.running;

import org.jspecify.annotations.NullMarked;
