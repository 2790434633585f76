package io.swell.shared.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the arguments of a call in JSON against the constraints of Bean Validation. Thread-safe. */
interface ArgumentValidation {

    /**
     * An argument that has been read.
     *
     * @param key its name in problems
     */
    record Argument(String key, JavaType type, @Nullable Object value) {}

    /** The violated constraints, each with the name of its field. Service and method are null for a handler. */
    List<String> problems(List<Argument> arguments, @Nullable Object service, @Nullable Method method);

    /** One that finds nothing if Bean Validation is not on the class path. */
    static ArgumentValidation find(ObjectMapper mapper) {
        ArgumentValidation none = (arguments, service, method) -> List.of();
        try {
            Class.forName("jakarta.validation.Validator", false, ArgumentValidation.class.getClassLoader());
            return JakartaValidation.create(mapper).orElse(none);
        } catch (ClassNotFoundException _) {
            return none;
        }
    }
}
