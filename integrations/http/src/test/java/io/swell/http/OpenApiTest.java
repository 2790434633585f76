package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Zoo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the document against what the server really takes and answers. */
class OpenApiTest {

    private static final String JSON = "application/json";
    private static final String PROBLEM = "application/problem+json";
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final AtomicInteger SLEEPERS = new AtomicInteger();

    record Cats() implements RequestHandler<String, Zoo.Page<Zoo.Animal>> {
        @Override
        public CompletionStage<Zoo.Page<Zoo.Animal>> handle(String name, RequestContext context) {
            return CompletableFuture.completedFuture(new Zoo.Page<>(List.of(new Zoo.Animal.Cat(name))));
        }
    }

    private static TestNode node;
    private static JsonNode document;

    @BeforeAll
    static void start() throws IOException {
        String deployments = """
                swell.deployments {
                  shop { http = false, autoscaling.min-replicas = 0 }
                  zoo.http = true
                  cats.http = true
                  untyped.http = true
                  asleep { http = true, autoscaling { min-replicas = 0, initial-replicas = 0 } }
                }
                """;
        RequestHandler<Object, Object> lambda = (request, context) -> CompletableFuture.completedFuture(request);
        node = new TestNode(
                Swell.node(TestNode.config(deployments))
                        .service("shop", Zoo.class, replica -> new Zoo() {})
                        .service("zoo", Zoo.class, replica -> new Zoo() {})
                        .service("asleep", Zoo.class, replica -> {
                            SLEEPERS.incrementAndGet();
                            return new Zoo() {};
                        })
                        .handler("cats", replica -> new Cats())
                        .handler("untyped", replica -> lambda)
                        .start(),
                new SimpleMeterRegistry());
        node.post("/cats", "\"running\"").result();
        document = node.ask(Client.head("GET", "/openapi.json")).result();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /zoo/scalars   | {'flag':true,'small':-1,'letter':'a','count':9007199254740993,'weight':2,'price':0.10,'huge':100000000000000000000,'id':'00000000-0000-4000-8000-000000000000','link':'../a','photo':'QQ==','sizes':[1],'diet':'plants'}
            /zoo/times     | {'instant':'2030-01-31T12:00:00.5Z','offset':'2030-01-31T12:00:00+01:00','zoned':'2030-01-31T12:00:00+01:00[Europe/Berlin]','local':'2030-01-31T12:00:00','date':'2030-01-31','time':'12:00:00','month':'2030-01','duration':'PT0.5S'}
            /zoo/maybe     | {}
            /zoo/maybe     | {'diet':'MEAT','age':3,'name':'Tom','notes':{'items':['calm']}}
            /zoo/generic   | {'@type':'Ok','value':{'items':[{'@type':'Herd','members':[{'@type':'Cat','name':'Tom'}]}]}}
            /zoo/generic   | {'@type':'Failed','why':'rain'}
            /zoo/homes     | {'MEAT':[{'kind':'cage','bars':9}],'plants':[{'kind':'pond','depth':1}]}
            /zoo/ticket    | {'@type':'Paid','cents':900}
            /zoo/ticket    | ['Free','CHILD']
            /zoo/meal      | {'Hay':{'bales':2}}
            /zoo/annotated | {'first_name':'Tom','$ref':'x','password':'secret','born':'31.01.2030','serial':'7','code':'A1'}
            /zoo/keeper    | {'at_row':4}
            /zoo/names     | {'stored':{'count':1},'cooked':{'food':'soup'}}
            /zoo/find      | {'name':'Tom'}
            /zoo/find      | {'name':'Tom','diet':'MEAT'}
            /cats          | 'Tom'
            """)
    void aRequestAndItsAnswerFitTheirSchemas(String path, String quoted) throws IOException {
        String request = quoted.replace('\'', '"');

        assertThat(errors(requestSchema(path), request)).isEmpty();
        assertThat(errors(
                        response(path, 200, JSON).path("schema"),
                        node.post(path, request).result().toString()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /zoo/maybe     | {'diet':'PLANTS'}
            /zoo/maybe     | {'age':1.5}
            /zoo/maybe     | {'notes':{}}
            /zoo/maybe     | {'notes':{'items':null}}
            /zoo/generic   | {'@type':'Ok','value':{'items':[{'@type':'Herd','members':[{'name':'Tom'}]}]}}
            /zoo/homes     | {'MEAT':[{'kind':'cage','depth':9}]}
            /zoo/ticket    | 'CHILD'
            /zoo/meal      | {'bales':2}
            /zoo/annotated | {'firstName':'Tom','$ref':'x','born':'31.01.2030','serial':'7','code':'A1'}
            /zoo/keeper    | {'place':{'row':4}}
            /zoo/names     | {'stored':{'food':'soup'},'cooked':{'count':1}}
            /zoo/find      | {'diet':'MEAT'}
            /cats          | {}
            """)
    void theSchemaRefusesWhatTheServerRefuses(String path, String quoted) throws IOException {
        String request = quoted.replace('\'', '"');

        assertThat(errors(requestSchema(path), request)).isNotEmpty();
        if (!path.endsWith("keeper")) { // Jackson ignores unknown fields beside unwrapped ones
            String problem = node.post(path, request).isProblem(400, "request").body();
            assertThat(errors(response(path, 400, PROBLEM).path("schema"), problem))
                    .isEmpty();
        }
    }

    @Test
    void eachDeclaredExceptionIsAProblemWithItsFields() throws IOException {
        JsonNode schema = response("/zoo/enter", 422, PROBLEM).path("schema");

        for (String isLate : List.of("true", "false")) {
            assertThat(errors(
                            schema,
                            node.post("/zoo/enter", isLate).isProblem(422, "").body()))
                    .isEmpty();
        }
        assertThat(document.at("/components/schemas/ClosedProblem/properties/fields/properties/until/format")
                        .asText())
                .isEqualTo("date");
    }

    @Test
    void anExpectedExceptionHasItsStatus() throws IOException {
        String problem =
                node.post("/zoo/visit", "\"dodo\"").isProblem(404, "no dodo").body();

        assertThat(problem).contains("\"exception\":\"NoSuchElementException\"");
        JsonNode declared = response("/zoo/visit", 404, PROBLEM).at("/schema/anyOf/0");
        assertThat(declared.path("$ref").asText()).endsWith("NoSuchElementExceptionProblem");
        assertThat(errors(declared, problem)).isEmpty();
    }

    @Test
    void eachExampleOfThePageReachesItsMethod() throws IOException {
        List<MatchResult> commands = Pattern.compile("curl http://localhost(/zoo\\S+) .* -d '(.*)'")
                .matcher(node.ask(Client.head("GET", "/")).body())
                .results()
                .toList();

        assertThat(commands).extracting(it -> it.group(1)).contains("/zoo/times", "/zoo/meal", "/zoo/annotated");
        for (MatchResult command : commands) {
            Client.Response response = node.post(command.group(1), command.group(2));
            assertThat(response.status() == 200 || response.body().contains("\"exception\""))
                    .as("%s: %s", command.group(), response.body())
                    .isTrue();
        }
    }

    @Test
    void aWrongDateIsRefusedWithAnExampleInThePatternOfItsField() throws IOException {
        node.post("/zoo/annotated", "{\"born\": \"2030-01-31\"}")
                .isProblem(400, "request.born must be such as \"31.01.2030\"");
    }

    @Test
    void aStreamNamesTheSchemaOfItsElements() throws IOException {
        Client.Response stream = node.post("/zoo/parade", "");
        JsonNode schema =
                response("/zoo/parade", 200, stream.header("Content-Type")).path("x-itemSchema");

        assertThat(stream.body().lines())
                .hasSize(2)
                .allSatisfy(line -> assertThat(errors(schema, line)).isEmpty());
        assertThat(operation("/zoo/parade").has("requestBody")).isFalse();
    }

    @Test
    void schemasHaveTheShortestNamesThatDifferAndAreSharedByDeployments() {
        assertThat(document.at("/components/schemas").fieldNames())
                .toIterable()
                .contains("PageOfAnimal", "OkOfPageOfAnimal", "StoreItem", "KitchenItem", "ZooProblem", "FindRequest")
                .noneMatch(name -> name.contains("Acme") || name.contains("Asleep"));
    }

    @Test
    void onlyServedDeploymentsAreListedAndThoseWithKnownTypesStayAsleep() {
        assertThat(document.path("paths").fieldNames())
                .toIterable()
                .contains("/asleep/sweep", "/untyped")
                .noneMatch(path -> path.startsWith("/shop"));
        assertThat(operation("/untyped").path("description").asText()).contains("not known");
        assertThat(SLEEPERS).hasValue(0);
        assertThat(document.has("security")).isFalse();
    }

    private static JsonNode operation(String path) {
        return document.path("paths").path(path).path("post");
    }

    private static JsonNode requestSchema(String path) {
        return operation(path).at("/requestBody/content").path(JSON).path("schema");
    }

    private static JsonNode response(String path, int status, String mediaType) {
        JsonNode response = operation(path).path("responses").path("" + status);
        return (response.has("$ref") ? document.at(response.get("$ref").asText().substring(1)) : response)
                .path("content")
                .path(mediaType);
    }

    private static List<String> errors(JsonNode schema, String json) throws IOException {
        return errors(document, schema, json);
    }

    /** Also for a field that the schema does not name, which the document allows for later versions. */
    static List<String> errors(JsonNode document, JsonNode schema, String json) throws IOException {
        assertThat(schema).isNotEmpty();
        ObjectNode whole = schema.deepCopy();
        whole.putObject("components")
                .set("schemas", document.at("/components/schemas").deepCopy());
        whole.at("/components/schemas").forEach(named -> {
            if (named.has("properties")) {
                ((ObjectNode) named).put("additionalProperties", false);
            }
        });
        SchemaRegistryConfig withFormats =
                SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build();
        return SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_2020_12, registry -> registry.schemaRegistryConfig(withFormats))
                .getSchema(whole)
                .validate(MAPPER.readTree(json))
                .stream()
                .map(error -> error + " in " + json)
                .toList();
    }
}
