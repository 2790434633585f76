package com.example.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testkit.SwellTestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchTest {

    @Test
    void eachTenantFindsOnlyItsOwnFiles(@TempDir Path root) throws Exception {
        Files.writeString(Files.createDirectory(root.resolve("harbor")).resolve("log.txt"), "Calm.\n\nTides rise.\n");
        Files.writeString(Files.createDirectory(root.resolve("farm")).resolve("log.txt"), "Prices rise.\n");
        Config config = ConfigFactory.parseMap(Map.of("swell.deployments.search.handler-config.root", root.toString()))
                .withFallback(ConfigFactory.load());

        try (SwellTestKit kit =
                SwellTestKit.startTwoNodes(config, node -> node.service("search", Search.class, LuceneSearch::new))) {
            Search search = kit.client("search", Search.class);

            assertEquals(
                    new Search.Page<>(List.of(new Search.Hit("log.txt", 3, "Tides rise.")), 1),
                    search.find("harbor", "rising tide"));
            assertEquals(0, search.find("farm", "tide").total());
            assertThrows(Search.UnknownTenant.class, () -> search.find("..", "tide"));
        }
    }
}
