package io.swell.shared.text;

/** Shortens text from outside, which may be of any length, for messages. */
public final class ShortText {

    private ShortText() {}

    /** The text, or its beginning and an ellipsis if it has more than {@code longest} characters. */
    public static String of(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        // Half of a surrogate pair cannot be written as CBOR, and the message that has it would be lost.
        int end = Character.isHighSurrogate(text.charAt(longest - 1)) ? longest - 1 : longest;
        return text.substring(0, end) + "…";
    }
}
