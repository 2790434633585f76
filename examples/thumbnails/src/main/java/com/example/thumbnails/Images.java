package com.example.thumbnails;

import io.swell.postgres.PostgresQueue;
import java.awt.Graphics2D;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.imageio.ImageIO;
import javax.sql.DataSource;

/** The table of images, which is also the queue. */
record Images(DataSource database) {

    /** Pixels of a thumbnail's longer side. */
    private static final double SIZE = 200;

    private static final String TABLE =
            """
            CREATE TABLE IF NOT EXISTS images (
              id        bigserial PRIMARY KEY,
              run_at    timestamptz NOT NULL DEFAULT now(),
              attempts  int NOT NULL DEFAULT 0,
              done_at   timestamptz,
              error     text,
              original  bytea NOT NULL,
              thumbnail bytea);
            CREATE INDEX IF NOT EXISTS images_due ON images (run_at, id) WHERE done_at IS NULL;
            CREATE OR REPLACE FUNCTION swell_wake() RETURNS trigger LANGUAGE plpgsql
              AS $$ BEGIN PERFORM pg_notify('swell', TG_TABLE_NAME); RETURN NULL; END $$;
            DROP TRIGGER IF EXISTS swell_wake ON images;
            CREATE TRIGGER swell_wake AFTER INSERT ON images EXECUTE FUNCTION swell_wake()
            """;

    void createTable() throws SQLException {
        update(TABLE);
    }

    void addAll(Path folder) throws IOException, SQLException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.{jpg,jpeg,png,JPG,JPEG,PNG}")) {
            for (Path file : files) {
                update("INSERT INTO images (original) VALUES (?)", (Object) Files.readAllBytes(file));
            }
        }
    }

    /** Does no harm if it runs twice. */
    void makeThumbnail(PostgresQueue.Job job) throws IOException, SQLException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(job.get("original", byte[].class)));
        if (image == null) {
            throw new IOException("row " + job.id() + " has no image");
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(shrink(image), "png", png);
        update("UPDATE images SET thumbnail = ? WHERE id = ?", png.toByteArray(), job.id());
    }

    private static BufferedImage shrink(BufferedImage image) {
        double factor = Math.min(1, SIZE / Math.max(image.getWidth(), image.getHeight()));
        int width = (int) Math.max(1, Math.round(image.getWidth() * factor));
        int height = (int) Math.max(1, Math.round(image.getHeight() * factor));
        BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        Graphics2D canvas = small.createGraphics();
        canvas.drawImage(image.getScaledInstance(width, height, Image.SCALE_AREA_AVERAGING), 0, 0, null);
        canvas.dispose();
        return small;
    }

    private void update(String sql, Object... parameters) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }
}
