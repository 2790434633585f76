package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import javax.xml.datatype.XMLGregorianCalendar;
import javax.xml.namespace.QName;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/** The values of the JDK and of Avro, and classes with methods for Java's serialization. */
@SuppressWarnings({"serial", "UnusedMethod"})
class LibraryValuesTest {

    static final class Basket implements Serializable {
        final List<Integer> prices;
        transient int total;

        Basket(List<Integer> prices) {
            this.prices = prices;
            prices.forEach(it -> total += it);
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            prices.forEach(it -> total += it);
        }
    }

    static final class Unit implements Serializable {
        static final Unit GRAM = new Unit();
        String name = "g";

        private Object readResolve() {
            return name.equals("g") ? GRAM : this;
        }
    }

    record Units(Unit one, Unit other) {}

    static final class Secret implements Serializable {
        transient String text = "";

        private record Form(String text) implements Serializable {
            private Object readResolve() {
                Secret secret = new Secret();
                secret.text = text;
                return secret;
            }
        }

        private Object writeReplace() {
            return new Form(text);
        }
    }

    @RegisterExtension
    static final TwoSystems SYSTEMS = new TwoSystems();

    static List<Sample> samples() {
        return Sample.allIn(new JavaValues());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void arrivesEqualWithAndWithoutADeclaredType(Sample sample) throws Exception {
        Object sent = sample.value();
        for (Object arrived : List.of(
                SYSTEMS.send(sample),
                SYSTEMS.send(sample, sample.type()),
                SYSTEMS.send(new Sample("", Object.class, sent), Object.class))) {
            if (sent.getClass().isArray()
                    || sent.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class) {
                assertThat(arrived).isEqualTo(sent);
            } else {
                assertThat(arrived).hasSameClassAs(sent).hasToString(sent.toString());
            }
        }
    }

    @Test
    void whatEqualsIgnoresArrivesToo() throws Exception {
        JavaValues values = new JavaValues();
        URL url = URI.create("file:/a?b#c").toURL();
        Document document = new ObjectMapper().convertValue("<a xmlns='urn:a' b='c'>d<!--e--></a>", Document.class);

        assertThat(SYSTEMS.sendAs(values.name, QName.class).getPrefix()).isEqualTo("s");
        assertThat(SYSTEMS.sendAs(values.host, InetAddress.class)).hasToString(values.host.toString());
        assertThat(SYSTEMS.sendAs(values.xmlDay, XMLGregorianCalendar.class)).hasToString("2026-07-01+05:30");
        assertThat(SYSTEMS.sendAs(url, URL.class)).hasToString("file:/a?b#c");
        assertThat(SYSTEMS.sendAs(document, Document.class).isEqualNode(document))
                .isTrue();
    }

    @Test
    void valuesThatJacksonWouldChangeAreRefused() throws Exception {
        for (Sample sample : List.of(
                new Sample("", TimeZone.class, new SimpleTimeZone(0, "own", 2, 1, 0, 0, 9, 1, 0, 0)),
                new Sample("", Path.class, Path.of(URI.create("jrt:/java.base"))),
                new Sample(
                        "",
                        Node.class,
                        new ObjectMapper().convertValue("<a/>", Document.class).getDocumentElement()),
                new Sample("", ThreadGroup.class, Thread.currentThread().getThreadGroup()))) {
            assertThatThrownBy(() -> SYSTEMS.send(sample, sample.type()))
                    .hasMessageContainingAll("box.field is a", "cannot be sent");
        }
    }

    @Test
    void readObjectRestoresTransientFieldsOnce() throws Exception {
        assertThat(SYSTEMS.sendAs(new Basket(List.of(2, 3)), Basket.class).total)
                .isEqualTo(5);
    }

    @Test
    void readResolveReplacesEachReference() throws Exception {
        Units arrived = SYSTEMS.sendAs(new Units(Unit.GRAM, Unit.GRAM), Units.class);

        assertThat(arrived.one()).isSameAs(Unit.GRAM).isSameAs(arrived.other());
    }

    @Test
    void writeReplaceCarriesTransientFields() throws Exception {
        Secret secret = new Secret();
        secret.text = "kept";

        assertThat(SYSTEMS.sendAs(secret, Secret.class).text).isEqualTo("kept");
    }

    @Test
    void recordsThatAvroHasReadArriveWithOneCopyOfTheirSchema() throws Exception {
        Schema schema = SchemaBuilder.record("Order")
                .fields()
                .name("sizes")
                .type()
                .array()
                .items()
                .intType()
                .noDefault()
                .name("notes")
                .type()
                .map()
                .values()
                .stringType()
                .noDefault()
                .name("state")
                .type()
                .enumeration("State")
                .symbols("OPEN")
                .noDefault()
                .name("key")
                .type()
                .fixed("Key")
                .size(2)
                .noDefault()
                .endRecord();
        String json = "{'sizes':[1,2],'notes':{'a':'b'},'state':'OPEN','key':'xy'}".replace('\'', '"');
        GenericRecord read = new GenericDatumReader<GenericRecord>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, json));
        GenericRecord[] sent = {read, GenericData.get().deepCopy(schema, read)};

        GenericRecord[] arrived = (GenericRecord[]) SYSTEMS.send(new Sample("orders", GenericRecord[].class, sent));

        assertThat(arrived).isEqualTo(sent);
        assertThat(arrived[0].getSchema()).isSameAs(arrived[1].getSchema());
    }
}
