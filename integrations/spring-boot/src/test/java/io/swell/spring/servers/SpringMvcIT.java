package io.swell.spring.servers;

import static io.swell.spring.servers.RunningShop.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.OnMessage;
import jakarta.websocket.server.ServerContainer;
import jakarta.websocket.server.ServerEndpoint;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.servlet.context.ServletWebServerInitializedEvent;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tomcat with four threads, and HikariCP with one connection. */
class SpringMvcIT extends WebServerChecks {

    @ImportAutoConfiguration({
        TomcatServletWebServerAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
        WebMvcAutoConfiguration.class
    })
    static class Tomcat {}

    @ServerEndpoint("/chat")
    public static class Chat {
        @OnMessage
        public String echo(String message) {
            return message;
        }
    }

    @Import({Tomcat.class, Books.class, Stock.class})
    static class Application {

        @Bean
        HikariDataSource database(MeterRegistry meters) throws SQLException {
            HikariDataSource database = new HikariDataSource();
            database.setJdbcUrl("jdbc:h2:mem:stock");
            database.setMaximumPoolSize(1);
            database.setConnectionTimeout(PATIENCE.toMillis());
            database.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(meters));
            database.getConnection().close();
            return database;
        }

        @Bean
        ThreadPoolTaskExecutor jobs() {
            ThreadPoolTaskExecutor jobs = new ThreadPoolTaskExecutor();
            jobs.setTaskDecorator(task -> () -> {
                Thread.currentThread().setName("decorated");
                task.run();
            });
            return jobs;
        }

        @EventListener
        void addChat(ServletWebServerInitializedEvent started) throws DeploymentException {
            if (requireNonNull(started.getApplicationContext().getServletContext())
                            .getAttribute(ServerContainer.class.getName())
                    instanceof ServerContainer sockets) {
                sockets.addEndpoint(Chat.class);
            }
        }
    }

    @RestController
    static class Stock {
        final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
        private final Semaphore partner = new Semaphore(1);
        private final ThreadPoolTaskExecutor jobs;
        private final HikariDataSource database;

        Stock(HikariDataSource database, ThreadPoolTaskExecutor jobs) {
            this.jobs = jobs;
            this.database = database;
        }

        void answer(int requests) {
            answers.addAll(Collections.nCopies(requests, ""));
        }

        @GetMapping("/job")
        CompletableFuture<String> job() {
            return jobs.submitCompletable(
                    () -> answers.take() + Thread.currentThread().getName());
        }

        @GetMapping("/joined")
        String joined() {
            return job().join();
        }

        @GetMapping("/partner")
        String partner() throws InterruptedException {
            partner.acquire();
            try {
                return answers.take();
            } finally {
                partner.release();
            }
        }

        @GetMapping("/stock")
        String stock() throws SQLException, InterruptedException {
            try (Connection connection = database.getConnection()) {
                return answers.take() + connection.getCatalog();
            }
        }
    }

    @Override
    RunningShop start(String... arguments) {
        return new RunningShop(
                Application.class,
                WebApplicationType.SERVLET,
                Stream.concat(
                                Stream.of(arguments),
                                Stream.of("--server.tomcat.threads.max=4", "--server.tomcat.threads.min-spare=4"))
                        .toArray(String[]::new));
    }

    @Test
    void requestsWaitForAConnectionAndInTomcatsQueue() {
        double late = shop.counted("swell.requests.late");
        List<CompletableFuture<HttpResponse<String>>> responses =
                Stream.generate(() -> shop.get("/stock")).limit(7).toList();

        shop.awaitLoad(7, 6);
        shop.context.getBean(Stock.class).answer(7);

        assertThat(responses).allMatch(response -> response.join().statusCode() == 200);
        await().atMost(PATIENCE).until(() -> shop.counted("swell.requests.late") >= late + 6);
        MeterRegistry meters = shop.context.getBean(MeterRegistry.class);
        assertThat(meters.get("hikaricp.connections.acquire").timer().count()).isGreaterThanOrEqualTo(7);
        assertThat(meters.get("hikaricp.connections.max").gauge().value()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"/job, decorated", "/joined, decorated", "/partner, ''"})
    void requestsWaitForSpringsExecutorAndAtOtherPools(String path, String body) {
        double late = shop.counted("swell.requests.late");
        List<CompletableFuture<HttpResponse<String>>> responses =
                Stream.generate(() -> shop.get(path)).limit(3).toList();

        shop.awaitLoad(3, 2);
        shop.context.getBean(Stock.class).answer(3);

        assertThat(responses).allMatch(response -> response.join().body().equals(body));
        await().atMost(PATIENCE).until(() -> shop.counted("swell.requests.late") >= late + 2);
    }

    @Test
    void requestsThatWaitForTheirTurnLeaveAThreadForThoseThatRun() {
        try (RunningShop limited =
                start("--spring.profiles.active=shop", "--swell.deployments.shop.max-ongoing-requests=1")) {
            List<CompletableFuture<HttpResponse<String>>> responses =
                    Stream.generate(() -> limited.get("/job")).limit(9).toList();

            limited.awaitLoad(9, 8);
            limited.context.getBean(Stock.class).answer(9);

            assertThat(responses).allMatch(response -> response.join().statusCode() == 200);
        }
    }
}
