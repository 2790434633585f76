package com.acme.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.testkit.SwellTestKit;
import io.swell.worker.QueueWorker;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The example of docs/services/services.md#test-a-worker. */
class ResizeTest {

    static void resize(String file) {
        if (!file.endsWith(".png")) {
            throw new IllegalArgumentException("not an image");
        }
    }

    @Test
    void failsOnlyTheJobsThatAreNotImages() throws Exception {
        Config config = ConfigFactory.parseString("swell.deployments.resize.max-ongoing-requests = 1");
        ListQueue queue = new ListQueue();
        queue.waiting.addAll(List.of("cat.png", "notes.txt"));

        SwellTestKit kit = SwellTestKit.start(
                config, node -> node.worker("resize", replica -> QueueWorker.of(queue, ResizeTest::resize)));
        try (kit) {
            assertEquals("cat.png is done", queue.outcomes.poll(1, TimeUnit.MINUTES));
            assertEquals("notes.txt failed: not an image", queue.outcomes.poll(1, TimeUnit.MINUTES));
        }
    }
}
