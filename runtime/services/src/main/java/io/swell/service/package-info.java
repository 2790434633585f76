/** Services: deployments whose code implements a Java interface. Read {@link io.swell.service.ServiceFactory} first. */
@NullMarked
package io.swell.service;

import org.jspecify.annotations.NullMarked;
