/**
 * The messages between JVMs: a sealed interface for each receiver, with records. Read {@link
 * io.swell.shared.protocol.ControllerCommand} first.
 *
 * <p>Nodes of different versions exchange them: names of classes and fields must stay. {@code WireRoundTripTest} has a sample of
 * each. Requests and responses of user code are serialized by their sender, so that errors appear at the caller.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.shared.protocol;

import org.jspecify.annotations.NullMarked;
