package com.example.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testkit.SwellTestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchTest {

    @Test
    void eachTenantFindsOnlyItsOwnFiles(@TempDir Path root) throws Exception {
        Files.writeString(Files.createDirectory(root.resolve("harbor")).resolve("log.txt"), "Calm.\n\nTides rise.\n");
        Files.writeString(Files.createDirectory(root.resolve("farm")).resolve("log.txt"), "Prices rise.\n");

        try (SwellTestKit kit = start(root)) {
            Search search = kit.client("search", Search.class);

            assertEquals(
                    new Search.Page<>(List.of(new Search.Hit("log.txt", 3, "Tides rise.")), 1),
                    search.find("harbor", "rising tide"));
            assertEquals(0, search.find("farm", "tide").total());
            assertThrows(Search.UnknownTenant.class, () -> search.find("..", "tide"));
        }
    }

    @Test
    void aStreamHasEveryHitOnce(@TempDir Path root) throws Exception {
        Files.writeString(Files.createDirectory(root.resolve("harbor")).resolve("log.txt"), "Tides rise.\n\n".repeat(750));

        try (SwellTestKit kit = start(root)) {
            Search search = kit.client("search", Search.class);

            assertEquals(
                    IntStream.range(0, 750).mapToObj(i -> 2 * i + 1).toList(),
                    read(search.findAll("harbor", "tide"), kit).stream().map(Search.Hit::line).toList());
            assertEquals(List.of(), read(search.findAll("harbor", "storm"), kit));
            Flow.Publisher<Search.Hit> unknown = search.findAll("..", "tide");
            assertInstanceOf(
                    Search.UnknownTenant.class,
                    assertThrows(ExecutionException.class, () -> read(unknown, kit)).getCause());
        }
    }

    private static SwellTestKit start(Path root) {
        Config config = ConfigFactory.parseMap(Map.of("swell.deployments.search.handler-config.root", root.toString()))
                .withFallback(ConfigFactory.load());
        return SwellTestKit.startTwoNodes(config, node -> node.service("search", Search.class, LuceneSearch::new));
    }

    private static List<Search.Hit> read(Flow.Publisher<Search.Hit> hits, SwellTestKit kit) throws Exception {
        return JavaFlowSupport.Source.fromPublisher(hits)
                .runWith(Sink.<Search.Hit>seq(), kit.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }
}
