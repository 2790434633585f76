package com.example.documents;

import com.example.documents.Previews.Document;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;

/** Makes the documents: statements with a chart of the year's days, each for one of 40 customers. */
final class Statements {

    private static final int CUSTOMERS = 40;

    private Statements() {}

    static Document make(int number) throws IOException {
        Random random = new Random(number);
        try (PDDocument document = new PDDocument()) {
            PDPage page = new PDPage();
            document.addPage(page);
            try (PDPageContentStream chart = new PDPageContentStream(document, page)) {
                chart.moveTo(50, 400);
                for (int day = 0; day < 365; day++) {
                    chart.lineTo(50 + 1.4f * day, random.nextFloat(100, 700));
                }
                chart.stroke();
            }
            ByteArrayOutputStream pdf = new ByteArrayOutputStream();
            document.save(pdf);
            return new Document("customer-" + random.nextInt(CUSTOMERS), number, pdf.toByteArray());
        }
    }
}
