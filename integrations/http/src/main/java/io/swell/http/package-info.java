/**
 * HTTP for callers; docs/calls/http.md describes it. {@code Server} listens, a {@code Connection} takes one request after the other and
 * keeps the time limits, and an {@code Exchange} routes one request. An {@code IncomingCall} turns its body into a call, and a {@code Responder} or a
 * {@code StreamResponse} turns the reply into the response. Internal.
 *
 * <p>{@code Guard} checks the token and the headers before a body is read. If {@code BodyMemory} has none left, the connection stops reading, and the
 * waiting upload counts as load. If the client disconnects, {@code Exchange} cancels the call.
 *
 * <p>The server is Netty. Akka HTTP does not tell a handler that its client has gone (akka-http issues 1718 and 2244), and its connections share
 * threads with the operators' endpoint. Only what Netty 4.1 and 4.2 both have is used.
 */
@NullMarked
package io.swell.http;

import org.jspecify.annotations.NullMarked;
