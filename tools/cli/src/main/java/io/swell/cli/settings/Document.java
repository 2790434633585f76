package io.swell.cli.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import io.swell.shared.input.BadInput;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The properties of a file, or of one section between its {@code ---} lines. */
record Document(Path file, Map<String, Entry> entries) {

    private static final int LARGEST_FILE = 3 << 20;

    /** @param value as written, with placeholders */
    record Entry(Object value, ConfigOrigin origin) {}

    Document(Path file) {
        this(file, new LinkedHashMap<>());
    }

    void put(String name, Object value, int line) {
        entries.put(
                name,
                new Entry(value, ConfigOriginFactory.newSimple(file.toString()).withLineNumber(line)));
    }

    /** @throws BadInput if the file is missing or malformed */
    static List<Document> allOf(Path file, boolean isYaml) {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_FILE) {
                throw new BadInput(List.of(file + " must be a file that exists, of at most 3 MiB"));
            }
            return isYaml ? YamlDocuments.read(file) : ofProperties(file);
        } catch (IOException e) {
            throw new BadInput(List.of(file + " cannot be read: " + e.getMessage()));
        }
    }

    /** Loads each entry by itself, to know its line. Spring reads these files as Latin-1. */
    private static List<Document> ofProperties(Path file) throws IOException {
        List<Document> all = new ArrayList<>(List.of(new Document(file)));
        List<String> lines = Files.readAllLines(file, ISO_8859_1);
        for (int next = 0; next < lines.size(); ) {
            int first = next++;
            if (lines.get(first).matches("[#!]---\\s*")) {
                all.add(new Document(file));
            } else if (!lines.get(first).matches("(?s)\\s*[#!].*")) {
                while (next < lines.size()
                        && lines.get(next - 1).replace("\\\\", "").endsWith("\\")) {
                    next++;
                }
                all.getLast().load(String.join("\n", lines.subList(first, next)), first + 1);
            }
        }
        return all;
    }

    private void load(String text, int line) throws IOException {
        Properties entry = new Properties();
        try {
            entry.load(new StringReader(text));
        } catch (IllegalArgumentException _) {
            throw BadInput.of(file + ":" + line, "must have valid escapes", text);
        }
        entry.forEach((name, value) -> put(name.toString(), value, line));
    }
}
