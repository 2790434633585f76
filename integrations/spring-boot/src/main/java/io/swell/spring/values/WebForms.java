package io.swell.spring.values;

import io.swell.value.ValueModule;
import io.swell.value.ValueTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;

/** Sends the parts of {@code ResponseStatusException} and its relatives that cannot be sent by their fields. */
final class WebForms implements ValueModule {

    private record HeadersForm(Map<String, List<String>> values) {}

    @Override
    @SuppressWarnings("unchecked") // the read-only subclass arrives as what it is
    public void register(ValueTypes types) {
        types.convert(HttpStatusCode.class, Integer.class, HttpStatusCode::value, HttpStatusCode::valueOf)
                .convert(HttpHeaders.class, HeadersForm.class, WebForms::toForm, WebForms::toHeaders)
                .convert(
                        (Class<HttpHeaders>) HttpHeaders.EMPTY.getClass(),
                        HeadersForm.class,
                        WebForms::toForm,
                        form -> HttpHeaders.readOnlyHttpHeaders(toHeaders(form)));
    }

    private static HeadersForm toForm(HttpHeaders headers) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        headers.forEach((name, list) -> values.put(name, new ArrayList<>(list)));
        return new HeadersForm(values);
    }

    private static HttpHeaders toHeaders(HeadersForm form) {
        HttpHeaders headers = new HttpHeaders();
        form.values.forEach(headers::addAll);
        return headers;
    }

    /** The status with which Spring MVC would answer, if the exception itself names one. */
    static OptionalInt statusOf(Throwable thrown) {
        if (thrown instanceof ErrorResponse response) {
            return OptionalInt.of(response.getStatusCode().value());
        }
        ResponseStatus status = AnnotatedElementUtils.findMergedAnnotation(thrown.getClass(), ResponseStatus.class);
        return status == null
                ? OptionalInt.empty()
                : OptionalInt.of(status.code().value());
    }
}
