package io.swell.spring.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.OfPool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.apache.coyote.AbstractProtocol;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.web.embedded.tomcat.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Starts an application, sets what Swell would advise for each of its pools, and starts it again. */
class AdvisedSizesIT {

    private static final int ADVISED = 25;

    /** Spring Boot's pools. A library for tracing wraps the data source. */
    @Import(SpringMvcIT.Tomcat.class)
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

    @Import(SpringMvcIT.Tomcat.class)
    @ImportAutoConfiguration(ConfigurationPropertiesAutoConfiguration.class)
    static class OfItsOwn {

        private static HikariDataSource pool(String name) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + name);
            pool.setPoolName(name);
            return pool;
        }

        @Bean
        @ConfigurationProperties("app.orders")
        DataSource orders() {
            return pool("orders");
        }

        /** The keys reach only the proxy. */
        @Bean
        @ConfigurationProperties("spring.datasource.hikari")
        DataSource reports() {
            return new LazyConnectionDataSourceProxy(pool("reports"));
        }

        @Bean
        @ConfigurationProperties("app.mail")
        ThreadPoolTaskExecutor mail() {
            ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
            executor.setMaxPoolSize(16);
            return executor;
        }

        @Bean
        ThreadPoolTaskExecutor audit() {
            return new ThreadPoolTaskExecutor();
        }

        @Bean
        WebServerFactoryCustomizer<TomcatServletWebServerFactory> twelveThreads() {
            return factory -> factory.addConnectorCustomizers(
                    connector -> ((AbstractProtocol<?>) connector.getProtocolHandler()).setMaxThreads(12));
        }
    }

    @Test
    void springBootsKeysTakeEffectBesideAMaximumAndAProxy() throws SQLException {
        Map<String, Integer> sizes =
                afterAdvice(OfBoot.class, 3, "server.tomcat.threads.max=12", "spring.task.execution.pool.max-size=16");

        assertThat(sizes)
                .isEqualTo(Map.of(
                        "spring.datasource.hikari.maximum-pool-size",
                        ADVISED,
                        "spring.task.execution.pool.core-size",
                        ADVISED,
                        "server.tomcat.threads.max",
                        ADVISED));
    }

    @Test
    void onlyKeysThatReachAnApplicationsOwnPoolsAreNamed() throws SQLException {
        assertThat(afterAdvice(OfItsOwn.class, 5))
                .isEqualTo(Map.of(
                        "app.orders.maximum-pool-size",
                        ADVISED,
                        "app.mail.core-pool-size",
                        ADVISED,
                        "maximumPoolSize of reports",
                        10,
                        "corePoolSize of the bean audit",
                        1,
                        "maxThreads of Tomcat's executor",
                        12));
    }

    /** The sizes of the pools, by their keys. */
    private static Map<String, Integer> afterAdvice(Class<?> application, int pools, String... settings)
            throws SQLException {
        Map<String, String> all = new HashMap<>();
        List.of(settings)
                .forEach(each -> all.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1)));
        reported(application, pools, all).forEach(pool -> all.putAll(pool.settingsFor(ADVISED)));
        all.keySet().removeIf(description -> description.contains(" "));
        return reported(application, pools, all).stream().collect(Collectors.toMap(OfPool::key, OfPool::size));
    }

    private static List<OfPool> reported(Class<?> application, int pools, Map<String, String> settings)
            throws SQLException {
        List<String> arguments =
                new ArrayList<>(List.of("--spring.profiles.active=shop", "--spring.autoconfigure.exclude="));
        settings.forEach((key, value) -> arguments.add("--" + key + "=" + value));
        try (RunningShop shop =
                new RunningShop(application, WebApplicationType.SERVLET, arguments.toArray(String[]::new))) {
            shop.context.getBeansOfType(ThreadPoolTaskExecutor.class); // Spring Boot's is lazy
            for (DataSource source :
                    shop.context.getBeansOfType(DataSource.class).values()) {
                try (var connection = source.getConnection()) {
                    connection.getMetaData();
                }
            }
            AtomicReference<List<OfPool>> latest = new AtomicReference<>(List.of());
            ActorRef<PoolReading> listener = shop.swell
                    .currentSystem()
                    .systemActorOf(
                            Behaviors.receiveMessage(reading -> {
                                latest.set(reading.pools());
                                return Behaviors.same();
                            }),
                            "pool-readings",
                            Props.empty());
            shop.swell.currentSystem().eventStream().tell(new EventStream.Subscribe<>(PoolReading.class, listener));
            return await().atMost(RunningShop.PATIENCE)
                    .until(
                            () -> {
                                shop.get("/").join();
                                return latest.get();
                            },
                            found -> found.size() == pools);
        }
    }
}
