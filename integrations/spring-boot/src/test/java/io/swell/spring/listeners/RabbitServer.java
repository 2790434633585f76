package io.swell.spring.listeners;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swell.spring.SwellDeployment;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.ContainerCustomizer;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** RabbitMQ from Debian's package, or the start script that {@code RABBITMQ_SERVER} names. Nobody may read the queue {@code secret}. */
final class RabbitServer implements TestBroker {

    private static final String PROGRAM =
            System.getenv().getOrDefault("RABBITMQ_SERVER", "/usr/lib/rabbitmq/bin/rabbitmq-server");

    /** One scheduler, without busy waiting. */
    private static final String ERLANG =
            "+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}";

    private final List<Integer> ports = FreePorts.several(3);
    private final List<Process> processes = new ArrayList<>();
    private final CachingConnectionFactory connection = new CachingConnectionFactory("127.0.0.1", ports.get(0));
    private final RabbitAdmin admin = new RabbitAdmin(connection);

    RabbitServer(Path home) throws IOException {
        assumeInstalled();
        Path settings = Files.writeString(
                home.resolve("rabbitmq.conf"),
                """
                listeners.tcp.1 = 127.0.0.1:%d
                default_permissions.configure = .*
                default_permissions.read = ^(?!secret).*
                default_permissions.write = ^(?!secret).*
                """
                        .formatted(ports.get(0)));
        ProcessBuilder server = new ProcessBuilder(PROGRAM);
        Map<String, String> variables = server.environment();
        variables.put("HOME", home.toString());
        variables.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        variables.put("ERL_EPMD_PORT", "" + ports.get(1));
        variables.put("RABBITMQ_DIST_PORT", "" + ports.get(2));
        variables.put("RABBITMQ_NODENAME", "test@localhost");
        variables.put("RABBITMQ_CONFIG_FILE", settings.toString());
        variables.put("RABBITMQ_MNESIA_BASE", home + "/data");
        variables.put("RABBITMQ_LOG_BASE", home + "/log");
        variables.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                Files.writeString(home.resolve("plugins"), "[].").toString());
        variables.put("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG);
        // Erlang would start this daemon by itself, and leave it running.
        start(new ProcessBuilder("epmd", "-address", "127.0.0.1", "-port", "" + ports.get(1)), ports.get(1), home);
        start(server, ports.get(0), home);
    }

    static void assumeInstalled() {
        assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "install rabbitmq-server");
    }

    private void start(ProcessBuilder command, int port, Path home) throws IOException {
        Path log = home.resolve(port + ".out");
        Process process = command.directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        try {
            TestBroker.await()
                    .failFast(() -> !process.isAlive())
                    .ignoreExceptions()
                    .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        } catch (RuntimeException e) {
            kill();
            throw new IOException(command.command() + " did not start: " + Files.readString(log), e);
        }
    }

    @Override
    public List<String> properties() {
        return List.of(
                "spring.rabbitmq.host=127.0.0.1",
                "spring.rabbitmq.port=" + ports.get(0),
                "spring.rabbitmq.listener.simple.default-requeue-rejected=false");
    }

    @Override
    public void create(String queue) {
        admin.declareQueue(QueueBuilder.durable(queue + "-dead").build());
        admin.declareQueue(
                queue.equals("secret")
                        ? QueueBuilder.durable(queue).build()
                        : QueueBuilder.durable(queue)
                                .deadLetterExchange("")
                                .deadLetterRoutingKey(queue + "-dead")
                                .build());
    }

    @Override
    public void delete(String queue) {
        admin.deleteQueue(queue);
    }

    @Override
    public void send(String queue, List<String> messages) {
        messages.forEach(message -> admin.getRabbitTemplate().convertAndSend(queue, message));
    }

    @Override
    public void kill() {
        connection.destroy();
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
        processes.clear();
    }

    @Override
    public Class<?> application() {
        return Application.class;
    }

    @Import(BootSupport.class)
    static class Setup {

        /** A lambda would not link with Spring AMQP 4.1, where the parameter has another type. */
        @Bean
        @SuppressWarnings("unchecked")
        ContainerCustomizer<SimpleMessageListenerContainer> containers(Work work) {
            return ProxyFactory.getProxy(ContainerCustomizer.class, (MethodInterceptor) call -> {
                var container = (SimpleMessageListenerContainer) call.getArguments()[0];
                container.setShutdownTimeout(100);
                container.setErrorHandler(work::handled);
                return null;
            });
        }
    }

    @Import(Setup.class)
    static class Application {

        private final Work work;

        Application(Work work) {
            this.work = work;
        }

        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}", concurrency = "2")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }
}
