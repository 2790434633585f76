package com.example.thumbnails;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.zaxxer.hikari.HikariDataSource;
import io.swell.Swell;
import io.swell.postgres.PostgresQueue;
import io.swell.worker.QueueWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** Makes thumbnails of the images in a table, with as many replicas as the backlog needs. */
public final class Thumbnails {

    private Thumbnails() {}

    public static void main(String[] arguments) throws IOException, SQLException {
        if (arguments.length < 1 || arguments.length > 2) {
            System.err.println("usage: java -jar thumbnails.jar JDBC_URL [FOLDER_OF_IMAGES]");
            System.exit(2);
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(arguments[0]);
        pool.setConnectionTimeout(5_000);
        Images images = new Images(pool);
        images.createTable();
        if (arguments.length == 2) {
            images.addAll(Path.of(arguments[1]));
        }

        Swell.node(ActorSystem.create(Behaviors.empty(), "thumbnails"))
                .worker(
                        "thumbnails",
                        replica -> QueueWorker.of(new PostgresQueue(pool, "images").withColumns("original"), images::makeThumbnail))
                .start();
    }
}
