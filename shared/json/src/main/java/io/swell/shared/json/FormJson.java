package io.swell.shared.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.StrictText;
import io.swell.shared.protocol.payload.Attachments;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.Upload.Item;
import io.swell.value.Blob;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns an {@link Upload} into the JSON that a caller could have sent in its place, so that both are read and refused by the same
 * rules. Files stay beside the text. For one upload.
 */
final class FormJson {

    /** A parameter, or a property of the only parameter: what a field of a form is assigned to. */
    record Slot(String name, JavaType declared, boolean isRequired, Constraints constraints) {

        JavaType type() {
            return declared.isReferenceType() ? declared.getContentType() : declared;
        }

        boolean isList() {
            return (type().isCollectionLikeType() || type().isArrayType()) && kindOf(type()) == BinaryKind.NONE;
        }

        JavaType element() {
            return isList() ? type().getContentType() : type();
        }

        boolean isFile() {
            return kindOf(element()) != BinaryKind.NONE;
        }
    }

    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*+charset\\s*+=\\s*+\"?([^\\s\";]++)");

    private final PayloadJson json;
    private final List<Slot> slots;
    private final List<byte[]> files = new ArrayList<>();
    private final Set<Slot> filled = new HashSet<>();

    FormJson(PayloadJson json, List<Slot> slots) {
        this.json = json;
        this.slots = slots;
    }

    private static BinaryKind kindOf(JavaType type) {
        return BinaryKind.of(type.getRawClass());
    }

    /** The files to which the text refers. */
    List<byte[]> files() {
        return files;
    }

    /** The value of the only slot, whatever the names of the fields. */
    String value(List<Item> items) {
        return Objects.requireNonNullElse(valueOf(slots.getFirst(), items), "null");
    }

    /** An object with a member for each name. An item without a name belongs to the only slot for files. */
    String object(List<Item> items) {
        Map<String, List<Item>> byName = new LinkedHashMap<>();
        for (Item item : items) {
            String name = item.name().isEmpty()
                    ? slots.stream()
                            .filter(Slot::isFile)
                            .findFirst()
                            .map(Slot::name)
                            .orElse("")
                    : item.name().replaceFirst("\\[]$", ""); // as axios and jQuery name the elements of a list
            byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(item);
        }
        StringJoiner members = new StringJoiner(",", "{", "}");
        byName.forEach((name, given) -> {
            Optional<Slot> slot =
                    slots.stream().filter(it -> it.name().equals(name)).findAny();
            String value = slot.isPresent() ? valueOf(slot.get(), given) : "null"; // the reader names the known fields
            if (value != null) {
                members.add(quoted(name) + ":" + value);
            }
        });
        return members.toString();
    }

    /**
     * Rewords the problems of fields that were not sent. The rules of JSON would mislead, since a form needs neither quotes nor Base64.
     *
     * @param keyOf the key with which the problems of a slot begin
     */
    BadInput inWordsOfForm(BadInput refused, Function<Slot, String> keyOf) {
        List<String> problems = new ArrayList<>(refused.problems());
        for (Slot slot : slots) {
            String key = keyOf.apply(slot);
            if (!filled.contains(slot)) {
                String rule = (slot.isFile() ? "must be sent as a file" : "must be sent as a field") + " named "
                        + slot.name();
                problems.replaceAll(it -> it.startsWith(key + " ") ? BadInput.describe(key, rule, null) : it);
            }
        }
        return new BadInput(problems);
    }

    /** Null if all its fields were left empty. */
    private @Nullable String valueOf(Slot slot, List<Item> given) {
        List<Item> items =
                given.stream().filter(item -> !isLeftEmpty(item, slot)).toList();
        if (items.isEmpty()) {
            return null;
        } else if (!slot.isList() && items.size() > 1) {
            throw BadInput.of(slot.name(), "must be given once", items.size() + " times");
        }
        filled.add(slot);
        List<String> values = items.stream()
                .map(item -> slot.isFile() ? file(item, slot) : text(item, slot))
                .toList();
        boolean isWhole = !slot.isList()
                || (values.size() == 1 && values.getFirst().stripLeading().startsWith("["));
        return isWhole ? values.getFirst() : "[" + String.join(",", values) + "]";
    }

    /** A browser also sends the inputs that have not been filled in. */
    private static boolean isLeftEmpty(Item item, Slot slot) {
        return item.bytes().length == 0
                && item.fileName().isEmpty()
                && !item.name().isEmpty()
                && !slot.element().hasRawClass(String.class);
    }

    private String file(Item item, Slot slot) {
        String bytes = quoted(Attachments.placeholder(files.size()));
        files.add(item.bytes());
        return kindOf(slot.element()) == BinaryKind.BYTES
                ? bytes
                : "{\"bytes\":%s,\"mediaType\":%s,\"fileName\":%s}"
                        .formatted(
                                bytes,
                                quoted(item.mediaType().isEmpty() ? Blob.ANY_TYPE : item.mediaType()),
                                quoted(item.fileName()));
    }

    /** Text needs no quotes in a form, so it is JSON only if it says so, or if its slot is not for text and it is well-formed. */
    private String text(Item item, Slot slot) {
        String text = decoded(item, slot);
        JavaType type = slot.element();
        boolean isForText = type.isTypeOrSubTypeOf(CharSequence.class) || type.isEnumType();
        if ((!isForText || item.mediaType().toLowerCase(Locale.ROOT).startsWith("application/json"))
                && json.whyNotJson(text).isEmpty()) {
            return text;
        }
        boolean isCheckbox = text.equals("on") && (type.hasRawClass(boolean.class) || type.hasRawClass(Boolean.class));
        return isCheckbox ? "true" : quoted(text);
    }

    private static String decoded(Item item, Slot slot) {
        Matcher declared = CHARSET.matcher(item.mediaType());
        String name = declared.find() ? declared.group(1) : UTF_8.name();
        Charset charset;
        try {
            charset = Charset.forName(name);
        } catch (IllegalArgumentException _) {
            throw BadInput.of(slot.name(), "must have a known charset, such as UTF-8", name);
        }
        return StrictText.of(ByteBuffer.wrap(item.bytes()), charset)
                .orElseThrow(() -> BadInput.of(
                        slot.name(),
                        "must be text in " + name + ", or name its charset in Content-Type",
                        item.bytes().length + " other bytes"));
    }

    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }
}
