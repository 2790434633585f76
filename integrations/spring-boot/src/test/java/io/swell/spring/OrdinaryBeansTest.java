package io.swell.spring;

import static io.swell.spring.Applications.PATIENCE;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.swell.Swell;
import io.swell.handle.CallInterceptor;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestInterceptor;
import io.swell.value.ValueModule;
import jakarta.annotation.PreDestroy;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.aop.aspectj.AspectJExpressionPointcutAdvisor;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Lookup;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.validation.method.MethodValidationException;

/** Clients have the metadata of their beans, and instances have the life of a singleton. */
class OrdinaryBeansTest {

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Fast {}

    public interface Carrier {
        String name();
    }

    @SwellDeployment("ship")
    @Order(3)
    @Qualifier("slow")
    static class Ship implements Carrier {
        private final String name;

        Ship(ReplicaContext replica) {
            this.name = replica.config().getString("name");
        }

        @Override
        public String name() {
            return name;
        }
    }

    @SwellDeployment("plane")
    @Order(1)
    @Fast
    static class Plane implements Carrier {
        @Override
        public String name() {
            return "plane";
        }
    }

    record Dispatch(
            Carrier primary,
            @Fast Carrier fast,
            @Qualifier("slow") Carrier slow,
            @Qualifier("truck") Carrier byDeployment,
            @SwellClient("ship") Carrier client,
            List<Carrier> all) {

        List<String> names() {
            return List.of(primary.name(), fast.name(), slow.name(), byDeployment.name(), client.name());
        }
    }

    @Import({Ship.class, Plane.class, Dispatch.class})
    static class Carriers {
        @Bean
        @SwellDeployment("truck")
        @Primary
        @Order(2)
        Carrier lorry() {
            return () -> "truck";
        }
    }

    public record Weight(@Positive int grams) {}

    public interface Prices {
        int cents(@Positive int pieces, @Valid Weight weight);

        String label(Supplier<String> text);

        String context();
    }

    record Changed(int cents) {}

    record Confirmed(int cents) {}

    static final class Journal extends CopyOnWriteArrayList<String> {
        private static final long serialVersionUID = 1L;

        @EventListener
        void on(Confirmed confirmed) {
            add("confirmed " + confirmed.cents());
        }
    }

    @SwellDeployment(value = "prices", perReplicaCallbacks = true)
    @Validated
    abstract static class RememberedPrices
            implements Prices,
                    BeanNameAware,
                    SmartInitializingSingleton,
                    SmartLifecycle,
                    CommandLineRunner,
                    ApplicationListener<ContextRefreshedEvent>,
                    AutoCloseable {
        private final Journal journal;
        private volatile int cents = 100;
        private volatile String name = "";
        private volatile boolean isRunning;

        RememberedPrices(Journal journal) {
            this.journal = journal;
        }

        @Lookup
        abstract AtomicInteger advised();

        @Override
        public void setBeanName(String given) {
            name = given;
        }

        @Override
        public void afterSingletonsInstantiated() {
            journal.add("created " + name);
        }

        @Override
        public void start() {
            isRunning = journal.add("started");
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }

        @Override
        public void onApplicationEvent(ContextRefreshedEvent event) {
            journal.add("refreshed");
        }

        @Override
        public void run(String... arguments) {
            journal.add("ran");
        }

        @EventListener(ApplicationReadyEvent.class)
        void ready() {
            journal.add("ready");
        }

        @EventListener(condition = "#change.cents > 0")
        Confirmed on(Changed change) {
            cents = change.cents();
            return new Confirmed(cents);
        }

        @Scheduled(fixedDelay = 3_600_000)
        void refresh() {}

        @Override
        public void stop() {
            journal.add("stopped");
        }

        @PreDestroy
        @Override
        public void close() {
            journal.add("closed");
        }

        @Override
        public int cents(int pieces, Weight weight) {
            return pieces * cents;
        }

        @Override
        public String label(Supplier<String> text) {
            return text.get() + ", advised " + advised().get();
        }

        @Override
        public String context() {
            return MDC.get("small") + " " + MDC.get("large") + " "
                    + RequestContext.current().orElseThrow().baggage().get("carrier");
        }
    }

    @EnableScheduling
    @EnableAspectJAutoProxy(proxyTargetClass = true)
    @Import({Journal.class, RememberedPrices.class})
    static class Shop {
        private static final AtomicInteger ADVISED = new AtomicInteger();

        @Bean
        AtomicInteger advised() {
            return ADVISED;
        }

        @Bean
        static AspectJExpressionPointcutAdvisor byBeanName() {
            AspectJExpressionPointcutAdvisor advisor = new AspectJExpressionPointcutAdvisor();
            advisor.setExpression("bean(prices) && execution(* label(..))");
            advisor.setAdvice((MethodInterceptor) call -> {
                ADVISED.incrementAndGet();
                return call.proceed();
            });
            return advisor;
        }

        @Bean
        static MethodValidationPostProcessor validation() {
            MethodValidationPostProcessor validation = new MethodValidationPostProcessor();
            validation.setAdaptConstraintViolations(true);
            return validation;
        }

        @Bean
        @SuppressWarnings("unchecked")
        ValueModule suppliers() {
            return types -> types.convert(Supplier.class, String.class, it -> (String) it.get(), text -> () -> text);
        }

        /** It injects a client, which needs the node that runs it. */
        @Bean
        CallInterceptor carrier(@Fast Carrier plane) {
            return call -> {
                if (call.method().equals("context")) {
                    call.putBaggage("carrier", plane.name());
                }
            };
        }

        @Bean
        RequestInterceptor closedOnSundays() {
            return request -> {
                if (Objects.equals(request.arguments().stream().findFirst().orElse(0), 7)) {
                    throw new IllegalStateException("closed");
                }
            };
        }

        @Bean
        NodeCustomizer echo() {
            return node -> node.handler(
                    "echo", replica -> (RequestHandler<String, String>) (text, request) -> completedFuture(text));
        }
    }

    private static ConfigurableApplicationContext start(String... arguments) {
        return Applications.small(Carriers.class, Shop.class)
                .properties("swell.deployments.ship.handler-config.name=ship", "swell.values.copy-local=true")
                .run(arguments);
    }

    private static void assertMetadata(ConfigurableApplicationContext context) {
        Dispatch dispatch = context.getBean(Dispatch.class);
        assertThat(dispatch.names()).containsExactly("truck", "plane", "ship", "truck", "ship");
        assertThat(dispatch.all()).extracting(Carrier::name).containsExactly("plane", "truck", "ship");
        assertThat(context.getBeansOfType(Carrier.class).keySet()).containsExactly("ship", "plane", "lorry");
        assertThat(context.getBeansWithAnnotation(Fast.class)).containsExactly(Map.entry("plane", dispatch.fast()));
        assertThat(context.getBean("ship")).isSameAs(dispatch.client());
    }

    @Test
    void withoutSwellTheyArePlainBeans() {
        try (ConfigurableApplicationContext context = start("--swell.enabled=false")) {
            assertMetadata(context);
            assertThat(context.getBean("ship")).isInstanceOf(Ship.class);
            assertThat(context.getBeanNamesForType(Swell.class)).isEmpty();
        }
    }

    @Test
    void clientsTakeThePlaceOfTheBeansAndInstancesHaveAWholeLife() {
        try (ConfigurableApplicationContext context = start(
                "--swell.deployments.echo.replicas=1",
                "--swell.deployments.plane.replicas=1",
                "--swell.deployments.truck.replicas=1",
                "--swell.deployments.prices.replicas=2")) {
            Journal journal = context.getBean(Journal.class);
            Prices prices = context.getBean(Prices.class);
            Swell swell = context.getBean(Swell.class);
            assertMetadata(context);
            assertThat(context.getBean("ship")).isNotInstanceOf(Ship.class);
            assertThat(swell.handle("echo", String.class, String.class).call("hello"))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo("hello");
            assertAdviceAndInterceptors(prices);

            await().atMost(PATIENCE).until(() -> Collections.frequency(journal, "ready") == 2);
            assertThat(journal)
                    .hasSize(10)
                    .containsSubsequence("created prices", "started", "refreshed", "ran", "ready");
            journal.clear();
            context.publishEvent(new Changed(250));
            context.publishEvent(new Changed(-1));
            assertThat(journal).containsExactly("confirmed 250", "confirmed 250");
            assertThat(prices.cents(2, new Weight(1))).isEqualTo(500);
            assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks())
                    .hasSize(2);

            journal.clear();
            swell.leave(PATIENCE).toCompletableFuture().join();
            await().atMost(PATIENCE).until(() -> Collections.frequency(journal, "closed") == 2);
            context.publishEvent(new Changed(300));
            assertThat(journal).containsExactlyInAnyOrder("stopped", "closed", "stopped", "closed");
            assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks())
                    .isEmpty();
        }
    }

    private static void assertAdviceAndInterceptors(Prices prices) {
        assertThat(prices.label(() -> "sale")).isEqualTo("sale, advised 1");
        assertThatThrownBy(() -> prices.cents(7, new Weight(1))).hasMessage("closed");
        assertThatThrownBy(() -> prices.cents(-2, new Weight(0)))
                .isInstanceOfSatisfying(MethodValidationException.class, invalid -> {
                    assertThat(invalid.getValueResults().get(0).getArgument()).isEqualTo(-2);
                    assertThat(invalid.getBeanResults().get(0).getFieldErrors("grams"))
                            .hasSize(1);
                    assertThat(invalid.getAllErrors())
                            .allMatch(error ->
                                    Pattern.matches("Positive\\..*", Objects.requireNonNull(error.getCodes())[0]));
                });
        MDC.put("small", "a=b, ü");
        MDC.put("large", "x".repeat(10_000));
        try {
            assertThat(prices.context()).isEqualTo("a=b, ü null plane");
        } finally {
            MDC.clear();
        }
    }
}
