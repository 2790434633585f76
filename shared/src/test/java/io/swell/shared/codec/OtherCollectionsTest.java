package io.swell.shared.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Collections that are not the JDK's, and what those of the JDK have beside their elements. */
@SuppressWarnings({"serial", "UnusedVariable"})
class OtherCollectionsTest {

    /** As the lists of Eclipse Collections and fastutil. */
    public static class FastList extends AbstractList<String> {
        private final transient List<String> items = new ArrayList<>();

        @Override
        public String get(int index) {
            return items.get(index);
        }

        @Override
        public void add(int index, String item) {
            items.add(index, item);
        }

        @Override
        public int size() {
            return items.size();
        }
    }

    static final class CountedList extends FastList {
        private final long total = 7;

        public long getTotal() {
            return total;
        }
    }

    static final class JsonObject extends HashMap<String, Object> {}

    static final class Page extends ArrayList<String> {
        long total;
    }

    static final class Headers extends AbstractMap<String, String> {
        private final Map<String, String> entries = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

        Headers(String name) {
            entries.put(name, "");
        }

        @Override
        public Set<Entry<String, String>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public boolean containsKey(Object key) {
            return entries.containsKey(key);
        }
    }

    static final class Recent extends LinkedHashMap<String, String> {
        Recent() {
            super(16, 0.75f, true);
        }
    }

    static final class Bounded extends LinkedHashMap<String, String> {
        private final int most;

        Bounded(int most) {
            super(16, 0.75f, true);
            this.most = most;
        }
    }

    private static final Type LIST = new TypeReference<List<String>>() {}.getType();
    private static final Type MAP = new TypeReference<Map<String, Object>>() {}.getType();

    private final ValueCodecs writer = codecs();
    private final ValueCodecs reader = codecs();

    private static ValueCodecs codecs() {
        return new ValueCodecs(new ObjectMapper(), new KnownClasses(TypeFactory.defaultInstance(), List.of()));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private <T> T travel(Object value, Type declared) throws IOException {
        writer.declare(declared);
        reader.declare(declared);
        return (T) Objects.requireNonNull(
                reader.of(declared).fromBytes(writer.of(declared).toBytes(value, true)));
    }

    private void assertRefused(Object value, Type declared, String why) {
        assertThatThrownBy(() -> travel(value, declared)).hasMessageContaining(why);
    }

    private static <L extends List<String>> L filled(L list) {
        list.addAll(List.of("b", "a"));
        return list;
    }

    private static <M extends Map<String, ? super String>> M filled(M map) {
        map.put("b", "1");
        map.put("a", "2");
        return map;
    }

    @Test
    void aCollectionThatIsOnlyItsElementsArrivesAsTheJdksUnlessItsClassIsNamed() throws IOException {
        assertThat(this.<List<String>>travel(filled(new FastList()), LIST))
                .isExactlyInstanceOf(ArrayList.class)
                .containsExactly("b", "a");
        assertThat(this.<Map<String, Object>>travel(filled(new JsonObject()), MAP))
                .isExactlyInstanceOf(HashMap.class)
                .isEqualTo(Map.of("b", "1", "a", "2"));

        writer.accept(FastList.class);
        reader.accept(FastList.class);

        assertThat(this.<List<String>>travel(filled(new FastList()), LIST))
                .isExactlyInstanceOf(FastList.class)
                .containsExactly("b", "a");
    }

    @Test
    void aCollectionThatIsMoreThanItsElementsIsRefused() {
        assertRefused(filled(new Page()), LIST, "another process would not know that class");
        assertRefused(filled(new CountedList()), LIST, "cannot be sent");
        assertRefused(filled(new CountedList()), CountedList.class, "cannot be sent");
        assertRefused(new Headers("Accept"), MAP, "it ignores the case of its keys");
        assertRefused(Collections.unmodifiableMap(new Headers("Accept")), MAP, "it ignores the case of its keys");
    }

    @Test
    void keysThatDifferOnlyInCaseAreNoReasonToRefuse() throws IOException {
        Map<String, Object> both = Collections.unmodifiableMap(new HashMap<>(Map.of("a", 1, "A", 2)));

        assertThat(this.<Map<String, Object>>travel(both, MAP)).isEqualTo(both);
    }

    @Test
    void theComparatorBehindAViewIsKeptOrRefused() throws IOException {
        Map<String, Object> headers = filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
        Set<String> natural = travel(Collections.synchronizedSet(new TreeSet<>(Set.of("b", "c"))), Set.class);
        natural.add("a");

        assertThat(natural).containsExactly("a", "b", "c");
        assertThat(this.<Map<String, Object>>travel(Collections.unmodifiableMap(headers), MAP)
                        .get("B"))
                .isEqualTo("1");
        assertRefused(
                Collections.unmodifiableSet(new TreeSet<>(Comparator.comparingInt(String::length))),
                Set.class,
                "is sorted by a lambda");
    }

    @Test
    void theAccessOrderIsKeptOrRefused() throws IOException {
        Map<String, String> original = filled(new LinkedHashMap<>(16, 0.75f, true));

        assertThat(orderAfterReadingB(travel(original, MAP))).containsExactly("a", "b");
        assertThat(orderAfterReadingB(filled(this.<Map<String, String>>travel(new LinkedHashMap<>(1, 1, true), MAP))))
                .containsExactly("a", "b");
        assertThat(orderAfterReadingB(travel(filled(new Recent()), Recent.class)))
                .containsExactly("a", "b");
        assertThat(orderAfterReadingB(travel(new LinkedHashMap<>(original), MAP)))
                .containsExactly("b", "a");
        assertThat(original.keySet()).containsExactly("b", "a");
        assertRefused(filled(new Bounded(2)), Bounded.class, "the same access order");
    }

    private static Set<String> orderAfterReadingB(Map<String, ?> map) {
        var _ = map.get("b");
        return map.keySet();
    }

    @Test
    void theDefaultsOfPropertiesAreKept() throws IOException {
        Properties defaults = new Properties();
        defaults.setProperty("host", "here");
        defaults.setProperty("port", "1");
        Properties sent = new Properties(defaults);
        sent.setProperty("port", "2");

        Properties arrived = travel(sent, Properties.class);

        assertThat(arrived).isEqualTo(Map.of("port", "2"));
        assertThat(arrived.getProperty("host")).isEqualTo("here");
        arrived.remove("port");
        assertThat(arrived.getProperty("port")).isEqualTo("1");
    }
}
