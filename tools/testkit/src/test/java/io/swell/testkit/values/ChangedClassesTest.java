package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.testsupport.CompiledSamples;
import java.io.NotSerializableException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import scala.jdk.javaapi.CollectionConverters;

/** The sender has another version of a class, as during an update. */
class ChangedClassesTest {

    record Ticket(String title) {}

    record RecordTicket(
            String title,
            List<String> tags,
            SortedMap<String, Long> times,
            OptionalInt due,
            EnumSet<JavaValues.Size> sizes) {
        RecordTicket {
            tags = List.copyOf(tags);
        }
    }

    static final class BeanTicket {
        String title = "";
        int tries = 3;

        @Nullable
        Set<String> tags;
    }

    @RegisterExtension
    static final TwoSystems SYSTEMS = new TwoSystems();

    @Test
    void eachTypeKeepsItsMeaningInAFieldOfEachOtherOrIsRefused() throws Exception {
        List<Sample> all = new ArrayList<>(Sample.allIn(new JavaValues()));
        all.addAll(Sample.ofScala("Whole", 2));
        List<String> kept = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (Sample from : all) {
            for (Sample to : all) {
                try {
                    String arrived = meaningOf(SYSTEMS.send(from, to.type()));
                    (arrived.equals(meaningOf(from.value())) ? kept : changed).add(from + " as " + to);
                } catch (NotSerializableException e) {
                    assertThat(e).hasMessageStartingWith("box.field");
                }
            }
        }

        assertThat(changed).isEmpty();
        assertThat(kept)
                .containsAll(all.stream().map(it -> it + " as " + it).toList())
                .contains(
                        "number as large",
                        "single as fraction",
                        "size as text",
                        "ints as longs",
                        "list as set",
                        "sorted as texts",
                        "timestamp as instant",
                        "file as path",
                        "list as long");
    }

    /** Leaves out classes, and the order of elements, which a declared set may change. */
    private static String meaningOf(@Nullable Object value) {
        if (value instanceof Float || value instanceof Double) {
            double number = ((Number) value).doubleValue();
            return Double.isFinite(number) ? new BigDecimal(number).toPlainString() : value.toString();
        } else if (value instanceof java.sql.Timestamp time) {
            return time.toInstant().toString();
        } else if (value instanceof Calendar calendar) {
            return calendar.toInstant() + calendar.getTimeZone().getID();
        } else if (value instanceof char[] letters) {
            return new String(letters);
        } else if (value instanceof TextNode text) {
            return text.textValue();
        } else if (value instanceof JsonNode node && node.isNumber()) {
            return meaningOf(node.numberValue());
        } else if (value instanceof Optional<?> optional) {
            return meaningOf(optional.orElse(null));
        } else if (value instanceof scala.Tuple1<?> single) {
            return meaningOf(single._1());
        } else if (value instanceof scala.collection.Iterable<?> elements) {
            return meaningOf(CollectionConverters.asJavaCollection(elements));
        } else if (value instanceof Collection<?> elements) {
            return elements.stream()
                    .map(ChangedClassesTest::meaningOf)
                    .sorted()
                    .toList()
                    .toString();
        } else if (value != null && value.getClass().isArray()) {
            return meaningOf(IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> Array.get(value, i))
                    .toList());
        }
        return String.valueOf(value);
    }

    @Test
    void missingFieldsGetTheirDefaultsOrAreEmpty() throws Exception {
        Ticket old = new Ticket("leak");

        assertThat(SYSTEMS.sendAs(old, RecordTicket.class))
                .hasToString("RecordTicket[title=leak, tags=[], times={}, due=OptionalInt.empty, sizes=[]]");
        assertThat(SYSTEMS.sendAs(old, BeanTicket.class))
                .extracting("title", "tries", "tags")
                .containsExactly("leak", 3, Set.of());
        assertThat(SYSTEMS.sendAs(old, compiled("KotlinTicket"))).hasToString("LEAK 3 [] null leak!");
        assertThat(SYSTEMS.sendAs(old, compiled("LombokTicket")))
                .hasToString("LombokTicket(title=leak, tags=[], tries=3)");
    }

    @Test
    void aConstructorThatNeedsAMissingFieldNamesIt() throws Exception {
        assertThatThrownBy(() -> SYSTEMS.sendAs(new Ticket("leak"), compiled("StrictTicket")))
                .hasMessageContaining("without owner, which the sender's version lacks");
    }

    private static Class<?> compiled(String name) {
        return CompiledSamples.of("languages").load("samples." + name);
    }
}
