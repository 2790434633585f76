package com.example.pdf;

import io.swell.value.Blob;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.rendering.PDFRenderer;

/** Does the work with Apache PDFBox. */
final class PdfBoxPdfs implements Pdfs {

    /** A small file can describe an image that fills the heap. */
    private static final long MOST_PIXELS = 25_000_000;

    private static final int LARGEST_PREVIEW = 2_000;

    @Override
    public Blob bind(List<Blob> images, String title) throws BadFile {
        try (PDDocument document = new PDDocument()) {
            document.getDocumentInformation().setTitle(title);
            for (Blob file : images) {
                addPage(document, read(file, document));
            }
            ByteArrayOutputStream pdf = new ByteArrayOutputStream();
            document.save(pdf);
            return Blob.of(pdf.toByteArray(), "application/pdf").named("images.pdf");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PDImageXObject read(Blob file, PDDocument document) throws BadFile {
        try (ImageInputStream in = new MemoryCacheImageInputStream(new ByteArrayInputStream(file.bytes()))) {
            Iterator<ImageReader> readers = ImageIO.getImageReaders(in);
            if (!readers.hasNext()) {
                throw new BadFile(nameOf(file) + " is no image");
            }
            ImageReader reader = readers.next();
            reader.setInput(in);
            if ((long) reader.getWidth(0) * reader.getHeight(0) > MOST_PIXELS) {
                throw new BadFile(nameOf(file) + " has more than " + MOST_PIXELS + " pixels");
            }
            return PDImageXObject.createFromByteArray(document, file.bytes(), file.fileName());
        } catch (IOException | IllegalArgumentException e) {
            throw new BadFile(nameOf(file) + " is a damaged image");
        }
    }

    /** The page is as wide as A4, and as high as the image needs. */
    private static void addPage(PDDocument document, PDImageXObject image) throws IOException {
        float width = PDRectangle.A4.getWidth();
        float height = width * image.getHeight() / image.getWidth();
        PDPage page = new PDPage(new PDRectangle(width, height));
        document.addPage(page);
        try (PDPageContentStream content = new PDPageContentStream(document, page)) {
            content.drawImage(image, 0, 0, width, height);
        }
    }

    @Override
    public Blob preview(Blob pdf, int size) throws BadFile {
        try (PDDocument document = Loader.loadPDF(pdf.bytes())) {
            if (document.getNumberOfPages() == 0) {
                throw new BadFile(nameOf(pdf) + " has no page");
            }
            PDRectangle page = document.getPage(0).getCropBox();
            float pixels = Math.max(1, Math.min(size, LARGEST_PREVIEW));
            PDFRenderer renderer = new PDFRenderer(document);
            renderer.setSubsamplingAllowed(true);
            BufferedImage image = renderer.renderImage(0, pixels / Math.max(page.getWidth(), page.getHeight()));
            ByteArrayOutputStream png = new ByteArrayOutputStream();
            ImageIO.write(image, "png", png);
            return Blob.of(png.toByteArray(), "image/png");
        } catch (IOException e) {
            throw new BadFile(nameOf(pdf) + " is no PDF");
        }
    }

    private static String nameOf(Blob file) {
        return file.fileName().isEmpty() ? "the file" : file.fileName();
    }
}
