package io.swell.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Leaves a bean out of the nodes of node pools, so that its schedules, runners and listeners do not run again in each JVM that Swell adds.
 * It stands on a class or a {@code @Bean} method. No bean that exists in those nodes may inject it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface OutsidePools {}
