package io.swell.kafka;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ManualPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippingWorkerIT {

    @Test
    void theManualsProgramRunsAJob(@TempDir Path folder) throws Exception {
        ManualPage page = new ManualPage("queues.md");

        try (Topic.Cluster kafka = Topic.Cluster.start(Files.createDirectory(folder.resolve("broker")))) {
            new Topic(kafka, "parcels").create(1).add(0, "parcel-17");

            try (ForkedJvm worker = page.start(
                    folder, "shipping", ShippingWorker.class, kafka.broker().address())) {
                worker.awaitLine(page.block("", "shipped").strip(), Duration.ofMinutes(2));
            }
        }
    }
}
