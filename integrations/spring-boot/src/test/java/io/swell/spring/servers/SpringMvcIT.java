package io.swell.spring.servers;

import static io.swell.spring.servers.RunningShop.PATIENCE;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.web.embedded.EmbeddedWebServerFactoryCustomizerAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.DispatcherServletAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.boot.autoconfigure.websocket.servlet.WebSocketServletAutoConfiguration;
import org.springframework.boot.web.servlet.context.ServletWebServerInitializedEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tomcat with four threads, and HikariCP with one connection. */
class SpringMvcIT extends WebServerChecks {

    @ImportAutoConfiguration({
        ServletWebServerFactoryAutoConfiguration.class,
        EmbeddedWebServerFactoryCustomizerAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
        WebMvcAutoConfiguration.class,
        WebSocketServletAutoConfiguration.class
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

        @EventListener
        void addChat(ServletWebServerInitializedEvent started) throws DeploymentException {
            if (started.getApplicationContext().getServletContext().getAttribute(ServerContainer.class.getName())
                    instanceof ServerContainer sockets) {
                sockets.addEndpoint(Chat.class);
            }
        }
    }

    @RestController
    static class Stock {
        final Semaphore answers = new Semaphore(0);
        private final HikariDataSource database;

        Stock(HikariDataSource database) {
            this.database = database;
        }

        @GetMapping("/stock")
        String stock() throws SQLException, InterruptedException {
            try (Connection connection = database.getConnection()) {
                answers.acquire();
                return connection.getCatalog();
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
        shop.context.getBean(Stock.class).answers.release(7);

        assertThat(responses).allMatch(response -> response.join().statusCode() == 200);
        await().atMost(PATIENCE).until(() -> shop.counted("swell.requests.late") >= late + 6);
        MeterRegistry meters = shop.context.getBean(MeterRegistry.class);
        assertThat(meters.get("hikaricp.connections.acquire").timer().count()).isGreaterThanOrEqualTo(7);
        assertThat(meters.get("hikaricp.connections.max").gauge().value()).isOne();
    }
}
