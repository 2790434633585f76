package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.acme.library.Author;
import com.acme.library.Book;
import io.swell.Swell;
import io.swell.replica.ReplicaContext;
import io.swell.spring.StartTest.Greeter;
import jakarta.annotation.Resource;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.data.domain.Page;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;

/** What the start says about beans that are broken, or that use what a deployment does differently. */
@ExtendWith(OutputCaptureExtension.class)
class StartChecksTest {

    private static final AtomicInteger MODELS = new AtomicInteger();

    @Scope("prototype")
    static class Model {
        Model(@Value("${model.path}") String path, ReplicaContext replica) {
            MODELS.incrementAndGet();
        }
    }

    @SwellDeployment("mailer")
    static class Mailer implements Greeter {
        Mailer(@Value("${mail.relay}") String relay, Model model) {}

        @Autowired
        void setClock(Clock clock) {}

        @Override
        public String greet(String name) {
            return "sent";
        }
    }

    /** Its optional dependencies are missing, which is fine. */
    @SwellDeployment("healthy")
    static class Healthy implements Greeter {
        Healthy(
                List<Executor> executors,
                Optional<Clock> clock,
                ObjectProvider<Clock> later,
                @Value("${greeting:hello}") String greeting,
                @SwellClient("mailer") Greeter mailer,
                ReplicaContext replica) {}

        @Autowired(required = false)
        void setClock(Clock clock) {}

        @Resource(name = "swell")
        void setNode(Object node) {}

        @Override
        public String greet(String name) {
            return "hello";
        }
    }

    static class Throwing {
        @Bean
        @SwellDeployment("throwing")
        Greeter throwing() {
            throw new IllegalStateException("no licence");
        }
    }

    @ImportAutoConfiguration(PropertyPlaceholderAutoConfiguration.class)
    @Import({Model.class, Mailer.class, Healthy.class})
    static class Post {}

    private static ReadinessState readiness(ConfigurableApplicationContext context) {
        return context.getBean(ApplicationAvailability.class).getReadinessState();
    }

    private static Health health(ConfigurableApplicationContext context, String component) {
        return requireNonNull(context.getBean(component + "HealthIndicator", HealthIndicator.class)
                .health());
    }

    @Test
    void aBeanThatLacksSomethingKeepsItsNodeFromBeingReadyBeforeItHasAReplica(CapturedOutput output) {
        try (ConfigurableApplicationContext context =
                Applications.small(Post.class).run("--swell.deployments.mailer.autoscaling.min-replicas=0")) {
            assertThat(context.getBean("healthy", Greeter.class).greet("Ada")).isEqualTo("hello");

            assertThat(readiness(context)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
            assertThat(context.getBean(Swell.class).condition().whyNotReady().orElseThrow())
                    .contains("Mailer(relay)", "mail.relay", "Model(path)", "model.path", "Mailer.setClock(clock)");
            assertThat(health(context, "swell").getStatus().getCode()).isEqualTo("OUT_OF_SERVICE");
            assertThat(output.getOut()).containsOnlyOnce("cannot be created").doesNotContain("deployment=healthy");
            assertThat(MODELS).hasValue(0);
        }
    }

    @Test
    void aDeploymentThatCannotRunHereLeavesTheNodeReadyAndShowsInHealth(CapturedOutput output) {
        try (ConfigurableApplicationContext context =
                Applications.small(Post.class).run("--swell.deployments.mailer.resources.gpu=1")) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(health(context, "swellDeployments")
                                    .getDetails()
                                    .toString())
                            .contains(
                                    "healthy=1 of 1 replicas run",
                                    "mailer=0 of 1 replicas run; no node has capacity for 1"));

            assertThat(health(context, "swellDeployments").getStatus().getCode())
                    .isEqualTo("DEGRADED");
            assertThat(readiness(context)).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(output).contains("Not enough capacity: a replica of mailer reserves gpu 1");
        }
    }

    @Test
    void aBeanThatThrowsAtTheStartKeepsItsNodeFromBeingReady() {
        try (ConfigurableApplicationContext context =
                Applications.small(Throwing.class).run()) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    context.getBean(Swell.class).condition().whyNotReady())
                            .hasValueSatisfying(why -> assertThat(why).contains("throwing", "no licence")));
        }
    }

    public interface Shelf {
        record Loan(List<Book> books) {}

        Page<Author> authors();

        Loan lend(long id);

        void find(long id);

        void find(String title);

        Runnable reminder();

        void add(Book book);

        Book save(Book book);
    }

    @SwellDeployment("shelf")
    @RestController
    @Scope("request")
    @Transactional
    abstract static class UnchangedShelf implements Shelf, Ordered, HealthIndicator, CommandLineRunner {
        @Override
        @PreAuthorize("hasRole('CLERK')")
        @Transactional(propagation = Propagation.MANDATORY)
        public abstract Loan lend(long id);

        @Scheduled(fixedDelay = 1_000)
        @Async
        abstract void dust();

        @EventListener
        abstract void on(Loan loan);

        @KafkaListener(topics = "returns")
        abstract void takeBack(String title);
    }

    public interface Remote {
        Thread worker();
    }

    record Reader(
            UnchangedShelf shelf, @SwellClient("remote") Remote remote) {}

    @Transactional
    record Lending(Shelf shelf) {
        Flux<Long> lendAll(Flux<Long> ids) {
            return ids.doOnNext(id -> lendOne(id));
        }

        private void lendOne(long id) {
            shelf.lend(id);
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        Flux<Author> browse() {
            return Flux.fromIterable(shelf.authors());
        }

        void close() {
            shelf.authors();
        }
    }

    @Test
    void theFirstStartNamesAllThatMustChangeOnceEach(CapturedOutput output) {
        assertThatThrownBy(() -> Applications.small(Reader.class, Lending.class, UnchangedShelf.class)
                .run("--swell.spring.propagate.user=false"));

        String[] parts = output.getOut().split("APPLICATION FAILED TO START", 2);
        assertThat(List.of(
                        "Reader(shelf) injects the class UnchangedShelf",
                        "Shelf.authors, Shelf.lend, Shelf.save: returns a detached JPA entity",
                        "UnchangedShelf.lend: @PreAuthorize sees no user",
                        "UnchangedShelf.lend: @Transactional(MANDATORY) fails each call"))
                .allSatisfy(text -> assertThat(parts[0]).containsOnlyOnce(text));
        assertThat(List.of(
                        "UnchangedShelf would give wrong results as a deployment. deployment=shelf",
                        " Lending.lendAll: calls Shelf within a reactive transaction",
                        " Shelf.add: takes a JPA entity",
                        "UnchangedShelf: @RestController has no effect",
                        "UnchangedShelf: the scope request has no effect",
                        "UnchangedShelf: Ordered does not order the client",
                        "UnchangedShelf: HealthIndicator has no effect",
                        "UnchangedShelf: CommandLineRunner runs for each replica",
                        "UnchangedShelf.dust: @Scheduled runs in each replica",
                        "UnchangedShelf.dust: @Async lets the call end",
                        "UnchangedShelf.on: @EventListener runs in each replica",
                        "UnchangedShelf.takeBack: @KafkaListener starts a consumer for each replica",
                        "Shelf.find is overloaded",
                        "Shelf.reminder: result",
                        "Remote.worker: result"))
                .allSatisfy(text -> assertThat(parts[1]).containsOnlyOnce(text));
        assertThat(parts[1]).doesNotContain("Lending.browse", "Lending.close");
    }

    static class Ticking implements Greeter {
        @Scheduled(fixedDelay = 1_000)
        void tick() {}

        @Override
        public String greet(String name) {
            return "tick";
        }
    }

    static class BehindAnInterface {
        @Bean
        @SwellDeployment("hidden")
        Greeter hidden() {
            return new Ticking();
        }
    }

    @Test
    void aScheduleIsRefusedAtTheStartOrElseWhenItsClassIsKnown() {
        assertThatThrownBy(() -> Applications.small(Declared.class).run())
                .hasStackTraceContaining("Ticking.tick: @Scheduled runs in each replica");

        try (ConfigurableApplicationContext context =
                Applications.small(BehindAnInterface.class).run()) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    context.getBean(Swell.class).condition().whyNotReady())
                            .hasValueSatisfying(why -> assertThat(why).contains("Ticking would give wrong results")));
        }
    }

    static class Declared {
        @Bean
        @SwellDeployment("declared")
        Ticking declared() {
            return new Ticking();
        }
    }
}
