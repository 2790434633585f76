package io.swell.shared.config.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates messages of HOCON's parser into plain words. */
public final class HoconComplaint {

    /** Hints at the end of a message that seldom help. */
    private static final Pattern ADVICE = Pattern.compile(" \\((?:if you intended|if you want|use quoted) .*");

    /** The first pattern that matches determines the translation. */
    private static final Map<Pattern, String> WORDS = new LinkedHashMap<>();

    static {
        say("string quote was still open", "a quote is opened and not closed");
        say("Key '(.*)' may not be followed by", "$1 is not followed by a value");
        say("was not closed with a }|end of file", "it ends before everything that was opened is closed");
        say("unbalanced close", "something is closed that was not opened");
        say("trailing tokens after first", "there is more after its end");
        say("has type LIST rather than object at file root", "it must be an object, not a list");
        say("does not allow unescaped newline", "a quote is opened and not closed in its line");
        say("include (?:parameter|keyword)", "include must be followed by the name of a file in quotes");
        say("(\\$\\{.*?\\}) was part of a cycle", "$1 refers to itself");
        say("Could not resolve substitution to a value: (.*)", "$1 has no value");
        say("\\((backslash followed by '.*?'), this", "$1, which means nothing");
        say("(?:token:|got|not:) '.*?' \\((.+)\\)$", "$1");
        say("got ('.+')$", "$1 is not expected here");
    }

    private HoconComplaint() {}

    private static void say(String found, String words) {
        WORDS.put(Pattern.compile(found), words);
    }

    /** The message in one line, without the place, which is reported separately. */
    public static String inWords(ConfigException failure) {
        String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        ConfigOrigin origin = failure.origin();
        String prefix = origin == null ? "" : origin.description() + ": ";
        String detail = message.startsWith(prefix) ? message.substring(prefix.length()) : message;
        String complaint = ADVICE.matcher(detail).replaceFirst("");
        for (Map.Entry<Pattern, String> each : WORDS.entrySet()) {
            Matcher found = each.getKey().matcher(complaint);
            if (found.find()) {
                StringBuilder words = new StringBuilder();
                found.appendReplacement(words, each.getValue());
                return ConfigSection.oneLine(words.substring(found.start()));
            }
        }
        return ConfigSection.oneLine(complaint);
    }
}
