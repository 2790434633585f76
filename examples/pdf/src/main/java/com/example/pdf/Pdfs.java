package com.example.pdf;

import io.swell.service.Expected;
import io.swell.service.Idempotent;
import io.swell.value.Blob;
import java.util.List;

/** Turns images into a PDF, and a PDF into an image. */
@Idempotent
public interface Pdfs {

    /** A PDF with one page for each image. */
    Blob bind(List<Blob> images, String title) throws BadFile;

    /** The first page of a PDF as a PNG, whose longer side has this many pixels. */
    Blob preview(Blob pdf, int size) throws BadFile;

    @Expected(status = 400)
    final class BadFile extends Exception {
        public BadFile(String message) {
            super(message);
        }
    }
}
