package io.swell.cli.settings;

import io.swell.shared.input.BadInput;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Flattens a YAML file to properties, as Spring does. For one file. */
final class YamlDocuments extends SafeConstructor {

    /** Aliases can multiply the values of a small file, or nest them without end. */
    private static final int MOST_VALUES = 200_000;

    private static final int LONGEST_NAME = 500;

    private int values;

    private YamlDocuments(LoaderOptions options) {
        super(options);
        setAllowDuplicateKeys(false);
    }

    static List<Document> read(Path file) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MOST_VALUES);
        YamlDocuments reader = new YamlDocuments(options);
        List<Document> all = new ArrayList<>();
        try {
            for (Node root : new Yaml(options).composeAll(new StringReader(text(file)))) {
                Document document = new Document(file);
                reader.flatten("", root, document);
                all.add(document);
            }
            return all;
        } catch (MarkedYAMLException e) {
            throw new BadInput(
                    List.of(file + ":" + (e.getProblemMark().getLine() + 1) + " is not valid YAML: " + e.getProblem()));
        } catch (YAMLException | IllegalArgumentException e) {
            throw new BadInput(List.of(file + " is not valid YAML: " + e.getMessage()));
        }
    }

    /** A source file may have values such as {@code @project.version@}. They are not YAML until Maven has replaced them. */
    private static String text(Path file) throws IOException {
        try (Reader reader = new UnicodeReader(Files.newInputStream(file))) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return text.toString().replaceAll("(?m)([:-] ++)(@[\\w.-]++@[^\\s']*+)(?= *+(#|$))", "$1'$2'");
        }
    }

    private void flatten(String name, Node node, Document document) {
        int line = node.getStartMark().getLine() + 1;
        if (++values > MOST_VALUES || name.length() > LONGEST_NAME) {
            throw new YAMLException("it must have at most " + MOST_VALUES + " values, with names of at most "
                    + LONGEST_NAME + " characters");
        } else if (node instanceof MappingNode map && !map.getValue().isEmpty()) {
            flattenMapping(map);
            for (NodeTuple entry : map.getValue()) {
                flatten(below(name, entry.getKeyNode()), entry.getValueNode(), document);
            }
        } else if (node instanceof SequenceNode list && !list.getValue().isEmpty()) {
            for (int i = 0; i < list.getValue().size(); i++) {
                flatten(name + "[" + i + "]", list.getValue().get(i), document);
            }
        } else if (node instanceof ScalarNode date && node.getTag().equals(Tag.TIMESTAMP)) {
            document.put(name, date.getValue(), line);
        } else {
            document.put(name, Objects.requireNonNullElse(constructObject(node), ""), line);
        }
    }

    private String below(String name, Node keyNode) {
        String key =
                keyNode instanceof ScalarNode scalar ? scalar.getValue() : String.valueOf(constructObject(keyNode));
        return name.isEmpty() || key.startsWith("[") ? name + key : name + "." + key;
    }
}
