package io.swell.service;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an exception and its subclasses as a normal result of a service rather than a failure, and gives it an HTTP status. Such a
 * result is called an answer. An answer is not logged, does not count as a failure of its replica, and shows its message to callers
 * over HTTP.
 *
 * <pre>{@code
 * @Expected(status = 404)
 * public class NoSuchOrder extends Exception {}
 *
 * public interface Orders {
 *     @Expected(type = DateTimeParseException.class, status = 400)
 *     Order find(String day, long number) throws NoSuchOrder;
 * }
 * }</pre>
 *
 * <p>The annotation for the nearest class takes precedence; for one class, that of the method, then that of the interface.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Repeatable(Expected.Several.class)
public @interface Expected {

    /** On a method or an interface, the exception, which then counts as declared. Left out on an exception's own class. */
    Class<? extends Throwable> type() default Throwable.class;

    /** From 400 to 499. */
    int status() default 422;

    /** Holds repeated annotations. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    @interface Several {
        Expected[] value();
    }
}
