package io.swell.controller.fleet.crashes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.text.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The saved form of the {@link CrashCase}s: compressed JSON, since a case may name thousands of deployments. */
final class SavedCases {

    private static final int FORMAT = 1;

    /** In Base64 this still fits a frame of Artery. */
    private static final int MOST_BYTES = 128 * 1_024;

    private SavedCases() {}

    /** Empty without a case. If they do not all fit, the cases with the most candidates are left out. */
    static byte[] write(List<CrashCase> cases, long wallOffsetMicros) {
        if (cases.isEmpty()) {
            return new byte[0];
        }
        ObjectNode all = Json.MAPPER.createObjectNode().put("format", FORMAT);
        ArrayNode written = all.putArray("cases");
        cases.forEach(each -> write(each, written.addObject(), wallOffsetMicros));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(Json.MAPPER.writeValueAsBytes(all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (bytes.size() <= MOST_BYTES) {
            return bytes.toByteArray();
        }
        List<CrashCase> fewer = new ArrayList<>(cases);
        fewer.remove(Collections.max(cases, Comparator.comparingInt(each -> each.candidates.size())));
        return write(fewer, wallOffsetMicros);
    }

    private static void write(CrashCase known, ObjectNode json, long wallOffsetMicros) {
        json.put("number", known.number)
                .put("atStart", known.isAtStart)
                .put("takesTurns", known.runsGroupsInSequence)
                .put("repeated", known.hasRepeated)
                .put("blamed", known.isBlamed)
                .put("latestMicros", known.latestMicros + wallOffsetMicros)
                .put("survivedMicros", known.survivedMicros)
                .put("lastSurvivedMicros", known.lastSurvivedMicros);
        ArrayNode candidates = json.putArray("candidates");
        known.candidates.forEach(each -> candidates
                .addObject()
                .put("deployment", each.deployment().name())
                .put("version", each.version())
                .put("group", known.suspects.get(each)));
        ArrayNode strikes = json.putArray("strikes");
        known.strikes.forEach(each -> strikes.addObject()
                .put("address", each.process().address())
                .put("uid", each.process().uid())
                .put("evidence", each.evidence())
                .put("sole", each.isSole()));
    }

    /** None if the bytes are damaged or of a later format; the search then begins again with the next crash. */
    static List<CrashCase> read(byte[] saved, long wallOffsetMicros) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(saved))) {
            JsonNode all = Json.MAPPER.readTree(in);
            List<CrashCase> cases = new ArrayList<>();
            if (all.path("format").asInt() == FORMAT) {
                all.path("cases").forEach(each -> cases.add(read(each, wallOffsetMicros)));
            }
            return cases;
        } catch (IOException | IllegalArgumentException _) {
            return List.of();
        }
    }

    private static CrashCase read(JsonNode json, long wallOffsetMicros) {
        CrashCase known = new CrashCase(
                json.path("number").asInt(), Set.of(), json.path("latestMicros").asLong() - wallOffsetMicros);
        known.isAtStart = json.path("atStart").asBoolean();
        known.runsGroupsInSequence = json.path("takesTurns").asBoolean();
        known.hasRepeated = json.path("repeated").asBoolean();
        known.isBlamed = json.path("blamed").asBoolean();
        known.survivedMicros = json.path("survivedMicros").asLong();
        known.lastSurvivedMicros = json.path("lastSurvivedMicros").asLong();
        for (JsonNode each : json.path("candidates")) {
            DeploymentVersion version = new DeploymentVersion(
                    new DeploymentId(each.path("deployment").asText()),
                    each.path("version").asText());
            known.candidates.add(version);
            if (each.hasNonNull("group")) {
                known.suspects.put(version, each.path("group").asInt());
            }
        }
        for (JsonNode each : json.path("strikes")) {
            known.strikes.add(new CrashCase.Strike(
                    new ProcessId(
                            each.path("address").asText(), each.path("uid").asLong()),
                    each.path("evidence").asText(),
                    each.path("sole").asBoolean()));
        }
        return known;
    }
}
