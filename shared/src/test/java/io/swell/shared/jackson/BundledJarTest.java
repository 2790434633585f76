package io.swell.shared.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BundledJarTest {

    @Test
    void swellsCopyOfCborWritesAndReadsTheSameBytesAsTheLibrary() throws Exception {
        Class<?> copy = new BundledJar("jackson-dataformat-cbor").loadClass(CBORFactory.class.getName());
        ObjectMapper bundled =
                new ObjectMapper((JsonFactory) copy.getConstructor().newInstance());
        ObjectMapper usual = new ObjectMapper(new CBORFactory());
        List<Object> values = Arrays.asList(
                null,
                true,
                Long.MIN_VALUE,
                0.1,
                1.5f,
                Double.NaN,
                "Grüße 🌊".repeat(5_000),
                new byte[70_000],
                new long[] {1, -1},
                BigInteger.TEN.pow(40).negate(),
                new BigDecimal("-1234567890123456789012.50"),
                new UUID(1, 2),
                Map.of(7, List.of()));

        byte[] bytes = usual.writeValueAsBytes(values);

        assertThat(copy).isNotEqualTo(CBORFactory.class);
        assertThat(bundled.writeValueAsBytes(values)).isEqualTo(bytes);
        assertThat(bundled.readTree(bytes)).isEqualTo(usual.readTree(bytes));
    }

    @Test
    void aMissingCopyIsNamed() {
        assertThatThrownBy(() -> new BundledJar("lost")).hasMessageContaining("META-INF/swell/lib/lost.jar");
    }
}
