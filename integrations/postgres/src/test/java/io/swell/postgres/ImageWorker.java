package io.swell.postgres;

import com.zaxxer.hikari.HikariDataSource;
import io.swell.Swell;
import io.swell.worker.QueueWorker;

/** The program of docs/workers/queues.md#a-worker-on-postgresql. */
public class ImageWorker {

    public static void main(String[] args) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(args[0]);

        Swell.node()
                .worker("resize", replica -> {
                    PostgresQueue queue = new PostgresQueue(pool, "images").withColumns("file_name");
                    return QueueWorker.of(queue, ImageWorker::resize);
                })
                .start();
    }

    static void resize(PostgresQueue.Job job) {
        System.out.println("job " + job.id() + ": resized " + job.get("file_name", String.class));
    }
}
