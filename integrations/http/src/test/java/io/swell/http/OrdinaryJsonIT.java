package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import com.google.protobuf.SourceContext;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.testsupport.CompiledSamples;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON of the classes that applications have, beside that of a plain mapper with the same modules and settings. */
class OrdinaryJsonIT {

    public static class Customer {
        private String fullName = "";
        private int age;
        private final String passwordHash = "secret";
        private int creditLimit = 100;

        public String getFullName() {
            return fullName;
        }

        public void setFullName(String fullName) {
            this.fullName = fullName;
        }

        public int getAge() {
            return age;
        }

        public void setAge(int age) {
            if (age < 0) {
                throw new IllegalArgumentException("age is negative");
            }
            this.age = age;
        }

        public String getGreeting() {
            return "Dear " + fullName;
        }

        public boolean mayOrder(String hash, int amount) {
            return passwordHash.equals(hash) && amount <= creditLimit--;
        }
    }

    public record Line(@NotBlank String itemName, @Min(1) int count) {}

    public record Cart(
            @Email @JsonProperty("mail") String address,
            @Size(min = 2) List<@Valid Line> lines) {}

    public record Catalog(ImmutableList<String> names, Multimap<String, Integer> sizes) {}

    public record Loose(Map<String, Object> metadata, Object any, ByteBuffer pixels) {}

    public interface Store {
        default Customer customer(Customer it) {
            return it;
        }

        default Cart cart(Cart it) {
            return it;
        }

        default Catalog catalog(Catalog it) {
            return it;
        }

        default Loose loose(Loose it) {
            return it;
        }

        default SourceContext proto(SourceContext it) {
            return it;
        }

        default int page(@Min(5) int size, List<Line> lines) {
            return size;
        }
    }

    private static final ObjectMapper PLAIN = new ObjectMapper()
            .findAndRegisterModules()
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

    private static TestNode node;
    private static Class<?> samples;
    private static JsonNode document;

    @BeforeAll
    static void start() throws IOException {
        CompiledSamples compiled = CompiledSamples.of("json");
        samples = compiled.load("samples.Samples");
        NodeBuilder builder = Swell.node(TestNode.config("swell.deployments.samples.http = true"))
                .json(mapper -> mapper.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE))
                .service("shop", Store.class, replica -> new Store() {});
        node = new TestNode(withSamples(builder, samples, compiled).start(), new SimpleMeterRegistry());
        document = node.ask(Client.head("GET", "/openapi.json")).result();
    }

    private static <S> NodeBuilder withSamples(NodeBuilder builder, Class<S> type, CompiledSamples compiled) {
        return builder.service("samples", type, replica -> compiled.create("samples.Samples$Local", type));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shop/customer   | {"full_name":"Ann","age":3}
            /shop/cart       | {"mail":"a@b.example","lines":[{"item_name":"tea","count":1},{"item_name":"milk","count":2}]}
            /shop/catalog    | {"names":["a"],"sizes":{"a":[1,2]}}
            /shop/loose      | {"metadata":{"page":3,"tags":["sea"],"title":"Tides"},"any":"on","pixels":"AQID"}
            /samples/query   | {"text":"high tide"}
            /samples/query   | {"text":"tide","limit":3,"tags":[],"note":null}
            /samples/account | {"user_name":"ann"}
            /samples/trip    | {"from":"Kiel","day":"2030-01-31"}
            /samples/page    | {}
            """)
    void theAnswerIsThatOfPlainJacksonAndFitsItsSchema(String path, String request) throws IOException {
        Method method = Stream.of((path.startsWith("/shop") ? Store.class : samples).getMethods())
                .filter(it -> path.endsWith("/" + it.getName()))
                .findAny()
                .orElseThrow();
        String answer = node.post(path, request).result().toString();

        assertThat(answer)
                .isEqualTo(PLAIN.writeValueAsString(PLAIN.readValue(request, method.getReturnType())))
                .doesNotContain("secret");
        JsonNode operation = document.path("paths").path(path).path("post");
        assertThat(OpenApiTest.errors(document, operation.at("/requestBody/content/application~1json/schema"), request))
                .isEmpty();
        assertThat(OpenApiTest.errors(
                        document, operation.at("/responses/200/content/application~1json/schema"), answer))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shop/customer   | {"credit_limit":9999}                              | request.credit_limit is not known
            /shop/customer   | {"age":-1}                                         | request.age is not valid: age is negative
            /shop/cart       | {"mail":"a","lines":[]}                            | request.mail is not valid
            /shop/cart       | {"mail":"a@b","lines":[{"item_name":"","count":1}]} | request.lines[0].item_name is not valid
            /shop/page       | {"size":4,"lines":[]}                              | request.size is not valid
            /shop/page       | [5,[{"item_name":"a","count":0}]]                  | request.lines[0].count is not valid
            /shop/proto      | {"fileName_":"a"}                                  | fileName_
            /samples/query   | {"text":null}                                      | request.text
            /samples/query   | {}                                                 | request.text
            /samples/query   | {"text":"a","limit":0}                             | limit must be positive
            /samples/query   | {"text":"a","limit":101}                           | request.limit is not valid
            /samples/account | {"password_hash":"mine"}                           | request.password_hash is not known
            /samples/trip    | {"day":"2030-01-31"}                               | request is not valid
            """)
    void inputThatItsClassDoesNotAllowIsRefusedWithItsField(String path, String request, String problem)
            throws IOException {
        node.post(path, request).isProblem(400, problem);
    }

    @Test
    void aProtobufMessageHasItsStandardJson() throws IOException {
        assertThat(node.post("/shop/proto", "{\"fileName\": \"a\"}").result()).hasToString("{\"fileName\":\"a\"}");
    }

    @Test
    void eachExampleOfThePageIsAccepted() throws IOException {
        List<MatchResult> commands = Pattern.compile("curl http://localhost(\\S+) .* -d '(.*)'")
                .matcher(node.ask(Client.head("GET", "/")).body())
                .results()
                .toList();

        int withAForm = 1; // loose takes bytes
        assertThat(commands).hasSize(Store.class.getMethods().length + samples.getMethods().length - withAForm);
        for (MatchResult command : commands) {
            node.post(command.group(1), command.group(2)).result();
        }
    }

    @Test
    void aPropertyWithOnlyAGetterIsReadOnly() {
        assertThat(document.at("/components/schemas/Customer/properties/greeting/readOnly")
                        .asBoolean())
                .isTrue();
        assertThat(document.at("/components/schemas/Query/required")).hasToString("[\"text\"]");
    }
}
