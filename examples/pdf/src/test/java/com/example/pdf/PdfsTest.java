package com.example.pdf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PdfsTest {

    private static final String FREE_PORTS =
            """
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown.exit-jvm = off
            swell { http.port = 0, management.enabled = false, cluster.state-folder = null }
            """;

    @Test
    void anImageBecomesAPdfAndThenAPreview() throws Exception {
        BufferedImage red = new BufferedImage(40, 20, BufferedImage.TYPE_INT_RGB);
        for (int pixel = 0; pixel < 40 * 20; pixel++) {
            red.setRGB(pixel % 40, pixel / 40, 0xff0000);
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(red, "png", png);

        try (Swell swell = Swell.node(ConfigFactory.parseString(FREE_PORTS).withFallback(ConfigFactory.defaultApplication()))
                .service("pdf", Pdfs.class, replica -> new PdfBoxPdfs())
                .start()) {
            HttpResponse<byte[]> pdf = post(swell, "/pdf/bind?title=Red", png.toByteArray());
            assertEquals("application/pdf", pdf.headers().firstValue("Content-Type").orElseThrow());

            byte[] preview = post(swell, "/pdf/preview?size=100", pdf.body()).body();
            assertEquals(0xffff0000, ImageIO.read(new ByteArrayInputStream(preview)).getRGB(50, 25));

            HttpResponse<byte[]> refused = post(swell, "/pdf/bind?title=Red", pdf.body());
            assertEquals(400, refused.statusCode());
            assertTrue(new String(refused.body(), StandardCharsets.UTF_8).contains("the file is no image"));
        }
    }

    private static HttpResponse<byte[]> post(Swell swell, String path, byte[] file) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(swell.http().orElseThrow().resolve(path))
                .POST(HttpRequest.BodyPublishers.ofByteArray(file))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofByteArray());
    }
}
