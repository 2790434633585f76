package io.swell.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.BenchMain.Call;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallTest {

    @Test
    void acceptsTheNameAndTheFilesInAnyOrder() {
        assertThat(Call.of(List.of("--markdown", "c.md", "fleet", "--quick", "--json", "c.json")))
                .contains(new Call("fleet", true, Map.of("--json", "c.json", "--markdown", "c.md")));
    }

    @Test
    void runsInFullUnlessQuickIsGiven() {
        assertThat(Call.of(List.of("fleet"))).contains(new Call("fleet", false, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "idle fleet", "idle --json", "--quick", "idle --fast"})
    void refusesUnknownOrIncompleteArguments(String line) {
        assertThat(Call.of(line.isEmpty() ? List.of() : List.of(line.split(" ", -1))))
                .isEmpty();
    }
}
