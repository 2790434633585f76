package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.swell.Swell;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Swell's HTTP port writes the same JSON as the application's own mapper would. */
@ExtendWith(OutputCaptureExtension.class)
class ApplicationJsonTest {

    @Constraint(validatedBy = IsSold.class)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Sold {
        String message() default "is not sold here";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    /** Only Spring can create it. */
    record IsSold(Environment environment) implements ConstraintValidator<Sold, String> {
        @Override
        public boolean isValid(String article, ConstraintValidatorContext context) {
            return article.equals(environment.getProperty("sold"));
        }
    }

    public record Wish(@Sold String articleName) {}

    public record Cents(int value) {}

    public record Offer(
            String articleName,
            Cents unitPrice,
            int margin,
            @Nullable String remark,
            Instant madeAt,
            Duration validFor) {}

    @JsonIgnoreProperties("margin")
    interface PublicOffer {}

    public interface Offers {
        Offer make(Wish wish);
    }

    @SwellDeployment("offers")
    static class FixedOffers implements Offers {
        @Override
        public Offer make(Wish wish) {
            return new Offer(wish.articleName(), new Cents(990), 30, null, Instant.EPOCH, Duration.ofDays(1));
        }
    }

    @ImportAutoConfiguration({Jackson2AutoConfiguration.class, ValidationAutoConfiguration.class})
    @SuppressWarnings("removal") // applications may still choose it
    static class WithJackson2 {
        @Bean
        Module cents() {
            return new SimpleModule()
                    .setMixInAnnotation(Offer.class, PublicOffer.class)
                    .addSerializer(Cents.class, new JsonSerializer<>() {
                        @Override
                        public void serialize(Cents cents, JsonGenerator json, SerializerProvider all)
                                throws IOException {
                            json.writeString(cents.value() + " ct");
                        }
                    });
        }
    }

    static class WithJackson3 {
        static final class OwnModule extends tools.jackson.databind.module.SimpleModule {
            private static final long serialVersionUID = 1L;
        }

        @Bean
        OwnModule ownModule() {
            return new OwnModule();
        }

        @Bean
        JsonMapper mapper() {
            return JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                    .changeDefaultPropertyInclusion(it -> it.withValueInclusion(JsonInclude.Include.NON_NULL))
                    .addMixIn(Offer.class, PublicOffer.class)
                    .build();
        }
    }

    private static final Offer LAMP = new FixedOffers().make(new Wish("lamp"));

    private static ConfigurableApplicationContext start(Class<?>... configurations) {
        return Applications.small(configurations)
                .sources(FixedOffers.class)
                .properties(
                        "sold=lamp", "swell.deployments.offers.http=true", "swell.spring.use-application-jackson=true")
                .run(
                        "--swell.http.enabled=true",
                        "--spring.jackson2.property-naming-strategy=SNAKE_CASE",
                        "--spring.jackson2.default-property-inclusion=non_null");
    }

    private static HttpResponse<String> make(ConfigurableApplicationContext context, String json) throws Exception {
        return Applications.post(context.getBean(Swell.class).http().orElseThrow(), "/offers/make", json);
    }

    @Test
    void withJackson2ItHasTheSettingsModulesAndValidator() throws Exception {
        try (ConfigurableApplicationContext context = start(WithJackson2.class)) {
            assertThat(make(context, "{\"article_name\":\"lamp\",\"unknown\":1}")
                            .body())
                    .isEqualToIgnoringNewLines(
                            context.getBean(ObjectMapper.class).writeValueAsString(LAMP))
                    .startsWith("{\"article_name\":\"lamp\",\"unit_price\":\"990 ct\",\"made_at\":");
            HttpResponse<String> refused = make(context, "{\"article_name\":\"sofa\"}");
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("article_name", "is not sold here");
        }
    }

    @Test
    void withJackson3ItHasTheSettingsAndNamesTheModules(CapturedOutput output) throws Exception {
        try (ConfigurableApplicationContext context = start(WithJackson3.class, WithValidation.class)) {
            assertThat(make(context, "{\"article-name\":\"lamp\",\"unknown\":1}")
                            .body())
                    .isEqualToIgnoringNewLines(context.getBean(JsonMapper.class).writeValueAsString(LAMP))
                    .startsWith("{\"article-name\":\"lamp\",\"unit-price\":{\"value\":990},\"made-at\":");
            assertThat(output).contains("lacks these beans for Jackson 3", "beans=[ownModule]");
        }
    }

    @ImportAutoConfiguration(ValidationAutoConfiguration.class)
    static class WithValidation {}

    @Test
    void withoutAMapperTheStartIsRefused() {
        assertThatThrownBy(ApplicationJsonTest::start).hasStackTraceContaining("has no bean of the type ObjectMapper");
    }
}
