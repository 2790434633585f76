/** The return types that methods may have. Begin with {@link io.swell.service.returns.ReturnAdapter}. Internal. */
@NullMarked
package io.swell.service.returns;

import org.jspecify.annotations.NullMarked;
