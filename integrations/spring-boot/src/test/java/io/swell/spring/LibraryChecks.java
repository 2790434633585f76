package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.acme.library.Books;
import com.acme.library.Catalogue;
import com.acme.library.Catalogue.Entry;
import com.acme.library.CommonExceptions;
import com.acme.library.Desk;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.validation.BindException;

/**
 * One set of tests for {@code LibraryApplication}, which {@link ThreeWaysIT} runs with plain beans and with deployments. A test that
 * expects different results names the row of the manual and the message that say so.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class LibraryChecks {

    enum Way {
        PLAIN,
        ONE_PROCESS,
        TWO_PROCESSES
    }

    private record Member(String name) {}

    private final Way way;

    LibraryChecks(Way way) {
        this.way = way;
    }

    /** The application that gets the web requests. */
    abstract ConfigurableApplicationContext application();

    /** Waits until the process that runs the methods has logged a line with all these texts. */
    void assertMethodLogged(CapturedOutput output, String... texts) {
        assertThat(output.getOut().lines()).anyMatch(line -> Stream.of(texts).allMatch(line::contains));
    }

    private Catalogue catalogue() {
        return application().getBean(Catalogue.class);
    }

    private Desk desk() {
        return application().getBean(Desk.class);
    }

    private HttpResponse<String> get(String path, String... headers) {
        return Applications.get(Applications.webServer(application()), path, headers)
                .join();
    }

    private static String[] as(String user) {
        return new String[] {
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8)),
            "Accept-Language",
            "fi"
        };
    }

    private String answer(String path, String... headers) {
        HttpResponse<String> response = get(path, headers);
        return response.statusCode() + " " + response.body();
    }

    /** The manual has the row, and deployments log the message exactly once. */
    private void assertNamed(CapturedOutput output, String row, String message) throws IOException {
        assertRow(row);
        assertThat(output.getOut().lines().filter(line -> line.contains(message)))
                .hasSize(way == Way.PLAIN ? 0 : 1);
    }

    private void assertNamedAtReplica(CapturedOutput output, String row, String... texts) throws IOException {
        assertRow(row);
        if (way != Way.PLAIN) {
            assertMethodLogged(output, texts);
        }
    }

    private static void assertRow(String row) throws IOException {
        assertThat(Files.readAllLines(Path.of("../../docs/integrate/spring.md")).stream()
                        .filter(line -> line.startsWith("| " + row + " |")))
                .as(row)
                .hasSize(1);
    }

    @AfterEach
    void forgetUser() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void pagesKeepTheirOrderAndTotal() {
        Stream.of("b", "C", "a", "d", "e").forEach(title -> catalogue().add(new Entry(title, "Woolf")));
        Sort order = Sort.by(Sort.Order.desc("title").ignoreCase());

        Page<Entry> page = catalogue().by("Woolf", PageRequest.of(1, 2, order));
        Slice<Entry> slice = catalogue().sliceBy("Woolf", page.nextPageable());

        assertThat(page).extracting(Entry::title).containsExactly("C", "b");
        assertThat(page.getTotalElements()).isEqualTo(5);
        assertThat(page.getPageable()).isEqualTo(PageRequest.of(1, 2, order));
        assertThat(slice).extracting(Entry::title).containsExactly("a");
        assertThat(slice.hasNext()).isFalse();
        assertThat(catalogue().by("Woolf", Pageable.unpaged(order)))
                .extracting(Entry::title)
                .containsExactly("e", "d", "C", "b", "a");
        assertThat(catalogue().by("nobody", Pageable.unpaged())).isEmpty();
    }

    @Test
    void exceptionHandlersAndStatusesGetTheOriginalExceptions() {
        assertThat(answer("/add?title=Emma&author=Austen")).isEqualTo("200 ");
        assertThat(answer("/find?title=Emma")).isEqualTo("200 {\"title\":\"Emma\",\"author\":\"Austen\"}");
        assertThat(answer("/add?title=Emma&author=Austen")).isEqualTo("409 taken");
        assertThat(answer("/add?title=&author=A"))
                .isEqualTo("400 JpaCatalogue add.entry.author='A' size must be between 2 and 2147483647;"
                        + " JpaCatalogue add.entry.title='' must not be blank");
        assertThat(answer("/find?title=Ulysses")).startsWith("404").contains("no book Ulysses");
        assertThat(answer("/fail?how=status")).startsWith("410").contains("\"detail\":\"withdrawn\"");
        assertThat(answer("/fail?how=problem")).startsWith("429").contains("\"queue\":12");
        assertThat(get("/fail?how=problem").headers().firstValue("Retry-After")).contains("7");
        assertThat(answer("/fail?how=own")).isEqualTo("402 9 days");
        assertThat(answer("/fail?how=argument")).isEqualTo("400 no such shelf");
        assertThatThrownBy(() -> desk().fail("other"))
                .isExactlyInstanceOf(RuntimeException.class)
                .hasMessage("the lamp is broken");
        assertThatThrownBy(desk()::checkForm)
                .isInstanceOfSatisfying(
                        BindException.class,
                        errors -> assertThat(errors.getFieldErrors("age"))
                                .singleElement()
                                .satisfies(error -> assertThat(error.getCode()).isEqualTo("tooYoung"))
                                .satisfies(error ->
                                        assertThat(error.getArguments()).containsExactly(16)));
    }

    @Test
    void theCommonExceptionsOfLibrariesArriveAsThemselves() {
        List<RuntimeException> thrown = CommonExceptions.all();

        assertThat(thrown)
                .allSatisfy(original -> assertThatThrownBy(() -> desk().failAsLibrary(thrown.indexOf(original)))
                        .isExactlyInstanceOf(original.getClass())
                        .hasMessage(original.getMessage()));
        assertThatThrownBy(() -> catalogue().by("Woolf", Pageable.unpaged(Sort.by("titel"))))
                .isExactlyInstanceOf(PropertyReferenceException.class)
                .hasMessage("No property 'titel' found for type 'Book'; Did you mean 'title'");
        assertThatThrownBy(() -> catalogue().by("Woolf", Pageable.unpaged(Sort.by("author.age"))))
                .isExactlyInstanceOf(PropertyReferenceException.class)
                .hasMessageContainingAll("No property 'age' found for type 'Author'", "Traversed path: Book.author");
    }

    @Test
    void aCauseKeepsItsClassAndFields() {
        assertThat(catchThrowable(() -> desk().failAsLibrary(0)).getCause())
                .hasMessage("refused")
                .isInstanceOfSatisfying(
                        SQLException.class,
                        cause -> assertThat(cause.getSQLState()).isEqualTo("42000"));
    }

    @Test
    void anExceptionLosesTheFieldsThatCannotBeSent(CapturedOutput output) throws IOException {
        assertThatThrownBy(() -> desk().fail("attached"))
                .isInstanceOfSatisfying(
                        Desk.Attached.class,
                        arrived -> assertThat(arrived.thread == null).isEqualTo(way != Way.PLAIN));
        assertNamedAtReplica(output, "fields of exceptions", "without some fields", "Attached.thread");
    }

    @Test
    void methodsHaveTheTraceTenantLocaleAndUserOfTheWebRequest(CapturedOutput output) {
        List<String> seen = get("/context", as("ann")).body().lines().toList();

        String trace = seen.get(0).substring(0, seen.get(0).indexOf(' '));
        assertThat(trace).matches("[0-9a-f]{32}");
        assertThat(seen).hasSize(3).containsOnly(trace + " acme fi ann[FACTOR_PASSWORD, ROLE_CLERK] null");
        assertThat(output.getOut().lines()).anyMatch(line -> line.contains(trace) && line.contains("at the door"));
        assertMethodLogged(output, trace, "at the desk");
        assertThat(desk().context()).as("nothing stays on a replica's thread").matches("\\w+ null \\w+ nobody");
    }

    @Test
    void methodSecurityDecidesAsAtTheCaller() {
        assertThat(answer("/clerks", as("ann"))).isEqualTo("200 allowed");
        assertThat(answer("/clerks", as("bo"))).startsWith("403");
        assertThat(answer("/members", as("bo"))).isEqualTo("200 allowed");
        assertThat(answer("/members")).startsWith("401");
    }

    @Test
    void theEventsOfTheStartArrive() {
        assertThat(desk().isLoaded()).isTrue();
    }

    @Test
    void aCallAfterTheCommitSeesTheChanges() {
        int before = desk().countBooks();
        AtomicInteger after = new AtomicInteger();
        transaction().executeWithoutResult(status -> {
            application().getBean(JdbcTemplate.class).update("insert into book (id, title) values (-1, 'Early')");
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int outcome) {
                    after.set(desk().countBooks());
                }
            });
        });
        assertThat(after).hasValue(before + 1);
    }

    private TransactionTemplate transaction() {
        return new TransactionTemplate(application().getBean(PlatformTransactionManager.class));
    }

    /** Returns what the call threw. */
    private @Nullable Throwable rolledBack(Runnable call) {
        return catchThrowable(() -> transaction().executeWithoutResult(status -> {
            call.run();
            status.setRollbackOnly();
        }));
    }

    private boolean isStored(String title) {
        return application().getBean(Books.class).findByTitle(title).isPresent();
    }

    @Test
    void noMethodWorksOutsideTheTransactionThatItWouldHaveJoined() throws IOException {
        Map<String, Runnable> calls = Map.of(
                "catalogue.add", () -> catalogue().add(new Entry("Draft", "Kafka")),
                "desk.countBooks", desk()::countBooks,
                "catalogue.add is", () -> desk().donate("Draft"),
                "desk.lend", () -> desk().lend("Draft"));

        calls.forEach((name, call) -> {
            Throwable refusal = rolledBack(call);
            assertThat(isStored("Draft")).isFalse();
            if (way == Way.PLAIN) {
                assertThat(refusal).isNull();
            } else {
                assertThat(refusal)
                        .isInstanceOf(IllegalTransactionStateException.class)
                        .hasMessageContainingAll(name, "called within a transaction", "Call it outside");
            }
        });
        assertThatCode(desk()::countBooks)
                .as("nothing stays on a replica's thread")
                .doesNotThrowAnyException();
        assertRow("the caller's transaction");
    }

    @Test
    void pureAndIndependentMethodsRunWithinATransaction() {
        assertThat(rolledBack(desk()::isLoaded)).isNull();
        assertThat(rolledBack(() -> catalogue().addAnyway(new Entry("Diary", "Kafka"))))
                .isNull();
        assertThat(isStored("Diary")).isTrue();

        TransactionTemplate reading = transaction();
        reading.setReadOnly(true);
        assertThat(reading.<Entry>execute(status -> catalogue().find("Diary"))).isEqualTo(new Entry("Diary", "Kafka"));
    }

    @Test
    void eventsStayInTheirProcess() throws IOException {
        desk().closings(); // waits for the replica
        application().publishEvent(new Desk.Closing("holiday"));

        assertThat(desk().closings()).isEqualTo(way == Way.TWO_PROCESSES ? 0 : 1);
        assertRow("`@EventListener`, `ApplicationListener`");
    }

    @Test
    void theWebRequestStaysWithTheCaller(CapturedOutput output) throws IOException {
        assertThat(answer("/request")).startsWith(way == Way.PLAIN ? "200 /request" : "500");
        assertNamed(
                output,
                "`HttpServletRequest`, request and session scope",
                "FrontDesk(request): HttpServletRequest belongs to the web request");
    }

    @Test
    void aPrincipalOfTheApplicationIsNotSilentlyReplaced() throws IOException {
        SecurityContextHolder.getContext()
                .setAuthentication(new TestingAuthenticationToken(new Member("cy"), "secret", "ROLE_CLERK"));

        assertThat(desk().forClerks()).isEqualTo("allowed");
        assertThat(desk().context()).endsWith("Member[name=cy][ROLE_CLERK] " + (way == Way.PLAIN ? "secret" : "null"));
        if (way == Way.PLAIN) {
            assertThat(desk().principalClass()).isEqualTo("Member");
        } else {
            assertThatThrownBy(desk()::principalClass).hasMessageContaining("Call getName()");
        }
        assertRow("the authenticated user");
    }

    @Test
    void tooManyAuthoritiesFailOnlyTheMethodsThatReadThem() {
        String[] roles = IntStream.range(0, 1_000).mapToObj(i -> "ROLE_" + i).toArray(String[]::new);
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("di", "secret", roles));

        assertThat(desk().isLoaded()).isTrue();
        assertThatThrownBy(desk()::forClerks)
                .hasStackTraceContaining(way == Way.PLAIN ? "Access Denied" : "too many authorities");
    }

    @Test
    void aReplicaServesAsManyCallsAsItsAnnotationSays(CapturedOutput output) throws Exception {
        ExecutorService callers = Executors.newFixedThreadPool(9);
        try {
            Callable<Integer> call = desk()::meet;
            for (Future<Integer> most :
                    callers.invokeAll(Stream.generate(() -> call).limit(9).toList())) {
                assertThat(most.get()).isBetween(3, way == Way.PLAIN ? 9 : 3);
            }
        } finally {
            callers.shutdownNow();
        }
        assertNamed(
                output,
                "concurrent calls",
                "FrontDesk is the deployment desk: each replica serves 3 calls concurrently (maxOngoingRequests) and"
                        + " reserves cpu 1, less cpu while it is quiet; it has 1 replica and does not scale");
    }
}
