/**
 * The slowest and the failed requests of the last minutes, and how long all requests of the last hour waited. Each process
 * remembers its own ({@link io.swell.node.requests.RequestBook}), and any process can ask them all. Internal.
 */
@NullMarked
package io.swell.node.requests;

import org.jspecify.annotations.NullMarked;
