package io.swell.shared.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import org.junit.jupiter.api.Test;

class ShortTextTest {

    @Test
    void marksOmittedText() {
        assertThat(ShortText.of("disk full", 9)).isEqualTo("disk full");
        assertThat(ShortText.of("disk full", 4)).isEqualTo("disk…");
    }

    @Test
    void neverCutsACharacterInHalf() {
        for (int longest = 1; longest < 8; longest++) {
            String cut = ShortText.of("ab😀😀cd", longest);
            assertThatNoException().as(cut).isThrownBy(() -> new CBORMapper().writeValueAsBytes(cut));
        }
    }
}
