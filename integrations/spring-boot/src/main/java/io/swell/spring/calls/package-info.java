/** Interceptors that carry the caller's context to a replica, and refuse what cannot be carried. Internal. */
@NullMarked
package io.swell.spring.calls;

import org.jspecify.annotations.NullMarked;
