package io.swell.controller.saved;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.controller.nodes.machines.PoolOrders;
import io.swell.shared.protocol.Term;
import io.swell.shared.text.Json;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The saved form of a pool's applied settings, roll and drains. What operators have applied to one pool and ordered for its nodes, as
 * controllers save it: a line of JSON such as
 * {@code {"format":1,"term":3,"holder":-17,"revision":2,"settings":{…},"orders":{"version":"1.4","outdated":["i-1"],…}}}.
 *
 * @param term of the controller that saved it
 * @param revision grows by one with every change of the settings
 * @param settings as {@link io.swell.shared.config.PoolSettingsText} has them; empty if none were applied
 */
public record SavedPool(Term term, long revision, Optional<String> settings, PoolOrders orders) {

    private static final int FORMAT = 1;

    /**
     * The inverse of {@link #text()}.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    public static SavedPool parse(String pool, String text) {
        JsonNode entry = tree(text);
        if (entry.path("format").asInt() != FORMAT || !entry.path("orders").isObject()) {
            throw new IllegalArgumentException("a saved pool must have the format " + FORMAT + ", was: " + text);
        }
        JsonNode orders = entry.path("orders");
        JsonNode amounts = orders.path("resources");
        Map<String, Double> resources = new TreeMap<>();
        amounts.fieldNames()
                .forEachRemaining(name -> resources.put(name, amounts.path(name).asDouble()));
        return new SavedPool(
                new Term(entry.path("term").asLong(), entry.path("holder").asLong()),
                entry.path("revision").asLong(),
                Optional.ofNullable(entry.get("settings")).map(JsonNode::toString),
                new PoolOrders(
                        pool,
                        orders.path("version").asText(),
                        resources,
                        orders.path("rollIsDue").asBoolean(),
                        ids(orders.path("outdated")),
                        orders.path("rolled").asInt(),
                        orders.path("stopped").asText(),
                        ids(orders.path("drained")),
                        Optional.ofNullable(orders.get("expectsNodes")).map(JsonNode::asBoolean)));
    }

    public String text() {
        ObjectNode entry = Json.MAPPER
                .createObjectNode()
                .put("format", FORMAT)
                .put("term", term.number())
                .put("holder", term.holder())
                .put("revision", revision);
        settings.ifPresent(json -> entry.set("settings", tree(json)));
        ObjectNode given = entry.putObject("orders")
                .put("version", orders.version())
                .put("rollIsDue", orders.rollIsDue())
                .put("rolled", orders.rolled())
                .put("stopped", orders.stopped());
        new TreeMap<>(orders.resources()).forEach(given.putObject("resources")::put);
        new TreeSet<>(orders.outdated()).forEach(given.putArray("outdated")::add);
        new TreeSet<>(orders.drained()).forEach(given.putArray("drained")::add);
        orders.expectsNodes().ifPresent(expects -> given.put("expectsNodes", expects));
        return entry.toString();
    }

    private static Set<String> ids(JsonNode array) {
        Set<String> ids = new TreeSet<>();
        array.forEach(id -> ids.add(id.asText()));
        return ids;
    }

    private static JsonNode tree(String json) {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a saved pool must be JSON, was: " + json, e);
        }
    }
}
