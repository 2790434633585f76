/** Swell in a Spring Boot application: beans as deployments, and injected clients. See docs/integrate/spring.md. */
@NullMarked
package io.swell.spring;

import org.jspecify.annotations.NullMarked;
