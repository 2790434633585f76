/**
 * A simulation's results as one self-contained HTML page. No Akka. Read {@link io.swell.cli.simulate.page.Page} first. Internal.
 */
@NullMarked
package io.swell.cli.simulate.page;

import org.jspecify.annotations.NullMarked;
