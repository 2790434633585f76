package io.swell.shared.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that is public only for Swell's other packages. Any version may change or remove it, and the types nested in it.
 *
 * <p>It is used in the packages that also have API, which docs/reference/api.md lists. A package without API says "Internal" in its own
 * Javadoc instead.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface InternalApi {

    /** Nested types that are API nevertheless. */
    Class<?>[] except() default {};
}
