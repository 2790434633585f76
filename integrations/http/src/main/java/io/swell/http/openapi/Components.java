package io.swell.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names the schemas that all deployments share in the OpenAPI document. Generators make classes of them, so each gets the shortest
 * name that no other has: {@code PageOfHit}, or {@code ShopItem} and {@code StoreItem}.
 */
final class Components {

    static final String PATH = "#/components/schemas/";

    private static final Pattern CLASS_NAME = Pattern.compile("[\\p{L}\\p{N}_.$]+");

    /** Of a class's name, counted from its end. */
    private static final int MOST_PARTS = 12;

    private final SortedMap<String, ObjectNode> byId = new TreeMap<>();

    /**
     * Adds the definitions of a deployment. If another one has a different version of one of its classes, they all stay apart.
     *
     * @param users schemas that refer to them; they are changed too
     */
    void add(String deployment, ObjectNode definitions, JsonNode users) {
        List<String> ids = new ArrayList<>();
        definitions.fieldNames().forEachRemaining(ids::add);
        boolean differs = ids.stream()
                .anyMatch(id -> byId.containsKey(id) && !byId.get(id).equals(definitions.get(id)));
        UnaryOperator<String> own = id -> differs ? deployment.replace('-', ' ') + " " + id : id;
        changeReferences(definitions, own);
        changeReferences(users, own);
        ids.forEach(id -> byId.put(own.apply(id), (ObjectNode) definitions.get(id)));
    }

    /** Puts all into the document's schemas, and their names into its references. */
    void writeTo(ObjectNode schemas, JsonNode users) {
        Set<String> taken = new HashSet<>();
        schemas.fieldNames().forEachRemaining(name -> taken.add(folded(name)));
        Map<String, String> names = names(taken);
        UnaryOperator<String> named = id -> PATH + names.get(id);
        changeReferences(users, named);
        SortedMap<String, ObjectNode> byName = new TreeMap<>();
        byId.forEach((id, schema) -> byName.put(names.get(id), schema));
        byName.values().forEach(schema -> changeReferences(schema, named));
        schemas.setAll(byName);
    }

    private Map<String, String> names(Set<String> taken) {
        Map<String, String> names = new HashMap<>();
        for (int parts = 1; names.size() < byId.size(); parts++) {
            int shown = parts;
            Map<String, List<String>> sharing = byId.keySet().stream()
                    .filter(id -> !names.containsKey(id))
                    .collect(Collectors.groupingBy(id -> folded(name(id, shown)), TreeMap::new, Collectors.toList()));
            sharing.forEach((name, ids) -> {
                if (ids.size() == 1 && taken.add(name)) {
                    names.put(ids.getFirst(), name(ids.getFirst(), shown));
                } else if (shown == MOST_PARTS) {
                    ids.forEach(id -> names.put(id, numbered(name(id, 1), taken)));
                }
            });
        }
        return names;
    }

    private static String numbered(String name, Set<String> taken) {
        int number = 2;
        while (!taken.add(folded(name + number))) {
            number++;
        }
        return name + number;
    }

    /** Names become files, and some file systems ignore case. */
    private static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** From Jackson's form of a type, such as {@code a.Page<[La.Hit;>}. OpenAPI allows only ASCII. */
    private static String name(String id, int parts) {
        String words = id.replace("<", " Of ").replace(",", " And ").replaceAll("\\[L?", " ArrayOf ");
        String name = CLASS_NAME
                .matcher(words)
                .results()
                .map(found -> List.of(found.group().split("[.$]+", -1)))
                .flatMap(all -> all.stream().skip(Math.max(0, all.size() - parts)))
                .map(part -> part.replaceAll("\\W", ""))
                .filter(part -> !part.isEmpty())
                .map(part -> Character.toUpperCase(part.charAt(0)) + part.substring(1))
                .collect(Collectors.joining());
        return name.isEmpty() ? "Type" : name;
    }

    /** A field of the application with one of these names has a schema as its value, and no text. */
    private static void changeReferences(JsonNode node, UnaryOperator<String> change) {
        if (node.path("$ref").isTextual() && !node.get("$ref").asText().startsWith("#")) {
            ((ObjectNode) node).put("$ref", change.apply(node.get("$ref").asText()));
        }
        if (node.path("propertyName").isTextual() && node.path("mapping") instanceof ObjectNode mapping) {
            mapping.deepCopy()
                    .fieldNames()
                    .forEachRemaining(name ->
                            mapping.put(name, change.apply(mapping.get(name).asText())));
        }
        node.forEach(child -> changeReferences(child, change));
    }
}
