package com.example.documents;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;

/** Renders the first page of a document. It has no dependency on Swell. */
final class Previews {

    record Document(String customer, int number, byte[] pdf) {}

    record Render(Document document, ActorRef<Preview> replyTo) {}

    /** With the process that has made it, and the times at which that began and ended, in milliseconds. */
    record Preview(String customer, int number, byte[] png, long process, long began, long ended) {}

    private Previews() {}

    static Behavior<Render> create() {
        return Behaviors.receiveMessage(render -> {
            long began = System.currentTimeMillis();
            Document document = render.document();
            byte[] png = firstPage(document.pdf());
            long process = ProcessHandle.current().pid();
            render.replyTo().tell(new Preview(document.customer(), document.number(), png, process, began, System.currentTimeMillis()));
            return Behaviors.same();
        });
    }

    private static byte[] firstPage(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            ByteArrayOutputStream png = new ByteArrayOutputStream();
            ImageIO.write(new PDFRenderer(document).renderImageWithDPI(0, 100), "png", png);
            return png.toByteArray();
        }
    }
}
