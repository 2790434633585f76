package io.swell.spring.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.acme.invoices.Invoices;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.converter.json.GsonHttpMessageConverter;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

@SuppressWarnings("removal") // applications still have RestTemplates
class UnchosenJacksonTest {

    /** The class path of an application with Gson, to which only Swell has brought Jackson. */
    static class WithoutJackson extends FilteredClassLoader {
        WithoutJackson() {
            super("com.fasterxml.jackson.datatype.jdk8", "org.springframework.boot.actuate", "tools.jackson");
        }
    }

    record Template(RestTemplate client) {
        Template() {
            this(new RestTemplate());
        }
    }

    record Fluent(RestClient client) {
        Fluent() {
            this(RestClient.create());
        }
    }

    record WithConverter(RestTemplate client) {
        WithConverter() {
            this(new RestTemplate(List.of(new GsonHttpMessageConverter())));
        }
    }

    private static @Nullable String mapperOf(Class<?> application) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.setClassLoader(new WithoutJackson());
            SpringApplication withoutServer = new SpringApplication(application);
            withoutServer.setWebApplicationType(WebApplicationType.NONE);
            new UnchosenJackson()
                    .onApplicationEvent(new ApplicationPreparedEvent(withoutServer, new String[0], context));
            return context.getEnvironment().getProperty("spring.http.converters.preferred-json-mapper");
        }
    }

    @Test
    void springBootKeepsGson() {
        assertThat(mapperOf(Invoices.class)).isEqualTo("gson");
    }

    @Test
    void clientsThatWouldSwitchToJacksonAreRefused() {
        assertThatThrownBy(() -> mapperOf(Template.class))
                .hasMessageContainingAll("$Template", "$Fluent", "preferred-json-mapper=gson")
                .hasMessageNotContaining("WithConverter");
    }
}
