package io.swell.spring.values;

import io.swell.service.ExceptionPolicy;
import jakarta.validation.ConstraintViolationException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.BindException;
import org.springframework.validation.method.MethodValidationException;

/**
 * Lets a client throw what a plain bean would, so that {@code catch}, {@code @ExceptionHandler} and {@code @ResponseStatus} work. An
 * exception that means a status of 4xx is an answer: a caller's mistake must not count against a replica.
 */
final class SpringExceptions implements ExceptionPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(SpringExceptions.class);

    private final SingletonSupplier<Map<String, Class<? extends Throwable>>> known;
    private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();
    private final Set<Class<?>> warnedOfCause = ConcurrentHashMap.newKeySet();

    /** @param known asked once, at the first exception, since it searches the class path */
    SpringExceptions(Supplier<Map<String, Class<? extends Throwable>>> known) {
        this.known = SingletonSupplier.of(known);
    }

    @Override
    public Optional<Class<? extends Throwable>> rethrown(String className) {
        return Optional.ofNullable(known.obtain().get(className));
    }

    @Override
    public OptionalInt statusOf(Throwable thrown) {
        warnOfCause(thrown);
        OptionalInt status = SpringValues.HAS_WEB ? WebForms.statusOf(thrown) : OptionalInt.empty();
        if (status.isPresent()) {
            warnIfUnknown(thrown.getClass());
            return status;
        } else if (thrown instanceof BindException
                || (thrown instanceof MethodValidationException invalid && !invalid.isForReturnValue())
                || (SpringValues.HAS_VALIDATION && thrown instanceof ConstraintViolationException)) {
            return OptionalInt.of(400);
        } else if (SpringValues.HAS_SECURITY && thrown instanceof AuthenticationException) {
            return OptionalInt.of(401);
        }
        return SpringValues.HAS_SECURITY && thrown instanceof AccessDeniedException
                ? OptionalInt.of(403)
                : OptionalInt.empty();
    }

    private void warnOfCause(Throwable thrown) {
        Throwable cause = thrown.getCause();
        if (cause != null
                && rethrown(thrown.getClass().getName()).isPresent()
                && warnedOfCause.add(thrown.getClass())) {
            LOG.warn(
                    "The cause of an exception reaches callers with its text, but not as its class; let catch and"
                            + " @ExceptionHandler name the exception itself. exception={} cause={}",
                    thrown.getClass().getName(),
                    cause.getClass().getName());
        }
    }

    private void warnIfUnknown(Class<?> type) {
        if (rethrown(type.getName()).isEmpty() && warned.add(type)) {
            LOG.warn(
                    "An exception with an HTTP status is outside the application's packages, so callers get it only if the"
                            + " method declares it; add it to the method's throws clause. exception={}",
                    type.getName());
        }
    }
}
