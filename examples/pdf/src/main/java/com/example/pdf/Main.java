package com.example.pdf;

import io.swell.Swell;

/** Serves {@link Pdfs} at http://127.0.0.1:8000. */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) {
        Swell.node().service("pdf", Pdfs.class, replica -> new PdfBoxPdfs()).start();
    }
}
