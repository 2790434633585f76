package com.acme.manual;

import io.swell.Swell;
import io.swell.replica.Batcher;
import io.swell.replica.ReplicaContext;
import io.swell.service.Expected;
import io.swell.service.Idempotent;
import io.swell.value.Blob;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javax.imageio.ImageIO;

/** The program of docs/calls/http-files.md#serve-a-model-in-batches. */
@SuppressWarnings({"serial", "PrivateConstructorForUtilityClass"})
public class ModelServer {

    public record Label(String name, int batchSize) {}

    @Expected(status = 400)
    public static class NoImage extends Exception {
        public NoImage() {
            super("that is no image");
        }
    }

    public interface Classifier {
        @Idempotent
        Label classify(Blob image) throws NoImage;
    }

    public static class BatchedClassifier implements Classifier {
        private final Batcher<BufferedImage, Label> batches;

        public BatchedClassifier(ReplicaContext replica) {
            batches = Batcher.of(replica, BatchedClassifier::runModel); // load your model here, once for each replica
        }

        @Override
        public Label classify(Blob image) throws NoImage {
            return batches.submit(decode(image)).toCompletableFuture().join();
        }

        private static BufferedImage decode(Blob image) throws NoImage {
            try {
                return Optional.ofNullable(ImageIO.read(new ByteArrayInputStream(image.bytes())))
                        .orElseThrow(NoImage::new);
            } catch (IOException damaged) {
                throw new NoImage();
            }
        }

        // Your model goes here. It returns one result for each image, in the same order.
        private static List<Label> runModel(List<BufferedImage> images) {
            return images.stream()
                    .map(image -> new Color(image.getRGB(0, 0)))
                    .map(color -> new Label(color.getRed() > color.getBlue() ? "warm" : "cold", images.size()))
                    .toList();
        }
    }

    public static void main(String[] args) {
        Swell.node()
                .service("classifier", Classifier.class, BatchedClassifier::new)
                .start();
    }
}
