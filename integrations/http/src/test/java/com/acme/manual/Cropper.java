package com.acme.manual;

import io.swell.Swell;
import io.swell.replica.Emitter;
import io.swell.service.Expected;
import io.swell.value.Blob;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.imageio.ImageIO;

/** The program of docs/calls/http-files.md. */
@SuppressWarnings("PrivateConstructorForUtilityClass")
public class Cropper {

    public interface Images {
        @Expected(type = IllegalArgumentException.class, status = 400)
        Blob crop(Blob image, int size) throws IOException;
    }

    public static Blob crop(Blob image, int size) throws IOException {
        BufferedImage pixels = ImageIO.read(new ByteArrayInputStream(image.bytes()));
        if (pixels == null || size < 1 || size > Math.min(pixels.getWidth(), pixels.getHeight())) {
            throw new IllegalArgumentException("that is no image of at least " + size + " pixels");
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(pixels.getSubimage(0, 0, size, size), "png", png);
        return Blob.of(png.toByteArray(), "image/png").named("cropped.png");
    }

    public interface Backups {
        Stream<Blob> latest();
    }

    public record OnDisk(Path file) implements Backups {
        @Override
        public Stream<Blob> latest() {
            return Emitter.stream(out -> {
                try (InputStream in = Files.newInputStream(file)) {
                    for (byte[] piece = in.readNBytes(256 * 1024);
                            piece.length > 0;
                            piece = in.readNBytes(256 * 1024)) {
                        out.emit(Blob.of(piece, "application/zip").named("backup.zip"));
                    }
                }
            });
        }
    }

    public static void main(String[] args) {
        Swell.node().service("images", Images.class, replica -> Cropper::crop).start();
    }
}
