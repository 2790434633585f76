package io.swell.postgres;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ManualPage;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageWorkerIT extends WithPostgres {

    @Test
    void theManualsProgramRunsTheJobThatTheManualAdds(@TempDir Path folder) throws Exception {
        ManualPage page = new ManualPage("queues.md");
        sql(page.block("sql", "CREATE TABLE") + page.block("sql", "INSERT"));

        try (ForkedJvm worker = page.start(folder, "resize", ImageWorker.class, server.url())) {
            worker.awaitLine(page.block("", "job 1").strip(), Duration.ofMinutes(2));
        }
    }
}
