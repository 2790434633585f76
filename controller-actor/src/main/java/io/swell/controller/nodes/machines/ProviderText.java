package io.swell.controller.nodes.machines;

import io.swell.shared.text.ShortText;

/** Makes a text from a provider, a node or an operator fit into a sentence of the status. */
public final class ProviderText {

    private static final int LONGEST = 300;

    private ProviderText() {}

    /** In one line, and of limited length. */
    public static String shortened(String text) {
        return ShortText.of(text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip(), LONGEST);
    }
}
