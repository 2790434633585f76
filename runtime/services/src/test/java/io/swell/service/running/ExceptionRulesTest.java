package io.swell.service.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.service.Expected;
import io.swell.service.ServiceDescription;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("serial")
class ExceptionRulesTest {

    static class Refused extends Exception {}

    static final class TooLate extends Refused {}

    @Expected(status = 404)
    static final class Missing extends Refused {}

    @Expected(status = 409)
    static final class Conflict extends RuntimeException {}

    @Expected(status = 200)
    static final class Fine extends RuntimeException {}

    static final class Unreadable extends IOException {}

    @Expected(type = DateTimeException.class, status = 400)
    interface Orders {
        void find() throws Refused, JsonProcessingException, IOException;

        @Expected(type = DateTimeException.class, status = 410)
        @Expected(type = JsonProcessingException.class, status = 400)
        @Expected(type = Missing.class, status = 403)
        void add() throws Exception;
    }

    interface Wrong {
        @Expected(status = 404)
        void withoutType();

        @Expected(type = IOException.class, status = 503)
        void serverError();

        void fine() throws Fine;
    }

    @Test
    void theApplicationsExceptionFormatAreAnswers() {
        assertThat(answer("find", Refused.class)).contains(new ExceptionRules.Answered(Refused.class, 422, true));
        assertThat(answer("find", TooLate.class)).contains(new ExceptionRules.Answered(Refused.class, 422, true));
        assertThat(answer("add", Refused.class)).isEmpty();
    }

    @Test
    void thoseOfJavaAndOfLibrariesAreFailuresWithAllTheirSubclasses() {
        assertThat(answer("find", JsonParseException.class)).isEmpty();
        assertThat(answer("find", IOException.class)).isEmpty();
        assertThat(answer("find", Unreadable.class)).isEmpty();
    }

    @Test
    void anAnnotatedClassIsAnAnswerEvenIfItIsNotDeclared() {
        assertThat(answer("find", Missing.class)).contains(new ExceptionRules.Answered(Missing.class, 404, true));
        assertThat(answer("find", Conflict.class)).contains(new ExceptionRules.Answered(Conflict.class, 409, true));
        assertThat(answer("find", Fine.class)).isEmpty();
    }

    @Test
    void theMethodTakesPrecedenceOverInterfaceAndClass() {
        assertThat(answer("find", DateTimeParseException.class).orElseThrow().status())
                .isEqualTo(400);
        assertThat(answer("add", DateTimeParseException.class).orElseThrow().status())
                .isEqualTo(410);
        assertThat(answer("add", Missing.class).orElseThrow().status()).isEqualTo(403);
    }

    @Test
    void theFieldsOfALibrarysExceptionAreNotShown() {
        assertThat(answer("add", JsonParseException.class).orElseThrow().shownFields())
                .isEmpty();
    }

    @Test
    void wrongAnnotationsAreNamedWithTheirMethods() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ServiceDescription.of(Wrong.class))
                .withMessageContainingAll(
                        "Wrong.withoutType: @Expected needs a type",
                        "Wrong.serverError: the status of @Expected must be from 400 to 499, was 503",
                        "Wrong.fine: the status of @Expected must be from 400 to 499, was 200");
    }

    @ParameterizedTest
    @CsvSource({
        "com.acme.search.api, com.acme",
        "ai.onnxruntime, ai.onnxruntime",
        "io.github.acme.errors, io.github.acme",
        "uk.co.acme.errors, uk.co.acme",
        "org.apache.lucene.index, org.apache.lucene",
        "org.springframework.samples.vets, org.springframework.samples",
        "shop.errors, shop",
        "app, app",
        "'', ''"
    })
    void aPackageBeginsWithItsOrganisation(String packageName, String organisation) {
        assertThat(ExceptionRules.organisationOf(packageName)).isEqualTo(organisation);
    }

    private static Optional<ExceptionRules.Answered> answer(String method, Class<? extends Throwable> thrown) {
        return ServiceDescription.of(Orders.class)
                .method(method)
                .orElseThrow()
                .exceptionRules()
                .asAnswer(thrown);
    }
}
