package io.swell.spring.values;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.validation.BindException;
import org.springframework.validation.BindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.MapBindingResult;
import org.springframework.validation.ObjectError;
import org.springframework.validation.method.MethodValidationException;
import org.springframework.validation.method.MethodValidationResult;
import org.springframework.validation.method.ParameterErrors;
import org.springframework.validation.method.ParameterValidationResult;

/**
 * Sends the errors of Spring's own validation with their codes, messages and rejected values. The objects that were validated stay
 * behind.
 *
 * @param known the classes whose methods an error may name
 */
record BindingForms(List<Class<?>> known) implements ValueModule {

    /** @param arguments simple values, or further messages such as a field's name */
    private record MessageForm(
            List<String> codes,
            List<@Nullable Object> arguments,
            @Nullable String text) {}

    /** @param field null for an error of the whole object */
    private record ErrorForm(
            String object,
            @Nullable String field,
            @Nullable Object rejected,
            boolean isOfBinding,
            MessageForm message) {}

    private record ErrorsForm(String object, List<ErrorForm> errors) {}

    /** @param ofBean the errors of an argument with {@code @Valid}; null for the constraints of the parameter itself */
    private record ParameterForm(
            int index,
            @Nullable Object argument,
            List<MessageForm> messages,
            @Nullable ErrorsForm ofBean) {}

    private record MethodForm(String signature, List<ParameterForm> parameters, List<MessageForm> across) {}

    @Override
    public void register(ValueTypes types) {
        types.convert(ObjectError.class, ErrorForm.class, BindingForms::ofError, BindingForms::toError)
                .convert(FieldError.class, ErrorForm.class, BindingForms::ofError, form -> (FieldError) toError(form))
                .convert(Errors.class, ErrorsForm.class, BindingForms::ofErrors, BindingForms::toErrors)
                .convert(BindingResult.class, ErrorsForm.class, BindingForms::ofErrors, BindingForms::toErrors)
                .convert(
                        BindException.class,
                        ErrorsForm.class,
                        BindingForms::ofErrors,
                        form -> new BindException(toErrors(form)))
                .convert(MethodValidationException.class, MethodForm.class, BindingForms::ofMethod, this::toException)
                .accept(MessageForm.class);
    }

    private static MessageForm ofMessage(MessageSourceResolvable message) {
        return new MessageForm(
                List.of(Objects.requireNonNullElse(message.getCodes(), new String[0])),
                Stream.of(Objects.requireNonNullElse(message.getArguments(), new Object[0]))
                        .map(it -> it instanceof MessageSourceResolvable inner
                                ? ofMessage(inner)
                                : RejectedValues.simplify(it))
                        .toList(),
                message.getDefaultMessage());
    }

    private static MessageSourceResolvable toMessage(MessageForm form) {
        return new DefaultMessageSourceResolvable(
                form.codes.toArray(String[]::new),
                form.arguments.stream()
                        .map(it -> it instanceof MessageForm inner ? toMessage(inner) : it)
                        .toArray(),
                form.text);
    }

    private static ErrorForm ofError(ObjectError error) {
        return error instanceof FieldError field
                ? new ErrorForm(
                        error.getObjectName(),
                        field.getField(),
                        RejectedValues.simplify(field.getRejectedValue()),
                        field.isBindingFailure(),
                        ofMessage(error))
                : new ErrorForm(error.getObjectName(), null, null, false, ofMessage(error));
    }

    private static ObjectError toError(ErrorForm form) {
        MessageSourceResolvable message = toMessage(form.message);
        return form.field == null
                ? new ObjectError(form.object, message.getCodes(), message.getArguments(), message.getDefaultMessage())
                : new FieldError(
                        form.object,
                        form.field,
                        form.rejected,
                        form.isOfBinding,
                        message.getCodes(),
                        message.getArguments(),
                        message.getDefaultMessage());
    }

    private static ErrorsForm ofErrors(Errors errors) {
        return new ErrorsForm(
                errors.getObjectName(),
                errors.getAllErrors().stream().map(BindingForms::ofError).toList());
    }

    private static BindingResult toErrors(ErrorsForm form) {
        BindingResult result = new MapBindingResult(new HashMap<>(), form.object);
        form.errors.forEach(error -> result.addError(toError(error)));
        return result;
    }

    private static MethodForm ofMethod(MethodValidationException failure) {
        return new MethodForm(
                failure.getMethod().toString(),
                failure.getParameterValidationResults().stream()
                        .map(result -> new ParameterForm(
                                result.getMethodParameter().getParameterIndex(),
                                RejectedValues.simplify(result.getArgument()),
                                result.getResolvableErrors().stream()
                                        .map(BindingForms::ofMessage)
                                        .toList(),
                                result instanceof ParameterErrors errors ? ofErrors(errors) : null))
                        .toList(),
                failure.getCrossParameterValidationResults().stream()
                        .map(BindingForms::ofMessage)
                        .toList());
    }

    private MethodValidationException toException(MethodForm form) {
        Method method = known.stream()
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(it -> it.toString().equals(form.signature))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException(form.signature + " is no method of a deployment's bean"));
        return new MethodValidationException(MethodValidationResult.create(
                method.getDeclaringClass(),
                method,
                form.parameters.stream().map(it -> toResult(it, method)).toList(),
                form.across.stream().map(BindingForms::toMessage).toList()));
    }

    private static ParameterValidationResult toResult(ParameterForm form, Method method) {
        MethodParameter parameter = new MethodParameter(method, form.index);
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        return form.ofBean != null
                ? new ParameterErrors(parameter, form.argument, toErrors(form.ofBean), null, null, null)
                : new ParameterValidationResult(
                        parameter,
                        form.argument,
                        form.messages.stream().map(BindingForms::toMessage).toList(),
                        null,
                        null,
                        null,
                        (error, type) -> {
                            throw new IllegalArgumentException("an error from a deployment has no " + type.getName());
                        });
    }
}
