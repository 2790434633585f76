package io.swell.spring.servers;

import static io.swell.spring.servers.RunningShop.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.swell.Swell;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The application and a process of its pool, behind one port. */
class SharedPortIT {

    @Import({SpringMvcIT.Tomcat.class, RunningShop.WithSwell.class})
    @RestController
    public static class Shop {

        public static void main(String[] arguments) {
            SpringApplication.run(Shop.class, arguments);
        }

        @GetMapping("/process")
        String process() {
            return Long.toString(ProcessHandle.current().pid());
        }
    }

    private final int port = FreePorts.one();

    private long answeringProcess() throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + "/process").toURL().openConnection();
        connection.setReadTimeout((int) PATIENCE.toMillis());
        try {
            return Long.parseLong(new String(connection.getInputStream().readAllBytes(), UTF_8));
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void aSecondReplicaIsASecondProcessThatComesAndGoesWithoutAFailedRequest() throws IOException {
        long own = ProcessHandle.current().pid();
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .main(Shop.class)
                .registerShutdownHook(false)
                .run(
                        "--spring.profiles.active=shop,laptop",
                        "--server.port=" + port,
                        "--swell.node-pools.local.keep-empty=0s",
                        "--swell.node-pools.local.poll-interval=200ms",
                        "--swell.replica-host.max-warm-up=0s")) {
            Swell swell = context.getBean(Swell.class);
            assertThat(answeringProcess()).isEqualTo(own);

            swell.orders()
                    .scale("shop", 2, Optional.empty())
                    .toCompletableFuture()
                    .join();
            long other = await().atMost(PATIENCE).until(this::answeringProcess, process -> process != own);
            swell.orders()
                    .scale("shop", 1, Optional.empty())
                    .toCompletableFuture()
                    .join();

            await().atMost(PATIENCE)
                    .until(() ->
                            answeringProcess() == own && ProcessHandle.of(other).isEmpty());
        }
    }
}
