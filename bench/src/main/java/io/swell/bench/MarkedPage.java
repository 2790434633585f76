package io.swell.bench;

import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A Markdown document with generated parts. A bench replaces the text between the lines {@code <!-- begin NAME -->} and
 * {@code <!-- end NAME -->}, and keeps all other text.
 */
public final class MarkedPage {

    private final Path file;
    private final List<String> lines;

    private MarkedPage(Path file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    /**
     * Reads a document. If the file does not exist, starts a document that has only these parts.
     *
     * @throws BenchFailure if the document cannot be read or lacks the marks of a part
     */
    public static MarkedPage read(Path file, List<String> parts) {
        if (!Files.exists(file)) {
            return new MarkedPage(
                    file,
                    parts.stream()
                            .flatMap(part -> List.of(begin(part), end(part), "").stream())
                            .toList());
        }
        try {
            MarkedPage page = new MarkedPage(file, Files.readAllLines(file));
            parts.forEach(page::requireMarked);
            return page;
        } catch (IOException e) {
            throw new BenchFailure(file + " must be a document that can be read, was: " + e, e);
        }
    }

    private static String begin(String part) {
        return "<!-- begin " + part + " -->";
    }

    private static String end(String part) {
        return "<!-- end " + part + " -->";
    }

    private void requireMarked(String part) {
        int begin = lines.indexOf(begin(part));
        BenchFailure.unless(
                begin >= 0 && lines.indexOf(end(part)) > begin,
                file + " must have the lines " + begin(part) + " and " + end(part) + ", in this order");
    }

    /** A copy of this document with new text in a part. */
    public MarkedPage with(String part, List<String> content) {
        requireMarked(part);
        List<String> changed = new ArrayList<>(lines.subList(0, lines.indexOf(begin(part)) + 1));
        changed.add("");
        changed.addAll(content);
        changed.add("");
        changed.addAll(lines.subList(lines.indexOf(end(part)), lines.size()));
        return new MarkedPage(file, changed);
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    void write() throws IOException {
        Files.write(file, lines);
    }
}
