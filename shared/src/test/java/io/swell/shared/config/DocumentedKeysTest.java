package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code reference.conf} explains every key, since the manual's list of keys is generated from these comments. */
final class DocumentedKeysTest {

    private static final Path REFERENCE = Path.of("src/main/resources/reference.conf");

    @Test
    void everyKeyIsPrecededByProse() throws IOException {
        List<String> bare = new ArrayList<>();
        List<String> lines = Files.readAllLines(REFERENCE);
        boolean within = false;
        for (int i = 1; i < lines.size(); i++) {
            within |= lines.get(i).equals("swell {");
            boolean isKey = within && lines.get(i).matches("\\s*[a-z-]+ (=|\\{).*");
            if (isKey
                    && !lines.get(i - 1).strip().startsWith("#")
                    && !lines.get(i).equals("swell {")) {
                bare.add(lines.get(i));
            }
        }
        assertThat(within).isTrue();
        assertThat(bare).isEmpty();
    }
}
