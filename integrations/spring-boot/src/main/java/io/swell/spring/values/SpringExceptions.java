package io.swell.spring.values;

import io.swell.service.ExceptionPolicy;
import jakarta.validation.ConstraintViolationException;
import java.util.OptionalInt;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.validation.BindException;
import org.springframework.validation.method.MethodValidationException;

/** Makes an exception that means a status of 4xx an answer: a caller's mistake must not count against a replica. */
final class SpringExceptions implements ExceptionPolicy {

    @Override
    public OptionalInt statusOf(Throwable thrown) {
        OptionalInt status = SpringValues.HAS_WEB ? WebForms.statusOf(thrown) : OptionalInt.empty();
        if (status.isPresent()) {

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
}
