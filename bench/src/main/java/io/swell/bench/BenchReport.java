package io.swell.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Results of a bench: text to print, and figures for JSON, whose names contain the unit. */
public final class BenchReport {

    private final String bench;
    private final List<String> text = new ArrayList<>();
    private final List<Map<String, Object>> variants = new ArrayList<>();
    private final List<Must> musts = new ArrayList<>();
    private Optional<MarkedPage> page = Optional.empty();

    public BenchReport(String bench) {
        this.bench = bench;
    }

    public BenchReport line(String line) {
        text.add(line);
        return this;
    }

    public BenchReport table(TextTable table) {
        text.addAll(table.lines());
        return this;
    }

    /** Sets the document that {@code --markdown} writes. */
    public BenchReport page(MarkedPage written) {
        page = Optional.of(written);
        return this;
    }

    Optional<MarkedPage> page() {
        return page;
    }

    /** Adds a measured figure and the limit that the design sets for it. */
    public BenchReport must(Must must) {
        musts.add(must);
        return this;
    }

    /** Adds a variant to the JSON. The caller puts its figures into the returned map. */
    public Map<String, Object> variant(String name) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("name", name);
        variants.add(figures);
        return figures;
    }

    /** The lines to print: the results, and below them each limit and whether it is met. */
    List<String> text() {
        List<String> lines = new ArrayList<>(text);
        if (!musts.isEmpty()) {
            lines.add("");
            musts.forEach(must -> lines.add(must.text()));
        }
        return lines;
    }

    /** Throws a {@link BenchFailure} if a promise is broken. */
    public void requirePromisesKept() {
        List<String> broken =
                musts.stream().filter(Must::isBroken).map(Must::what).toList();
        BenchFailure.unless(broken.isEmpty(), "broken promises: " + String.join("; ", broken));
    }

    void write(Path file, Machine machine, boolean quick) throws IOException {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("bench", bench);
        json.put("machine", machine.hardware());
        json.put("jvm", machine.jvm());
        json.put("quick", quick);
        json.put("variants", variants);
        json.put("musts", musts.stream().map(Must::json).toList());
        new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT).writeValue(file.toFile(), json);
    }
}
