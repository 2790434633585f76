package io.swell.testkit.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.testsupport.CompiledSamples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ScalaEnumerationsTest {

    @RegisterExtension
    static final TwoSystems SCALA_2 = TwoSystems.with(CompiledSamples.of("scala", 2));

    @RegisterExtension
    static final TwoSystems SCALA_3 = TwoSystems.with(CompiledSamples.of("scala", 3));

    @Test
    void valuesAndTheirSetsArrive() {
        assertThat(Sample.ofScala("Enumerations", 2)).allSatisfy(it -> assertWhole(SCALA_2, it));
        assertThat(Sample.ofScala("Enumerations", 3)).allSatisfy(it -> assertWhole(SCALA_3, it));
    }

    private static void assertWhole(TwoSystems systems, Sample sample) throws Exception {
        assertThat(systems.send(sample))
                .isEqualTo(sample.value())
                .hasSameClassAs(sample.value())
                .hasToString(sample.value().toString());
    }

    @Test
    void twoValuesWithOneNameAreRefused() {
        assertThatThrownBy(() -> SCALA_2.send(Sample.ofScala("AmbiguousName", 2).get(0)))
                .hasMessageContainingAll("twins", "its own name");
    }

    @Test
    void aMessageInitializesNoOtherObject() throws Exception {
        Sample days = Sample.ofScala("Enumerations", 2).get(0);
        SCALA_2.send(days);
        byte[] sent = SCALA_2.writer.codecs().of(days.type()).toBytes(days.value(), false);
        byte[] forged = new String(sent, ISO_8859_1)
                .replace("samples.Day$", "samples.Job$")
                .getBytes(ISO_8859_1);

        assertThatThrownBy(() -> SCALA_2.reader.codecs().of(days.type()).fromBytes(forged))
                .hasMessageContaining("samples.Job$ is no static object that extends Enumeration");
        assertThat(System.getProperty("samples.Job")).isNull();
    }
}
