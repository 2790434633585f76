package io.swell.spring.servers;

import com.zaxxer.hikari.HikariDataSource;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.apache.coyote.AbstractProtocol;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.webflux.autoconfigure.HttpHandlerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/** Applications whose pools are too small. Where code sets a size, the properties {@code code.*} stand for an edit of that code. */
final class SmallPools {

    static final int SIZE = 4;

    private SmallPools() {}

    private static int inCode(Environment edits, String setting) {
        return edits.getProperty("code." + setting, Integer.class, SIZE);
    }

    /** What a request does while it has its thread or connection. It takes half a second, and longer while the gate is closed. */
    static class Work {

        final AtomicInteger begun = new AtomicInteger();
        volatile CompletableFuture<String> gate = CompletableFuture.completedFuture("done");

        CompletableFuture<String> begin() {
            begun.incrementAndGet();
            return gate.thenApplyAsync(
                    done -> done, CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, Runnable::run));
        }
    }

    @RestController
    record BlockingPages(Work work, BeanFactory beans) {

        @GetMapping("/thread")
        String thread() {
            return work.begin().join();
        }

        @GetMapping("/jdbc/{bean}")
        String jdbc(@PathVariable("bean") String bean) throws SQLException {
            try (Connection connection = beans.getBean(bean, DataSource.class).getConnection()) {
                return connection.getMetaData().getURL() + thread();
            }
        }

        @GetMapping("/task/{bean}")
        CompletableFuture<String> task(@PathVariable("bean") String bean) {
            return beans.getBean(bean, ThreadPoolTaskExecutor.class).submitCompletable(this::thread);
        }
    }

    /** Spring Boot's pools. A library for tracing wraps the data source. */
    @Import({SpringMvcIT.Tomcat.class, Work.class, BlockingPages.class})
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        TaskExecutionAutoConfiguration.class,
        ConfigurationPropertiesAutoConfiguration.class
    })
    static class OfBoot {

        @Bean
        static BeanPostProcessor tracing() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof DataSource source ? new DelegatingDataSource(source) : bean;
                }
            };
        }
    }

    @Import({SpringMvcIT.Tomcat.class, Work.class, BlockingPages.class})
    @ImportAutoConfiguration(ConfigurationPropertiesAutoConfiguration.class)
    static class OfItsOwn {

        private static HikariDataSource pool(String name, int size) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + name);
            pool.setPoolName(name);
            pool.setMaximumPoolSize(size);
            return pool;
        }

        @Bean
        @ConfigurationProperties("app.orders")
        DataSource orders() {
            return pool("orders", SIZE);
        }

        /** The keys reach only the proxy. */
        @Bean
        @ConfigurationProperties("spring.datasource.hikari")
        DataSource reports(Environment edits) {
            return new LazyConnectionDataSourceProxy(pool("reports", inCode(edits, "maximumPoolSize")));
        }

        @Bean
        @ConfigurationProperties("app.mail")
        ThreadPoolTaskExecutor mail() {
            return new ThreadPoolTaskExecutor();
        }

        /** It runs already when Spring binds the keys. */
        @Bean
        @ConfigurationProperties("app.print")
        ThreadPoolTaskExecutor print(Environment edits) {
            ThreadPoolTaskExecutor executor = audit(edits);
            executor.initialize();
            return executor;
        }

        @Bean
        ThreadPoolTaskExecutor audit(Environment edits) {
            ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
            executor.setCorePoolSize(inCode(edits, "corePoolSize"));
            executor.setMaxPoolSize(inCode(edits, "maxPoolSize"));
            return executor;
        }
    }

    @Import({SpringMvcIT.Tomcat.class, Work.class, BlockingPages.class})
    static class OwnThreads {

        @Bean
        WebServerFactoryCustomizer<TomcatServletWebServerFactory> threads(Environment edits) {
            return factory -> factory.addConnectorCustomizers(connector ->
                    ((AbstractProtocol<?>) connector.getProtocolHandler()).setMaxThreads(inCode(edits, "maxThreads")));
        }
    }

    @RestController
    record ReactivePages(Work work, ConnectionFactory database, WebClient client) {

        @GetMapping("/r2dbc")
        Mono<String> r2dbc() {
            return Mono.usingWhen(database.create(), connection -> partner(), connection -> connection.close());
        }

        @GetMapping("/client")
        Mono<String> relay(ServerHttpRequest request) {
            return client.get()
                    .uri(request.getURI().resolve("/actuator/partner"))
                    .retrieve()
                    .bodyToMono(String.class);
        }

        /** This path is no load. */
        @GetMapping("/actuator/partner")
        Mono<String> partner() {
            return Mono.fromFuture(work::begin);
        }
    }

    @Import({Work.class, ReactivePages.class, OwnNetty.class})
    @ImportAutoConfiguration({
        NettyReactiveWebServerAutoConfiguration.class,
        HttpHandlerAutoConfiguration.class,
        WebFluxAutoConfiguration.class,
        R2dbcAutoConfiguration.class
    })
    static class Reactive {

        @Bean(destroyMethod = "dispose")
        ConnectionProvider connections(Environment edits) {
            return ConnectionProvider.builder("partner")
                    .maxConnections(inCode(edits, "maxConnections"))
                    .pendingAcquireMaxCount(-1)
                    .build();
        }

        @Bean
        WebClient client(ConnectionProvider connections) {
            return WebClient.builder()
                    .clientConnector(new ReactorClientHttpConnector(HttpClient.create(connections)))
                    .build();
        }
    }

    @Import(Reactive.class)
    static class OwnR2dbc {

        @Bean(destroyMethod = "dispose")
        ConnectionPool connectionFactory(Environment edits) {
            return new ConnectionPool(
                    ConnectionPoolConfiguration.builder(ConnectionFactories.get("r2dbc:h2:mem:///own"))
                            .initialSize(1)
                            .maxSize(inCode(edits, "maxSize"))
                            .build());
        }
    }
}
