/** Lets Swell scale a server of grpc-java. */
@NullMarked
package io.swell.grpc;

import org.jspecify.annotations.NullMarked;
