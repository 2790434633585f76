package io.swell.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** The work that plain beans begin by themselves, in an application with a node pool. */
class AddedJvmsTest {

    private static final String[] IN_POOL = {"swell.replica-host.pool=general", "swell.replica-host.node-id=one"};
    private static final String[] WITH_POOL = {
        "swell.node-pools.general.provider=external", "swell.node-pools.general.max-nodes=1"
    };

    static class Billing {
        @Scheduled(cron = "0 0 2 * * *")
        void bill() {}

        @EventListener
        void greet(ApplicationReadyEvent ready) {}

        @EventListener
        void note(String ordinaryEvent) {}

        @RabbitListener(queues = "payments")
        void book(String payment) {}

        @Bean
        ApplicationRunner imports(AtomicInteger runs) {
            return _ -> runs.incrementAndGet();
        }
    }

    @OutsidePools
    static class BillingOnce extends Billing {}

    private static int runsOf(Class<?> application, String[] role, String... arguments) {
        AtomicInteger runs = new AtomicInteger();
        Applications.small(application)
                .initializers(context -> context.getBeanFactory().registerSingleton("runs", runs))
                .properties(role)
                .run(arguments)
                .close();
        return runs.get();
    }

    @Test
    void workThatAPoolWouldRepeatIsRefused() {
        for (String[] role : List.of(WITH_POOL, IN_POOL)) {
            assertThatThrownBy(() -> runsOf(Billing.class, role))
                    .rootCause()
                    .hasMessageContainingAll(
                            "@OutsidePools",
                            "swell.spring.work-in-every-jvm=true",
                            "Billing.bill: @Scheduled",
                            "Billing.greet: a listener for the application's start",
                            "Billing.book: @RabbitListener",
                            "imports: a runner")
                    .hasMessageNotContaining("note");
        }
    }

    @Test
    void aBeanOutsidePoolsRunsOnlyThere() {
        assertThat(runsOf(BillingOnce.class, WITH_POOL)).isOne();
        assertThat(runsOf(BillingOnce.class, IN_POOL)).isZero();
    }

    @Test
    void theApplicationMayAllowItsWorkEverywhere() {
        assertThat(runsOf(Billing.class, IN_POOL, "--swell.spring.work-in-every-jvm=true"))
                .isOne();
    }
}
