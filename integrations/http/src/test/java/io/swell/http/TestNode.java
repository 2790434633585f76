package io.swell.http;

import static org.awaitility.Awaitility.await;

import com.acme.Shop;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.node.NodeMain;
import io.swell.node.services.HttpEndpoint;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;

/** A node whose deployments are all a {@link Shop}. That of the name {@code broken} cannot start. */
record TestNode(Swell swell, MeterRegistry meters) implements AutoCloseable {

    static Config config(String more) {
        return ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                swell.cluster.private-network = true
                akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
                akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
                swell.replica-host.resources { cpu = 100, memory = 1TiB }
                swell.http { enabled = true, port = 0 }
                swell.deployments.shop { http = true, max-ongoing-requests = 64 }
                """ + more);
    }

    static TestNode start(String more) {
        Config config = config(more);
        MeterRegistry meters = new SimpleMeterRegistry();
        NodeBuilder node = Swell.node(config).metrics(meters);
        config.getObject("swell.deployments")
                .keySet()
                .forEach(name -> node.service(name, Shop.class, replica -> shop(name)));
        return new TestNode(node.start(), meters);
    }

    private static Shop shop(String deployment) {
        if (deployment.equals("broken")) {
            throw new IllegalStateException("cannot connect with password=secret");
        }
        return new Shop.Local();
    }

    static void check(String more) {
        HttpEndpoint.check(NodeMain.withDefaults(config(more)));
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(45))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    URI url() {
        return swell.http().orElseThrow();
    }

    Client connect() throws IOException {
        return new Client(url());
    }

    Client.Response post(String path, String body, String... headers) throws IOException {
        return ask(Client.request(path, body, headers));
    }

    Client.Response ask(String request) throws IOException {
        try (Client client = connect()) {
            return client.send(request).read();
        }
    }

    double gauge(String name) {
        return meters.get("swell.http." + name).gauge().value();
    }

    @Override
    public void close() {
        swell.close();
    }
}
