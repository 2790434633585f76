package com.acme.manual;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.xml.transform.Templates;
import javax.xml.transform.TransformerException;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;

/** Quoted in docs/pools/nodes.md#warm-up-a-new-node. */
public final class WarmRenderer {

    private static final AtomicBoolean IS_WARM = new AtomicBoolean();

    private final Templates sheet;

    public WarmRenderer(Templates sheet, String sampleInvoice) throws TransformerException {
        this.sheet = sheet;
        int rounds = IS_WARM.get() ? 0 : 500; // later replicas in this JVM need none
        for (int i = 0; i < rounds; i++) {
            render(sampleInvoice);
        }
        IS_WARM.set(true);
    }

    public String render(String invoice) throws TransformerException {
        StringWriter page = new StringWriter();
        sheet.newTransformer().transform(new StreamSource(new StringReader(invoice)), new StreamResult(page));
        return page.toString();
    }
}
