/** What the calls of services and their answers contain. Internal. */
@NullMarked
package io.swell.shared.protocol.service;

import org.jspecify.annotations.NullMarked;
