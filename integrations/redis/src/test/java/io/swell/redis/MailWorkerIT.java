package io.swell.redis;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.ManualPage;
import io.swell.testsupport.RedisServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.StreamEntryID;

@EnabledIf(value = "io.swell.testsupport.RedisServer#isInstalled", disabledReason = "redis-server is not installed")
class MailWorkerIT {

    @Test
    void theManualsProgramRunsAJob(@TempDir Path folder) throws Exception {
        ManualPage page = new ManualPage("queues.md");
        RedisServer server = new RedisServer();
        String url = "redis://127.0.0.1:" + server.port();

        try (RedisClient redis = RedisClient.create(url);
                ForkedJvm worker = page.start(folder, "mail", MailWorker.class, url)) {
            redis.xadd("mails", StreamEntryID.NEW_ENTRY, Map.of("to", "info@example.com"));

            worker.awaitLine(page.block("", "sent a mail").strip(), Duration.ofMinutes(2));
        } finally {
            server.kill();
        }
    }
}
