package io.swell.bench.nodes;

import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.bench.jvm.BenchFailure;
import java.awt.Graphics2D;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/** A node of a pool with one CPU. It has the image code of {@code examples/thumbnails}, but as a service, since jobs are not routed. */
public final class ThumbnailNode {

    private static final double SIZE = 200;

    /** The service. */
    public interface Thumbnails {
        byte[] shrink(byte[] original) throws IOException;
    }

    private ThumbnailNode() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        takeNextCpu(Path.of(ConfigFactory.load().getString("bench.last-cpu")));
        Swell.node()
                .service("thumbnails", Thumbnails.class, replica -> ThumbnailNode::shrink)
                .start();
    }

    /** Nodes take the CPUs 0 and 1 in turn, so that a new one does not slow down the one that it replaces. */
    static void takeNextCpu(Path last) throws IOException, InterruptedException {
        String cpu = Files.readString(last).equals("0") ? "1" : "0";
        Files.writeString(last, cpu);
        Process taskset = new ProcessBuilder(
                        "taskset",
                        "-apc",
                        cpu,
                        Long.toString(ProcessHandle.current().pid()))
                .start();
        BenchFailure.unless(taskset.waitFor() == 0, "taskset cannot bind a node to CPU " + cpu);
    }

    private static byte[] shrink(byte[] original) throws IOException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(original));
        double factor = SIZE / Math.max(image.getWidth(), image.getHeight());
        int width = (int) Math.round(image.getWidth() * factor);
        int height = (int) Math.round(image.getHeight() * factor);
        BufferedImage small = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        Graphics2D canvas = small.createGraphics();
        canvas.drawImage(image.getScaledInstance(width, height, Image.SCALE_AREA_AVERAGING), 0, 0, null);
        canvas.dispose();
        return png(small);
    }

    static byte[] png(BufferedImage image) throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }
}
