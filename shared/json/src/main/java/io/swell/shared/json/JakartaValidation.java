package io.swell.shared.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.swell.shared.codec.KnownClasses;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import jakarta.validation.Configuration;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.MessageInterpolator;
import jakarta.validation.NoProviderFoundException;
import jakarta.validation.Path;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import jakarta.validation.metadata.MethodDescriptor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validates arguments with Jakarta Bean Validation; the only class that needs that library. An argument is validated even without
 * {@code @Valid}, which is easy to forget.
 */
final class JakartaValidation implements ArgumentValidation {

    private static final int MOST_PROBLEMS = 20;
    private static final int LONGEST_PROBLEM = 300;
    private static final String WITHOUT_EXPRESSIONS =
            "org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator";

    private final Validator validator;
    private final ObjectMapper mapper;

    private JakartaValidation(Validator validator, ObjectMapper mapper) {
        this.validator = validator;
        this.mapper = mapper;
    }

    /** Uses the validator that the mapper has as an attribute, or else the default provider. Empty if there is none. */
    static Optional<ArgumentValidation> create(ObjectMapper mapper) {
        try {
            Object given = mapper.getDeserializationConfig().getAttributes().getAttribute(Validator.class);
            return Optional.of(new JakartaValidation(given instanceof Validator own ? own : byDefault(), mapper));
        } catch (NoProviderFoundException _) {
            return Optional.empty();
        }
    }

    /** Hibernate Validator starts without an expression language only if it is told to. */
    private static Validator byDefault() {
        try {
            return Validation.buildDefaultValidatorFactory().getValidator();
        } catch (NoProviderFoundException e) {
            throw e;
        } catch (ValidationException e) {
            try {
                Configuration<?> configuration = Validation.byDefaultProvider().configure();
                configuration.messageInterpolator(Class.forName(WITHOUT_EXPRESSIONS)
                        .asSubclass(MessageInterpolator.class)
                        .getConstructor()
                        .newInstance());
                return configuration.buildValidatorFactory().getValidator();
            } catch (ReflectiveOperationException otherProvider) {
                throw e;
            }
        }
    }

    @Override
    public List<String> problems(List<Argument> arguments, @Nullable Object service, @Nullable Method method) {
        Set<String> problems = new TreeSet<>();
        if (service != null && method != null && hasConstrainedParameters(method)) {
            Object[] values = arguments.stream().map(Argument::value).toArray();
            Argument all = new Argument("request", mapper.constructType(Object.class), null);
            validator
                    .forExecutables()
                    .validateParameters(service, method, values)
                    .forEach(violation -> problems.add(describe(violation, all, arguments)));
        }
        arguments.forEach(argument -> validate(argument, problems));
        return problems.stream().limit(MOST_PROBLEMS).toList();
    }

    private boolean hasConstrainedParameters(Method method) {
        MethodDescriptor constraints = validator
                .getConstraintsForClass(method.getDeclaringClass())
                .getConstraintsForMethod(method.getName(), method.getParameterTypes());
        return constraints != null && constraints.hasConstrainedParameters();
    }

    /** Validates an object of the application, or those in a container. */
    private void validate(Argument argument, Set<String> problems) {
        Object value = argument.value();
        JavaType content = argument.type().getContentType();
        if (value == null || problems.size() >= MOST_PROBLEMS) {
            return;
        } else if (content == null) {
            if (KnownClasses.isOfApplication(value.getClass())) {
                validator.validate(value).forEach(violation -> problems.add(describe(violation, argument, List.of())));
            }
        } else if (value instanceof Optional<?> optional) {
            validate(new Argument(argument.key(), content, optional.orElse(null)), problems);
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, it) -> validate(new Argument(argument.key() + "." + key, content, it), problems));
        } else if (value instanceof Object[] array) {
            validate(new Argument(argument.key(), argument.type(), Arrays.asList(array)), problems);
        } else if (value instanceof Iterable<?> elements) {
            int index = 0;
            for (Object element : elements) {
                validate(new Argument(argument.key() + "[" + index++ + "]", content, element), problems);
            }
        }
    }

    /** Names the field as the JSON does, which annotations and naming strategies may have changed. */
    private String describe(ConstraintViolation<?> violation, Argument root, List<Argument> parameters) {
        StringBuilder key = new StringBuilder(root.key());
        JavaType type = root.type();
        for (Path.Node node : violation.getPropertyPath()) {
            if (node.getKind() == ElementKind.PARAMETER) {
                Argument parameter =
                        parameters.get(node.as(Path.ParameterNode.class).getParameterIndex());
                key = new StringBuilder(parameter.key());
                type = parameter.type();
            } else if (node.isInIterable()) {
                key.append(
                        node.getKey() != null
                                ? "." + node.getKey()
                                : "[" + Objects.toString(node.getIndex(), "") + "]");
            }
            if (node.getKind() == ElementKind.PROPERTY) {
                Optional<BeanPropertyDefinition> property = propertyOf(type, node.getName());
                key.append('.')
                        .append(property.map(BeanPropertyDefinition::getName).orElse(node.getName()));
                type = property.map(BeanPropertyDefinition::getPrimaryType).orElse(mapper.constructType(Object.class));
            }
        }
        return LogText.oneLine(ShortText.of(key + " is not valid: " + violation.getMessage(), LONGEST_PROBLEM));
    }

    private Optional<BeanPropertyDefinition> propertyOf(JavaType owner, String javaName) {
        return owner.getContentType() != null
                ? propertyOf(owner.getContentType(), javaName)
                : mapper.getDeserializationConfig().introspect(owner).findProperties().stream()
                        .filter(it -> it.getInternalName().equals(javaName))
                        .findAny();
    }
}
