/**
 * A simulation's results as one self-contained HTML page. No Akka. Read {@link io.swell.node.simulate.page.Page} first.
 */
@NullMarked
package io.swell.node.simulate.page;

import org.jspecify.annotations.NullMarked;
