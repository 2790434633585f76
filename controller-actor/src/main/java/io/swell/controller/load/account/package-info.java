/** Internal. Keeps account of what fills a deployment, and of why its calls are slow. Pure; start with {@code LoadAccount}. */
@NullMarked
package io.swell.controller.load.account;

import org.jspecify.annotations.NullMarked;
